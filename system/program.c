/* SPDX-License-Identifier: Apache-2.0 */
#include "program.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool is_program(const char *folder, size_t len, const char *name,
                       char path_out[PATH_MAX])
{
    struct stat info;

    return snprintf(path_out, PATH_MAX, "%.*s/%s", (int)len, folder, name) <
               PATH_MAX &&
           stat(path_out, &info) == 0 && S_ISREG(info.st_mode) &&
           access(path_out, X_OK) == 0;
}

bool system_program_find(const char *name, char path_out[PATH_MAX])
{
    const char *folders = getenv("PATH");
    char here[PATH_MAX];

    if (name[0] == '/') {
        return is_program("", 0, name + 1, path_out);
    }
    if (strchr(name, '/') != NULL) {
        return getcwd(here, sizeof(here)) != NULL &&
               is_program(here, strlen(here), name, path_out);
    }
    for (folders = folders != NULL ? folders : "/usr/bin:/bin";
         folders[0] != '\0';) {
        const size_t len = strcspn(folders, ":");

        if (folders[0] == '/' && is_program(folders, len, name, path_out)) {
            return true;
        }
        folders += folders[len] == ':' ? len + 1 : len;
    }
    return false;
}

const char *system_program_beside(const char *name, char path[PATH_MAX])
{
    char own[PATH_MAX] = "";

    (void)!readlink(SYSTEM_PROGRAM_SELF, own, sizeof(own) - 1);
    const char *slash = strrchr(own, '/');
    return slash != NULL && is_program(own, (size_t)(slash - own), name, path)
               ? path
               : name;
}

const char *system_program_assay(char path[PATH_MAX])
{
    const char *named = getenv("ASSAY_PROGRAM");

    return named != NULL ? named : system_program_beside("assay", path);
}

void system_program_exec(const char *path, const char *const *argv)
{
    char *const *arguments = NULL;

    /* exec does not change its arguments, though its type allows it. */
    memcpy(&arguments, &argv, sizeof(arguments));
    (void)execvp(path, arguments);
}
