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
#define PARTIAL_SIZE (sizeof(PARTIAL_NAME) + 16)
#define PARTIALS_MAX 64

/* A file of this run whose content may come again. */
struct web_folder_twin {
    struct web_folder_twin *next;
    char key[FILE_SIZE];
    char name[FILE_SIZE];
};

static void name_file(const struct web_path *path, char name_out[FILE_SIZE])
{
    const size_t len = strlen(path->text + 1);

    memcpy(name_out, path->text + 1, len + 1);
    if (path->text[len] == '/') {
        memcpy(name_out + len, INDEX_NAME, sizeof(INDEX_NAME));
    }
}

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

enum assay_err web_folder_read_list(const struct web_folder *folder,
                                    struct web_paths *paths)
{
    struct assay_buffer list = {0};
    enum assay_err err = load(folder->fd, LIST_NAME, &list);
    struct assay_bytes rest = assay_buffer_bytes(&list);

    while (err == ASSAY_OK && rest.len > 0) {
        struct assay_bytes line = assay_ascii_line(&rest);
        char text[FILE_SIZE];

        (void)snprintf(text, sizeof(text), "%.*s", (int)line.len,
                       (const char *)line.data);
        char *last = strrchr(text, '/');

        if (!web_path_is_plain(text) || last[1] == '\0') {
            continue;
        }
        if (strcmp(last + 1, INDEX_NAME) == 0) {
            last[1] = '\0';
        }
        struct web_path *path = web_paths_add(paths, text);

        if (path == NULL) {
            err = ASSAY_E_NOMEM;
        } else {
            path->is_listed = true;
        }
    }
    assay_buffer_clear(&list);
    return err;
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

uint64_t web_folder_stamp(const struct web_folder *folder,
                          const struct web_path *path)
{
    char name[FILE_SIZE] = LIST_NAME;

    if (path != NULL) {
        name_file(path, name);
    }
    return stamp_of(folder->fd, name);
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
    system_user_begin_writing(folder->fd);
    folder->list_fd =
        openat(folder->fd, LIST_NAME,
               O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0666);
    const enum assay_err err = checked(folder->list_fd);

    system_user_end_writing();
    return err;
}

enum assay_err web_folder_open(struct web_folder *folder, const char *name)
{
    enum assay_err err = make(name);

    *folder = (struct web_folder){
        .fd = -1, .list_fd = -1, .lock = PTHREAD_MUTEX_INITIALIZER};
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
    folder->is_new = web_folder_stamp(folder, NULL) == 0;
    err = folder->is_new ? check_empty(folder->fd) : ASSAY_OK;
    if (err != ASSAY_OK) {
        return err;
    }
    system_user_begin_writing(folder->fd);
    remove_partials(folder->fd);
    system_user_end_writing();
    return open_list(folder);
}

void web_folder_offer_previews(const struct web_folder *folder,
                               const struct web_paths *paths,
                               struct web_previews *previews)
{
    for (size_t i = 0; i < web_paths_count(paths); i++) {
        const char *text = web_paths_at(paths, i)->text;
        const char *name = strrchr(text, '/') + 1;
        struct assay_buffer png = {0};

        if (web_previews_want(previews, name) &&
            load(folder->fd, text + 1, &png) == ASSAY_OK) {
            web_previews_offer(previews, name, assay_buffer_bytes(&png));
        }
        assay_buffer_clear(&png);
    }
}

/* The first run after a power cut compares all pages, so only streams are
 * synced. */
static enum assay_err write_partial(int folder, const char *partial,
                                    const struct web_response *content)
{
    const int fd =
        openat(folder, partial, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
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
static enum assay_err replace(struct web_folder *folder, char *name,
                              const struct web_response *content,
                              const char *twin)
{
    const unsigned number = take_partial(folder);
    char partial[PARTIAL_SIZE];

    name_partial(number, partial);
    system_user_begin_writing(folder->fd);
    enum assay_err err = make_parents(folder->fd, name);

    if (err == ASSAY_OK &&
        (twin[0] == '\0' ||
         linkat(folder->fd, twin, folder->fd, partial, 0) != 0)) {
        err = write_partial(folder->fd, partial, content);
    }
    if (err == ASSAY_OK) {
        err = checked(renameat(folder->fd, partial, folder->fd, name));
    }
    if (err != ASSAY_OK) {
        unlinkat(folder->fd, partial, 0);
    }
    system_user_end_writing();
    (void)pthread_mutex_lock(&folder->lock);
    folder->partials &= ~(UINT64_C(1) << number);
    (void)pthread_mutex_unlock(&folder->lock);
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

/* What is the same for all files with this content; "" if it comes only once.
 */
static void name_twins(const struct web_path *path,
                       const struct web_response *content,
                       char key_out[FILE_SIZE])
{
    const char *last = strrchr(path->text, '/') + 1;
    struct stat source;

    key_out[0] = '\0';
    if (content->file.is_open && fstat(content->file.fd, &source) == 0) {
        (void)snprintf(key_out, FILE_SIZE, "%ju %ju", (uintmax_t)source.st_dev,
                       (uintmax_t)source.st_ino);
    } else if (strncmp(last, WEB_PREVIEW_NAME, strlen(WEB_PREVIEW_NAME)) == 0) {
        (void)snprintf(key_out, FILE_SIZE, "%s %zu", last, content->body.len);
    }
}

/* With the lock. Adds one without a name if there is none; NULL without memory.
 */
static struct web_folder_twin *find_twin(struct web_folder *folder,
                                         const char key[FILE_SIZE])
{
    struct web_folder_twin *twin = folder->twins;

    while (twin != NULL && strcmp(twin->key, key) != 0) {
        twin = twin->next;
    }
    if (twin == NULL && (twin = calloc(1, sizeof(*twin))) != NULL) {
        memcpy(twin->key, key, strlen(key));
        twin->next = folder->twins;
        folder->twins = twin;
    }
    return twin;
}

static enum assay_err write_file(struct web_folder *folder,
                                 struct web_path *path, char name[FILE_SIZE],
                                 const struct web_response *content)
{
    struct web_folder_twin *twin = NULL;
    char twin_name[FILE_SIZE] = "";
    char key[FILE_SIZE];
    enum assay_err err = ASSAY_OK;

    name_twins(path, content, key);
    if (key[0] != '\0') {
        (void)pthread_mutex_lock(&folder->lock);
        twin = find_twin(folder, key);
        (void)snprintf(twin_name, FILE_SIZE, "%s",
                       twin != NULL ? twin->name : "");
        (void)pthread_mutex_unlock(&folder->lock);
    }
    if (!has_content(folder->fd, name, content)) {
        path->is_written = true;
        err = replace(folder, name, content, twin_name);
    }
    /* The last name is taken, since a file can have only so many. */
    if (err == ASSAY_OK && twin != NULL) {
        (void)pthread_mutex_lock(&folder->lock);
        (void)snprintf(twin->name, FILE_SIZE, "%s", name);
        (void)pthread_mutex_unlock(&folder->lock);
    }
    return err;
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

/* The line break comes first, in case the last line was cut. */
static void add_line(struct assay_buffer *list, const char *name)
{
    assay_buffer_add(list, assay_bytes_of("\n/"));
    assay_buffer_add(list, assay_bytes_of(name));
}

enum assay_err web_folder_put(struct web_folder *folder, struct web_path *path,
                              const struct web_response *content)
{
    struct assay_buffer line = {0};
    char name[FILE_SIZE];
    enum assay_err err = ASSAY_OK;

    name_file(path, name);
    if (is_owners(folder->fd, name)) {
        path->stamp = stamp_of(folder->fd, name);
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
        path->is_listed = true;
    }
    if (err == ASSAY_OK) {
        err = write_file(folder, path, name, content);
    }
    path->stamp = stamp_of(folder->fd, name);
    return err;
}

/* Removes the folders that become empty, too. */
static enum assay_err remove_file(int folder, char *name)
{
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

enum assay_err web_folder_write_list(struct web_folder *folder,
                                     const struct web_paths *paths)
{
    struct assay_buffer list = {0};
    char name[FILE_SIZE];

    for (size_t i = 0; i < web_paths_count(paths); i++) {
        if (web_paths_at(paths, i)->is_listed) {
            name_file(web_paths_at(paths, i), name);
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

enum assay_err web_folder_prune(struct web_folder *folder,
                                struct web_paths *paths)
{
    const size_t before = folder->removed_count;
    char name[FILE_SIZE];
    enum assay_err err = ASSAY_OK;

    system_user_begin_writing(folder->fd);
    for (size_t i = 0; err == ASSAY_OK && i < web_paths_count(paths); i++) {
        struct web_path *path = web_paths_at(paths, i);

        if (!path->is_listed || (path->is_reached && path->is_file)) {
            continue;
        }
        name_file(path, name);
        path->is_listed = path->is_current = false;
        if (!is_owners(folder->fd, name)) {
            err = remove_file(folder->fd, name);
            folder->removed_count++;
        }
    }
    system_user_end_writing();
    return err == ASSAY_OK && folder->removed_count > before
               ? web_folder_write_list(folder, paths)
               : err;
}

void web_folder_close(struct web_folder *folder)
{
    while (folder->twins != NULL) {
        struct web_folder_twin *twin = folder->twins;

        folder->twins = twin->next;
        free(twin);
    }
    system_files_close(folder->list_fd);
    system_files_close(folder->fd);
}
