/* SPDX-License-Identifier: Apache-2.0 */
#include "library.h"

#include <dlfcn.h>
#include <string.h>

bool system_library_load(const char *file, const char *const *names,
                         void *functions_out)
{
    void *library = dlopen(file, RTLD_NOW | RTLD_LOCAL);

    if (library == NULL) {
        return false;
    }
    for (size_t index = 0; names[index] != NULL; index++) {
        void *function = dlsym(library, names[index]);

        if (function == NULL) {
            return false;
        }
        /* POSIX gives pointers to functions and to data the same form. */
        memcpy((char *)functions_out + index * sizeof(function), &function,
               sizeof(function));
    }
    return true;
}
