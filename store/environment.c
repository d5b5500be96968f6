/* SPDX-License-Identifier: Apache-2.0 */
#include "environment.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>
#ifdef __linux__
#include <linux/fs.h>
#include <linux/magic.h>
#include <sys/ioctl.h>
#include <sys/vfs.h>
#endif

#include "pages.h"
#include "system/files.h"

#define READERS_MAX 512

/* What lock.mdb takes: 64 bytes for each reader, and two such heads. */
#define LOCK_SIZE ((READERS_MAX + 2) * 64)

/* On btrfs, each write to a file takes new blocks, and a full disk has none.
 * An empty file can be exempt. Other systems don't need it and refuse. */
static void write_in_place(int fd)
{
#ifdef __linux__
    int flags = 0;

    if (ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0) {
        flags |= FS_NOCOW_FL;
        (void)ioctl(fd, FS_IOC_SETFLAGS, &flags);
    }
#else
    (void)fd;
#endif
}

static bool is_copied_on_write(int fd)
{
#ifdef __linux__
    struct statfs system;
    int flags = 0;

    return fstatfs(fd, &system) == 0 && system.f_type == BTRFS_SUPER_MAGIC &&
           ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0 &&
           (flags & FS_NOCOW_FL) == 0;
#else
    (void)fd;
    return false;
#endif
}

/* Exempts the lock.mdb of an older or copied ledger, if nobody has the ledger
 * open. The content is put back for a process that waits for LMDB's lock. */
static enum assay_err exempt_old(int fd)
{
    struct flock range = {.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_len = 1};
    uint8_t content[LOCK_SIZE];

    if (!is_copied_on_write(fd) || fcntl(fd, F_SETLK, &range) != 0 ||
        pread(fd, content, sizeof(content), 0) != (ssize_t)sizeof(content) ||
        ftruncate(fd, 0) != 0) {
        return ASSAY_OK;
    }
    write_in_place(fd);
    return system_files_write(fd,
                              (struct assay_bytes){content, sizeof(content)});
}

/* Gives a file all its blocks. One that has them is left alone: a full disk
 * may refuse even that. */
static enum assay_err reserve(int fd)
{
    struct stat status;

    if (fstat(fd, &status) != 0) {
        return store_err_from_errno(errno);
    }
    if (status.st_size == 0) {
        write_in_place(fd);
    }
    if (status.st_size >= LOCK_SIZE &&
        status.st_blocks * 512 >= status.st_size) {
        return ASSAY_OK;
    }
    return store_err_from_errno(posix_fallocate(
        fd, 0, status.st_size > LOCK_SIZE ? status.st_size : LOCK_SIZE));
}

/* Before LMDB opens lock.mdb: closing the file later would release LMDB's own
 * locks on it. */
static enum assay_err prepare_lock(int folder, enum store_mode mode)
{
    int fd = openat(folder, "lock.mdb", O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    enum assay_err err;

    if (fd < 0) {
        /* On read-only media LMDB reads without locks. */
        return errno == EROFS && mode == STORE_READ
                   ? ASSAY_OK
                   : store_err_from_errno(errno);
    }
    err = exempt_old(fd);
    if (err == ASSAY_OK) {
        err = reserve(fd);
    }
    system_files_close(fd);
    return err;
}

static enum assay_err check_data(int folder)
{
    int fd = openat(folder, "data.mdb", O_RDONLY | O_CLOEXEC);
    enum assay_err err;

    if (fd < 0) {
        return errno == ENOENT ? ASSAY_OK : store_err_from_errno(errno);
    }
    err = store_pages_check(fd);
    system_files_close(fd);
    return err;
}

/* LMDB would abort on a page that makes no sense. This treats the page like one
 * that cannot be read (guard.h). */
static void on_wrong_page(MDB_env *env, const char *message)
{
    (void)env;
    (void)message;
    (void)raise(SIGBUS);
}

static int open_prepared(const char *path, unsigned flags, uint64_t map_size,
                         MDB_env **env_out)
{
    MDB_env *env = NULL;
    int code = mdb_env_create(&env);

    if (code != 0) {
        return code;
    }
    (void)mdb_env_set_assert(env, on_wrong_page);
    code = mdb_env_set_maxdbs(env, STORE_TABLE_COUNT);
    if (code == 0) {
        code = mdb_env_set_maxreaders(env, READERS_MAX);
    }
    if (code == 0 && map_size != 0) {
        code = mdb_env_set_mapsize(env, map_size);
    }
    if (code == 0) {
        code = mdb_env_open(env, path, flags, 0600);
    }
    if (code != 0) {
        mdb_env_close(env);
        return code;
    }
    *env_out = env;
    return 0;
}

enum assay_err store_environment_open(const char *path, enum store_mode mode,
                                      uint64_t map_size, MDB_env **env_out)
{
    const unsigned flags = MDB_NOTLS | (mode == STORE_READ ? MDB_RDONLY : 0U);
    int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    enum assay_err err;

    if (folder < 0) {
        return store_err_from_errno(errno);
    }
    err = check_data(folder);
    if (err == ASSAY_OK) {
        err = prepare_lock(folder, mode);
    }
    system_files_close(folder);
    return err == ASSAY_OK ? store_err_from_mdb(
                                 open_prepared(path, flags, map_size, env_out))
                           : err;
}

enum assay_err store_environment_open_copy(const char *path, MDB_env **env_out)
{
    const unsigned flags = MDB_NOTLS | MDB_RDONLY | MDB_NOSUBDIR | MDB_NOLOCK;

    /* LMDB raises the map's size to that of the file. */
    return store_err_from_mdb(open_prepared(path, flags, 1, env_out));
}
