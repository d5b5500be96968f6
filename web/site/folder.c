/* SPDX-License-Identifier: Apache-2.0 */
#include "folder.h"

#include "../html/preview.h"
#include "../pages/site_files.h"
#include "protocol/buffer.h"
#include "protocol/reading/ascii.h"
#include "system/files.h"
#include "system/user.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#define LIST_NAME ".assay-site"
#define PARTIAL_NAME ".assay-partial"
#define INDEX_NAME "index.html"
#define FILE_SIZE (WEB_PATH_SIZE + sizeof(INDEX_NAME))

struct web_folder_stream {
    struct web_folder_stream *next;
    struct stat source;
    char name[FILE_SIZE];
};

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
    DIR *list = NULL;
    enum assay_err err = system_files_list(folder, ".", &list);

    if (err != ASSAY_OK) {
        return err;
    }
    for (struct dirent *entry = readdir(list); entry != NULL;
         entry = readdir(list)) {
        err = entry->d_name[0] == '.' ? err : ASSAY_E_EXISTS;
    }
    closedir(list);
    return err;
}

static enum assay_err read_list(struct web_folder *folder)
{
    struct assay_buffer list = {0};
    enum assay_err err = load(folder->fd, LIST_NAME, &list);
    struct assay_bytes rest = assay_buffer_bytes(&list);

    while (err == ASSAY_OK && rest.len > 0) {
        struct assay_bytes line = assay_ascii_line(&rest);
        char path[FILE_SIZE];

        (void)snprintf(path, sizeof(path), "%.*s", (int)line.len,
                       (const char *)line.data);
        if (web_path_is_plain(path)) {
            err = web_paths_add(&folder->before, path);
        }
    }
    assay_buffer_clear(&list);
    return err == ASSAY_E_NOT_FOUND ? check_empty(folder->fd) : err;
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

enum assay_err web_folder_open(struct web_folder *folder, const char *name)
{
    enum assay_err err = make(name);

    *folder = (struct web_folder){.fd = -1, .list_fd = -1};
    if (err != ASSAY_OK) {
        return err;
    }
    folder->fd = open(name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder->fd < 0) {
        return errno == ENOTDIR ? ASSAY_E_EXISTS : system_files_err(errno);
    }
    if (flock(folder->fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        return ASSAY_E_BUSY;
    }
    err = read_list(folder);
    if (err != ASSAY_OK) {
        return err;
    }
    system_user_begin_writing(folder->fd);
    folder->list_fd =
        openat(folder->fd, LIST_NAME,
               O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0666);
    system_user_end_writing();
    return checked(folder->list_fd);
}

void web_folder_offer_previews(const struct web_folder *folder,
                               struct web_previews *previews)
{
    const struct web_path *cursor = NULL;
    const char *path;

    while ((path = web_paths_next(&folder->before, &cursor)) != NULL) {
        const char *name = strrchr(path, '/') + 1;
        struct assay_buffer png = {0};

        if (web_previews_want(previews, name) &&
            load(folder->fd, path + 1, &png) == ASSAY_OK) {
            web_previews_offer(previews, name, assay_buffer_bytes(&png));
        }
        assay_buffer_clear(&png);
    }
}

static enum assay_err write_partial(int folder,
                                    const struct web_response *content)
{
    const int fd = openat(folder, PARTIAL_NAME,
                          O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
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

/* The next run mends a page that a power cut has damaged, so only streams are
 * synced. A twin is a file with the same content, or NULL. */
static enum assay_err replace(int folder, const char *name,
                              const struct web_response *content,
                              const char *twin)
{
    enum assay_err err = ASSAY_OK;

    unlinkat(folder, PARTIAL_NAME, 0);
    if (twin == NULL || linkat(folder, twin, folder, PARTIAL_NAME, 0) != 0) {
        err = write_partial(folder, content);
    }
    if (err == ASSAY_OK) {
        err = checked(renameat(folder, PARTIAL_NAME, folder, name));
    }
    if (err != ASSAY_OK) {
        unlinkat(folder, PARTIAL_NAME, 0);
    }
    return err;
}

static enum assay_err make_parents(int folder, char *name)
{
    enum assay_err err = ASSAY_OK;

    for (char *slash = strchr(name, '/'); err == ASSAY_OK && slash != NULL;
         slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        if (mkdirat(folder, name, 0777) != 0 && errno != EEXIST) {
            err = system_files_err(errno);
        }
        *slash = '/';
    }
    return err;
}

/* The address of a stream names a record, which fixes its bytes. */
static bool has_content(int folder, const char *name,
                        const struct web_response *content)
{
    struct assay_buffer held = {0};
    struct stat info;

    if (content->file.is_open) {
        return fstatat(folder, name, &info, AT_SYMLINK_NOFOLLOW) == 0 &&
               S_ISREG(info.st_mode) &&
               (uint64_t)info.st_size == content->file.size;
    }
    const bool is_same = load(folder, name, &held) == ASSAY_OK &&
                         assay_bytes_equal(assay_buffer_bytes(&held),
                                           assay_buffer_bytes(&content->body));

    assay_buffer_clear(&held);
    return is_same;
}

/* The name under which this run has put the same stream; else NULL, and it
 * notes this one. */
static const char *find_twin(struct web_folder *folder, const char *name,
                             const struct web_file *file)
{
    struct web_folder_stream *stream = folder->streams;
    struct stat source;

    if (!file->is_open || fstat(file->fd, &source) != 0) {
        return NULL;
    }
    for (; stream != NULL; stream = stream->next) {
        if (stream->source.st_dev == source.st_dev &&
            stream->source.st_ino == source.st_ino) {
            return stream->name;
        }
    }
    stream = malloc(sizeof(*stream));
    if (stream != NULL) {
        *stream = (struct web_folder_stream){folder->streams, source, ""};
        (void)snprintf(stream->name, sizeof(stream->name), "%s", name);
        folder->streams = stream;
    }
    return NULL;
}

/* Whether the folder's owner has put a robots.txt or the like of their own. */
static bool is_owners(int folder, const char *name)
{
    const char *slash = strrchr(name, '/');
    const char *last = slash == NULL ? name : slash + 1;
    struct assay_buffer held = {0};

    if (strcmp(last, WEB_ROBOTS_FILE) != 0 &&
        strcmp(last, WEB_SITEMAP_FILE) != 0 &&
        strcmp(last, WEB_MISSING_FILE) != 0) {
        return false;
    }
    const enum assay_err err = load(folder, name, &held);
    const struct assay_bytes text = assay_buffer_bytes(&held);
    const bool is_foreign =
        err == ASSAY_OK
            ? text.len > 0 &&
                  assay_ascii_find(text, 0, "made by assay.") == text.len
            : err != ASSAY_E_NOT_FOUND;

    assay_buffer_clear(&held);
    return is_foreign;
}

enum assay_err web_folder_put(struct web_folder *folder, const char *path,
                              const struct web_response *content)
{
    char file[FILE_SIZE];

    (void)snprintf(file, sizeof(file), "%s%s", path,
                   path[strlen(path) - 1] == '/' ? INDEX_NAME : "");
    if (is_owners(folder->fd, file + 1)) {
        return ASSAY_OK;
    }
    enum assay_err err = web_paths_add(&folder->now, file);
    /* The line break comes first, in case the last line was cut. */
    if (err == ASSAY_OK && !web_paths_have(&folder->before, file)) {
        err = checked(dprintf(folder->list_fd, "\n%s", file));
    }
    if (err != ASSAY_OK) {
        return err;
    }
    const char *twin = find_twin(folder, file + 1, &content->file);

    if (has_content(folder->fd, file + 1, content)) {
        folder->unchanged_count++;
        return ASSAY_OK;
    }
    folder->written_count++;
    system_user_begin_writing(folder->fd);
    err = make_parents(folder->fd, file + 1);
    if (err == ASSAY_OK) {
        err = replace(folder->fd, file + 1, content, twin);
    }
    system_user_end_writing();
    return err;
}

/* Removes the folders that become empty, too. */
static enum assay_err remove_file(int folder, const char *path)
{
    char name[FILE_SIZE];

    (void)snprintf(name, sizeof(name), "%s", path + 1);
    if (unlinkat(folder, name, 0) != 0 && errno != ENOENT && errno != EISDIR) {
        return system_files_err(errno);
    }
    for (char *slash = strrchr(name, '/'); slash != NULL;
         slash = strrchr(name, '/')) {
        *slash = '\0';
        unlinkat(folder, name, AT_REMOVEDIR);
    }
    return ASSAY_OK;
}

static enum assay_err write_list(struct web_folder *folder)
{
    struct assay_buffer list = {0};
    const struct web_path *cursor = NULL;
    const char *path;

    while ((path = web_paths_next(&folder->now, &cursor)) != NULL) {
        assay_buffer_add_byte(&list, '\n');
        assay_buffer_add(&list, assay_bytes_of(path));
    }
    enum assay_err err = assay_buffer_err(&list);
    if (err == ASSAY_OK) {
        err = replace(folder->fd, LIST_NAME,
                      &(struct web_response){.body = list}, NULL);
    }
    assay_buffer_clear(&list);
    return err;
}

enum assay_err web_folder_prune(struct web_folder *folder)
{
    const struct web_path *cursor = NULL;
    const char *path;
    enum assay_err err = ASSAY_OK;

    system_user_begin_writing(folder->fd);
    while (err == ASSAY_OK &&
           (path = web_paths_next(&folder->before, &cursor)) != NULL) {
        if (!web_paths_have(&folder->now, path) &&
            !is_owners(folder->fd, path + 1)) {
            err = remove_file(folder->fd, path);
            folder->removed_count++;
        }
    }
    if (err == ASSAY_OK && folder->removed_count > 0) {
        err = write_list(folder);
    }
    system_user_end_writing();
    return err;
}

void web_folder_close(struct web_folder *folder)
{
    while (folder->streams != NULL) {
        struct web_folder_stream *stream = folder->streams;

        folder->streams = stream->next;
        free(stream);
    }
    system_files_close(folder->list_fd);
    system_files_close(folder->fd);
    web_paths_clear(&folder->before);
    web_paths_clear(&folder->now);
}
