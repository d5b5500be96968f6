/* SPDX-License-Identifier: Apache-2.0 */
#include "folder.h"

#include "protocol/buffer.h"
#include "protocol/reading/ascii.h"
#include "store/workers.h"
#include "system/files.h"
#include "system/listing.h"
#include "system/lock.h"
#include "system/user.h"
#include "unlisted.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define LIST_NAME ".assay-site"
#define PARTIAL_NAME ".assay-partial"
#define PARTIAL_SIZE (sizeof(PARTIAL_NAME) + 16)
#define PARTIALS_MAX STORE_WORKERS_MAX
#define PIECE_SIZE 32768

/* Files that a run looks at to notice that somebody has changed the folder. */
#define SAMPLE_COUNT 4096

static void name_partial(unsigned number, char name_out[PARTIAL_SIZE])
{
    (void)snprintf(name_out, PARTIAL_SIZE, PARTIAL_NAME "%.0u", number);
}

static enum assay_err checked(int result)
{
    return result < 0 ? system_files_err(errno) : ASSAY_OK;
}

static enum assay_err load(int folder, const char *name,
                           struct assay_buffer *content)
{
    struct stat info;
    int fd = -1;
    enum assay_err err = system_files_open(folder, name, &fd, &info);

    if (err == ASSAY_OK) {
        err = system_files_load(fd, SIZE_MAX, -1, content);
    }
    system_files_close(fd);
    return err;
}

/* Names with a dot in front don't count: the folder may be a git checkout. */
static enum assay_err check_empty(int folder)
{
    struct system_listing list = system_listing_open(folder, ".");

    while (system_listing_next(&list)) {
        if (list.name[0] != '.') {
            list.err = ASSAY_E_EXISTS;
        }
    }
    return system_listing_close(&list);
}

static uint64_t stamp_of(int folder, const char *name)
{
    struct stat info;

    if (fstatat(folder, name, &info, AT_SYMLINK_NOFOLLOW) != 0) {
        return 0;
    }
    return ((uint64_t)info.st_mtim.tv_sec << 30 |
            (uint64_t)info.st_mtim.tv_nsec) +
           (uint64_t)info.st_size * UINT64_C(0x9e3779b97f4a7c15);
}

static uint64_t stamp_list(struct web_target *target)
{
    return stamp_of(target->fd, LIST_NAME);
}

static bool is_as_left(struct web_target *target, const struct web_paths *paths)
{
    const size_t count = web_paths_count(paths);
    const size_t step = count / SAMPLE_COUNT + 1;
    char name[WEB_FILE_SIZE];

    for (size_t i = randombytes_uniform((uint32_t)step); i < count; i += step) {
        const struct web_path *path = web_paths_at(paths, i);

        web_target_name_file(path, name);
        if (path->is_file && stamp_of(target->fd, name) != path->stamp) {
            return false;
        }
    }
    return true;
}

static enum assay_err load_file(struct web_target *target, const char *name,
                                struct assay_buffer *content)
{
    return load(target->fd, name, content);
}

/* What a run that was killed has left. */
static void remove_partials(int folder)
{
    char name[PARTIAL_SIZE];

    for (unsigned i = 0; i < PARTIALS_MAX; i++) {
        name_partial(i, name);
        (void)unlinkat(folder, name, 0);
    }
}

static enum assay_err make(const char *path)
{
    const char *name = NULL;
    int parent = -1;

    if (system_files_parent(path, &parent, &name) == ASSAY_OK) {
        system_user_begin_writing(parent);
    }
    const enum assay_err err = checked(mkdir(path, 0777));

    system_user_end_writing();
    system_files_close(parent);
    return err == ASSAY_E_EXISTS ? ASSAY_OK : err;
}

static enum assay_err open_list(struct web_folder *folder)
{
    system_files_close(folder->list_fd);
    system_user_begin_writing(folder->target.fd);
    folder->list_fd =
        openat(folder->target.fd, LIST_NAME,
               O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0666);
    const enum assay_err err = checked(folder->list_fd);

    system_user_end_writing();
    return err;
}

/* The first run after a power cut compares all pages, so only streams are
 * synced. */
static enum assay_err write_new(int folder, const char *name,
                                const struct web_response *content)
{
    const int fd =
        openat(folder, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    enum assay_err err = checked(fd);

    if (err == ASSAY_OK && content->file.is_open) {
        err = system_files_copy(content->file.fd, fd);
        err = err == ASSAY_OK ? checked(fsync(fd)) : err;
    } else if (err == ASSAY_OK) {
        err = system_files_write(fd, assay_buffer_bytes(&content->body));
    }
    system_files_close(fd);
    return err;
}

/* Makes the folders above a file, the innermost first: mostly that is all. */
static enum assay_err make_parents(int folder, char *name)
{
    char *last = strrchr(name, '/');
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (last == NULL) {
        return ASSAY_OK;
    }
    *last = '\0';
    err = checked(mkdirat(folder, name, 0777));
    *last = '/';
    for (char *slash = strchr(name, '/');
         err == ASSAY_E_NOT_FOUND && slash != NULL;
         slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        if (mkdirat(folder, name, 0777) != 0 && errno != EEXIST) {
            err = system_files_err(errno);
        } else if (slash == last) {
            err = ASSAY_OK;
        }
        *slash = '/';
    }
    return err == ASSAY_E_EXISTS ? ASSAY_OK : err;
}

static unsigned take_partial(struct web_folder *folder)
{
    unsigned number = 0;

    (void)pthread_mutex_lock(&folder->lock);
    while ((folder->partials >> number & 1U) != 0) {
        number++;
    }
    folder->partials |= UINT64_C(1) << number;
    (void)pthread_mutex_unlock(&folder->lock);
    return number;
}

/* A twin is a file with the same content, or "". */
static enum assay_err create(int folder, const char *name,
                             const struct web_response *content,
                             const char *twin)
{
    return twin[0] != '\0' && linkat(folder, twin, folder, name, 0) == 0
               ? ASSAY_OK
               : write_new(folder, name, content);
}

/* Nobody reads a site yet that is written for the first time. ASSAY_E_EXISTS.
 */
static enum assay_err add(int folder, char *name,
                          const struct web_response *content, const char *twin)
{
    system_user_begin_writing(folder);
    enum assay_err err = create(folder, name, content, twin);

    if (err == ASSAY_E_NOT_FOUND) {
        err = make_parents(folder, name);
        err = err == ASSAY_OK ? create(folder, name, content, twin) : err;
    }
    if (err != ASSAY_OK && err != ASSAY_E_EXISTS) {
        unlinkat(folder, name, 0);
    }
    system_user_end_writing();
    return err;
}

static enum assay_err replace(struct web_folder *folder, char *name,
                              const struct web_response *content,
                              const char *twin)
{
    const unsigned number = take_partial(folder);
    char partial[PARTIAL_SIZE];

    name_partial(number, partial);
    system_user_begin_writing(folder->target.fd);
    enum assay_err err = make_parents(folder->target.fd, name);

    if (err == ASSAY_OK) {
        err = create(folder->target.fd, partial, content, twin);
    }
    if (err == ASSAY_OK) {
        err = checked(
            renameat(folder->target.fd, partial, folder->target.fd, name));
    }
    if (err != ASSAY_OK) {
        unlinkat(folder->target.fd, partial, 0);
    }
    system_user_end_writing();
    (void)pthread_mutex_lock(&folder->lock);
    folder->partials &= ~(UINT64_C(1) << number);
    (void)pthread_mutex_unlock(&folder->lock);
    return err;
}

/* The address of a stream names a record, which fixes its bytes. But a run may
 * have been killed, or somebody may have changed the file since. */
static bool has_stream(int folder, const struct web_path *path, uint64_t size)
{
    const char *name = path->text + 1;
    struct stat info;

    return fstatat(folder, name, &info, AT_SYMLINK_NOFOLLOW) == 0 &&
           S_ISREG(info.st_mode) && (uint64_t)info.st_size == size &&
           (path->stamp == 0 || path->stamp == stamp_of(folder, name));
}

static bool has_content(int folder, const char *name,
                        const struct web_response *content)
{
    const struct assay_bytes body = assay_buffer_bytes(&content->body);
    uint8_t piece[PIECE_SIZE];
    struct stat info;
    size_t len = 0;
    int fd = -1;
    bool is_same = system_files_open(folder, name, &fd, &info) == ASSAY_OK &&
                   (uint64_t)info.st_size == body.len;

    for (size_t at = 0; is_same && at < body.len; at += len) {
        is_same =
            system_files_read(fd, piece, sizeof(piece), &len) == ASSAY_OK &&
            len > 0 && len <= body.len - at &&
            memcmp(piece, body.data + at, len) == 0;
    }
    system_files_close(fd);
    return is_same;
}

static const char *name_twin(int folder, const struct web_twin *twin,
                             const struct web_response *content)
{
    return twin == NULL || twin->file == NULL ||
                   (content->file.is_open &&
                    !has_stream(folder, twin->file, content->file.size))
               ? ""
               : twin->file->text + 1;
}

static bool discard(int folder, const char *name)
{
    system_user_begin_writing(folder);
    const bool is_gone = unlinkat(folder, name, 0) == 0;

    system_user_end_writing();
    return is_gone;
}

static enum assay_err write_file(struct web_folder *folder,
                                 struct web_path *path,
                                 char name[WEB_FILE_SIZE],
                                 const struct web_response *content)
{
    struct web_twin *twin =
        web_twins_take(&folder->twins, path, content->body.len);
    const char *twin_name = name_twin(folder->target.fd, twin, content);
    enum assay_err err = folder->target.is_new
                             ? add(folder->target.fd, name, content, twin_name)
                             : ASSAY_E_EXISTS;

    if (err != ASSAY_E_EXISTS) {
        path->is_written = true;
    } else if (content->file.is_open
                   ? has_stream(folder->target.fd, path, content->file.size)
                   : has_content(folder->target.fd, name, content)) {
        err = ASSAY_OK;
    } else {
        path->is_written = true;
        err = replace(folder, name, content, twin_name);
        /* The old file may have erased words, and its space may be enough. */
        if (err == ASSAY_E_FULL && discard(folder->target.fd, name)) {
            err = replace(folder, name, content, twin_name);
        }
    }
    path->stamp = stamp_of(folder->target.fd, name);
    web_twins_give_back(twin, err == ASSAY_OK ? path : NULL);
    return err;
}

static void begin(struct web_target *target, const struct web_paths *paths)
{
    web_twins_add_listed(&((struct web_folder *)target)->twins, paths);
}

/* The line break comes first, in case the last line was cut. */
static void add_line(struct assay_buffer *list, const char *name)
{
    assay_buffer_add(list, assay_bytes_of("\n/"));
    assay_buffer_add(list, assay_bytes_of(name));
}

static enum assay_err put(struct web_target *target, struct web_path *path,
                          const struct web_response *content)
{
    struct web_folder *folder = (struct web_folder *)target;
    struct assay_buffer line = {0};
    char name[WEB_FILE_SIZE];
    enum assay_err err = ASSAY_OK;

    web_target_name_file(path, name);
    if (content == NULL) {
        path->stamp = stamp_of(folder->target.fd, name);
        return ASSAY_OK;
    }
    if (!path->is_listed) {
        add_line(&line, name);
        err = assay_buffer_err(&line);
        if (err == ASSAY_OK) {
            err =
                system_files_write(folder->list_fd, assay_buffer_bytes(&line));
        }
        assay_buffer_clear(&line);
        path->is_listed = err == ASSAY_OK;
    }
    return err == ASSAY_OK ? write_file(folder, path, name, content) : err;
}

/* Removes the folders that become empty, too. */
static enum assay_err remove_file(struct web_target *target, char *name)
{
    const int folder = target->fd;

    system_user_begin_writing(folder);
    const enum assay_err err =
        unlinkat(folder, name, 0) != 0 && errno != ENOENT && errno != EISDIR
            ? system_files_err(errno)
            : ASSAY_OK;

    for (char *slash; (slash = strrchr(name, '/')) != NULL;) {
        *slash = '\0';
        unlinkat(folder, name, AT_REMOVEDIR);
    }
    system_user_end_writing();
    return err;
}

static enum assay_err write_list(struct web_target *target,
                                 const struct web_paths *paths)
{
    struct web_folder *folder = (struct web_folder *)target;
    struct assay_buffer list = {0};
    char name[WEB_FILE_SIZE];

    for (size_t i = 0; i < web_paths_count(paths); i++) {
        if (web_paths_at(paths, i)->is_listed) {
            web_target_name_file(web_paths_at(paths, i), name);
            add_line(&list, name);
        }
    }
    enum assay_err err = assay_buffer_err(&list);
    if (err == ASSAY_OK) {
        memcpy(name, LIST_NAME, sizeof(LIST_NAME));
        err = replace(folder, name, &(struct web_response){.body = list}, "");
    }
    assay_buffer_clear(&list);
    return err == ASSAY_OK ? open_list(folder) : err;
}

static enum assay_err read_list(struct web_target *target,
                                struct web_paths *paths, bool is_damaged)
{
    struct assay_buffer list = {0};
    enum assay_err err = load_file(target, LIST_NAME, &list);
    struct assay_bytes rest = assay_buffer_bytes(&list);
    struct web_path *path;

    while (err == ASSAY_OK && rest.len > 0) {
        const struct assay_bytes line = assay_ascii_line(&rest);

        if (line.len > 0 && line.data[0] == '/') {
            err = web_target_list(
                paths, (struct assay_bytes){line.data + 1, line.len - 1},
                &path);
        }
    }
    assay_buffer_clear(&list);
    if (err == ASSAY_OK && !target->is_new) {
        err = web_unlisted_find(target->fd, paths, &is_damaged);
    }
    if (err == ASSAY_OK && is_damaged) {
        err = write_list(target, paths);
    }
    /* A full disk must not keep pages from being deleted. */
    return err == ASSAY_E_FULL ? ASSAY_OK : err;
}

enum assay_err web_folder_open(struct web_folder *folder, const char *name)
{
    static const struct web_target_type type = {
        stamp_list, is_as_left, read_list, begin,
        write_list, load_file,  put,       remove_file};
    struct stat info = {0};
    enum assay_err err = make(name);

    *folder =
        (struct web_folder){.target = {.type = &type,
                                       .fd = -1,
                                       .thread_count = store_workers_count(0)},
                            .list_fd = -1,
                            .twins.lock = PTHREAD_MUTEX_INITIALIZER,
                            .lock = PTHREAD_MUTEX_INITIALIZER};
    if (err != ASSAY_OK) {
        return err;
    }
    folder->target.fd = open(name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder->target.fd < 0) {
        return errno == ENOTDIR ? ASSAY_E_EXISTS : system_files_err(errno);
    }
    if (system_lock_try(folder->target.fd, SYSTEM_LOCK_EXCLUSIVE) ==
        ASSAY_E_BUSY) {
        return ASSAY_E_BUSY;
    }
    (void)fstat(folder->target.fd, &info);
    (void)snprintf(folder->target.name, WEB_TARGET_NAME_SIZE, "site-%jx-%jx",
                   (uintmax_t)info.st_dev, (uintmax_t)info.st_ino);
    folder->target.is_new = stamp_list(&folder->target) == 0;
    err = folder->target.is_new ? check_empty(folder->target.fd) : ASSAY_OK;
    if (err != ASSAY_OK) {
        return err;
    }
    system_user_begin_writing(folder->target.fd);
    remove_partials(folder->target.fd);
    system_user_end_writing();
    return open_list(folder);
}

void web_folder_close(struct web_folder *folder)
{
    web_twins_clear(&folder->twins);
    system_files_close(folder->list_fd);
    system_files_close(folder->target.fd);
}
