/* SPDX-License-Identifier: Apache-2.0 */
#include "library.h"

#include "report.h"

#include <dlfcn.h>

bool cli_library_load(const char *file, const char *const *names,
                      void *functions_out)
{
    if (system_library_load(file, names, functions_out)) {
        return true;
    }
    cli_report("this command needs the library %s. Install it and try again. "
               "The system says: %s",
               file, dlerror());
    return false;
}
