/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A disk that fails when a test says so. Preloaded into a program that uses
 * LMDB, it reads the first byte of the file $ASSAY_TEST_DISK before each write:
 *
 *   s  syncing fails, so a transaction fails and can be repeated
 *   m  writing a meta page fails, and LMDB refuses everything from then on
 *
 * Anything else, or an empty file: the disk works.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

/* LMDB's first two pages are its meta pages. It writes less than a page to
 * them, and whole pages elsewhere. */
#define META_END 8192
#define META_SIZE_MAX 1024

static int switch_fd = -1;

/* The file is opened at once, since a node confines itself. */
__attribute__((constructor)) static void begin(void)
{
    const char *path = getenv("ASSAY_TEST_DISK");

    if (path != NULL) {
        switch_fd = open(path, O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
    }
}

static bool is_failing(char what)
{
    char found = '\0';

    return pread(switch_fd, &found, 1, 0) == 1 && found == what;
}

/* The names of parameters are the system's. */
ssize_t pwrite(int fd, const void *buf, size_t n, off_t offset)
{
    if (offset < META_END && n < META_SIZE_MAX && is_failing('m')) {
        errno = ENOSPC;
        return -1;
    }
    return syscall(SYS_pwrite64, fd, buf, n, offset);
}

int fdatasync(int fildes)
{
    if (is_failing('s')) {
        errno = ENOSPC;
        return -1;
    }
    return (int)syscall(SYS_fdatasync, fildes);
}
