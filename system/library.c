/* SPDX-License-Identifier: Apache-2.0 */
#include "library.h"

#include <dlfcn.h>
#include <string.h>

static _Thread_local const char *last_file = "";

bool system_library_load(const char *file, const char *const *names,
                         void *functions_out)
{
    void *library = dlopen(file, RTLD_NOW | RTLD_LOCAL);

    last_file = file;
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

const char *system_library_missing(void)
{
    return last_file;
}
