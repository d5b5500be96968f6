/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into a program, it lets the Nth call of one kind fail.
 *
 *   FAIL_CALL   read, write, fsync, rename or malloc, each with its relatives;
 *               or ledger, a look-up in LMDB, which then reports damage
 *   FAIL_N      counted from 1
 *   FAIL_HOW    once; always: the later calls fail, too; kill: SIGKILL instead
 *   FAIL_COUNT  a file that gets the number of such calls at the program's end
 */
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <lmdb.h>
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

/* It is opened at once, since a node confines itself. */
static int count_fd = -1;

__attribute__((constructor)) static void begin(void)
{
    const char *number = getenv("FAIL_N");
    const char *count_path = getenv("FAIL_COUNT");

    nth = number == NULL ? 0 : strtol(number, NULL, 10);
    how = getenv("FAIL_HOW");
    failing = getenv("FAIL_CALL");
    if (count_path != NULL) {
        count_fd = open(count_path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    }
}

__attribute__((destructor)) static void end(void)
{
    failing = NULL;
    if (ftruncate(count_fd, 0) == 0) {
        (void)dprintf(count_fd, "%ld\n", (long)count);
    }
}

/* Pipes and sockets are no disk. */
static bool is_disk(int fd)
{
    struct stat status;

    return fd < 0 || (fstat(fd, &status) == 0 &&
                      (S_ISREG(status.st_mode) || S_ISDIR(status.st_mode)));
}

/* libseccomp 2.5 loops for ever after some of its allocations have failed. */
static bool is_of_seccomp(const void *caller)
{
    Dl_info info;

    return dladdr(caller, &info) != 0 &&
           strstr(info.dli_fname, "libseccomp") != NULL;
}

static bool fails(const char *kind, int fd, const void *caller)
{
    if (failing == NULL || strcmp(failing, kind) != 0 || !is_disk(fd)) {
        return false;
    }
    const long number = ++count;

    if (number == nth && strcmp(how, "kill") == 0) {
        (void)raise(SIGKILL);
    }
    const bool is_due =
        number == nth || (number > nth && strcmp(how, "always") == 0);

    return is_due && !is_of_seccomp(caller);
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
        if (fails(kind, fd, __builtin_return_address(0))) {                    \
            errno = error;                                                     \
            return failed;                                                     \
        }                                                                      \
        return real arguments;                                                 \
    }

WRAP("read", fd, EIO, -1, ssize_t, read,
     (int fd, void *to, size_t len), (fd, to, len))
WRAP("read", fd, EIO, -1, ssize_t, pread,
     (int fd, void *to, size_t len, off_t at), (fd, to, len, at))
WRAP("ledger", -1, 0, MDB_CORRUPTED, int, mdb_get,
     (MDB_txn *txn, MDB_dbi dbi, MDB_val *key, MDB_val *data),
     (txn, dbi, key, data))
WRAP("ledger", -1, 0, MDB_CORRUPTED, int, mdb_cursor_get,
     (MDB_cursor *cursor, MDB_val *key, MDB_val *data, MDB_cursor_op op),
     (cursor, key, data, op))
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
