/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into a program, it makes Landlock accept a rule for the folder
 * $NO_RULES_FOR without granting anything, as it does on eCryptfs.
 */
#include <dlfcn.h>
#include <linux/landlock.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#define ARGUMENT_COUNT 6

long syscall(long number, ...);

static bool is_for_folder(const struct landlock_path_beneath_attr *rule)
{
    const char *path = getenv("NO_RULES_FOR");
    struct stat folder;
    struct stat ruled;

    return path != NULL && stat(path, &folder) == 0 &&
           fstat(rule->parent_fd, &ruled) == 0 &&
           folder.st_dev == ruled.st_dev && folder.st_ino == ruled.st_ino;
}

long syscall(long number, ...)
{
    void *const found = dlsym(RTLD_NEXT, "syscall");
    long (*call)(long, ...) = NULL;
    void *words[ARGUMENT_COUNT];
    va_list list;

    va_start(list, number);
    for (int i = 0; i < ARGUMENT_COUNT; i++) {
        words[i] = va_arg(list, void *);
    }
    va_end(list);
    if (number == SYS_landlock_add_rule && is_for_folder(words[2])) {
        return 0;
    }
    memcpy(&call, &found, sizeof(call));
    return call(number, words[0], words[1], words[2], words[3], words[4],
                words[5]);
}
