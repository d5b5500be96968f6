/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into a program, it lets the Nth call of one kind fail.
 *
 *   FAIL_CALL   read, write, fsync, rename or malloc, each with its relatives
 *   FAIL_N      counted from 1
 *   FAIL_HOW    once; always: the later calls fail, too; kill: SIGKILL instead
 *   FAIL_COUNT  a file that gets the number of such calls at the program's end
 */
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

static const char *failing;
static const char *how;
static long nth;
static atomic_long count;

__attribute__((constructor)) static void begin(void)
{
    const char *number = getenv("FAIL_N");

    nth = number == NULL ? 0 : strtol(number, NULL, 10);
    how = getenv("FAIL_HOW");
    failing = getenv("FAIL_CALL");
}

__attribute__((destructor)) static void end(void)
{
    failing = NULL;
    FILE *file = fopen(getenv("FAIL_COUNT"), "w");

    if (file != NULL) {
        (void)fprintf(file, "%ld\n", (long)count);
        (void)fclose(file);
    }
}

/* Pipes and sockets are no disk. */
static bool is_disk(int fd)
{
    struct stat status;

    return fd < 0 || (fstat(fd, &status) == 0 &&
                      (S_ISREG(status.st_mode) || S_ISDIR(status.st_mode)));
}

static bool fails(const char *kind, int fd)
{
    if (failing == NULL || strcmp(failing, kind) != 0 || !is_disk(fd)) {
        return false;
    }
    const long number = ++count;

    if (number == nth && strcmp(how, "kill") == 0) {
        (void)raise(SIGKILL);
    }
    return number == nth || (number > nth && strcmp(how, "always") == 0);
}

/* clang-format off */
/* NOLINTBEGIN(bugprone-macro-*,readability-inconsistent-*): the macro takes
 * declarations, and the system's names of parameters are reserved. */
#define WRAP(kind, fd, error, failed, type, name, parameters, arguments)       \
    type name parameters                                                       \
    {                                                                          \
        static type (*real) parameters;                                        \
        if (real == NULL) {                                                    \
            *(void **)&real = dlsym(RTLD_NEXT, #name);                         \
        }                                                                      \
        if (fails(kind, fd)) {                                                 \
            errno = error;                                                     \
            return failed;                                                     \
        }                                                                      \
        return real arguments;                                                 \
    }

WRAP("read", fd, EIO, -1, ssize_t, read,
     (int fd, void *to, size_t len), (fd, to, len))
WRAP("read", fd, EIO, -1, ssize_t, pread,
     (int fd, void *to, size_t len, off_t at), (fd, to, len, at))
WRAP("write", fd, ENOSPC, -1, ssize_t, write,
     (int fd, const void *from, size_t len), (fd, from, len))
WRAP("write", fd, EIO, -1, ssize_t, pwrite,
     (int fd, const void *from, size_t len, off_t at), (fd, from, len, at))
WRAP("write", fd, ENOSPC, -1, ssize_t, writev,
     (int fd, const struct iovec *from, int len), (fd, from, len))
WRAP("fsync", fd, EIO, -1, int, fsync, (int fd), (fd))
WRAP("fsync", fd, EIO, -1, int, fdatasync, (int fd), (fd))
WRAP("rename", -1, ENOSPC, -1, int, rename,
     (const char *from, const char *to), (from, to))
WRAP("rename", -1, ENOSPC, -1, int, renameat,
     (int in, const char *from, int into, const char *to), (in, from, into, to))
WRAP("rename", -1, ENOSPC, -1, int, linkat,
     (int in, const char *from, int into, const char *to, int flags),
     (in, from, into, to, flags))
WRAP("malloc", -1, ENOMEM, NULL, void *, malloc, (size_t size), (size))
WRAP("malloc", -1, ENOMEM, NULL, void *, calloc,
     (size_t items, size_t size), (items, size))
WRAP("malloc", -1, ENOMEM, NULL, void *, realloc,
     (void *old, size_t size), (old, size))
/* NOLINTEND(bugprone-macro-*,readability-inconsistent-*) */
/* clang-format on */
