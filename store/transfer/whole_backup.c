/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a whole backup beside the last one, and then removes that. */
#include "../captures/file.h"
#include "whole.h"

#include "../captures/capture_stage.h"
#include "../captures/remote_marks.h"
#include "../integrity/damage.h"
#include "../integrity/swap.h"
#include "../integrity/unlisted.h"
#include "../keys/keyring.h"
#include "../lists.h"
#include "../local.h"
#include "../memo.h"
#include "../write/batch_internal.h"
#include "manifest.h"
#include "protocol/key.h"
#include "system/array.h"
#include "system/aside.h"
#include "system/listing.h"
#include "system/lock.h"
#include "system/tree.h"
#include "system/user.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#define PAGE_PATH_SIZE                                                         \
    (sizeof(STORE_PATH_CAPTURES "//") + STORE_CAPTURE_HEX_LEN)

struct backing {
    struct store_ledger *ledger;
    const struct store_whole_backup *backup;
    struct store_whole_report *report;
    struct store_progress progress;
    int folder;
    struct store_manifest manifest;
    bool has_last; /* The folder has a backup, even one that is not whole. */
    time_t last_s; /* When the last backup was written. */
    struct assay_buffer pages; /* Their hashes, sorted. */
    const char *prefix;        /* Of the places of the files being walked. */
};

static enum assay_err blame(struct backing *backing, const char *path,
                            enum assay_err err)
{
    if (err != ASSAY_OK && backing->report->path[0] == '\0') {
        (void)snprintf(backing->report->path, PATH_MAX, "%s", path);
    }
    return err;
}

/* --- The folder */

/* Old files are removed from the folder, so it must be one of ours. The folder
 * of the first side is made first, and shows that. */
static enum assay_err check_folder(int folder)
{
    struct system_listing list = system_listing_open(folder, ".");
    bool has_side = false;
    bool has_more = false;

    while (system_listing_next(&list)) {
        const char *name = list.name;

        if (strcmp(name, store_manifest_side(0)) == 0 ||
            strcmp(name, store_manifest_side(1)) == 0) {
            has_side = true;
        } else if (strcmp(name, STORE_MANIFEST) == 0 ||
                   strcmp(name, STORE_PATH_CAPTURES) == 0 ||
                   system_aside_is_named(name)) {
            has_more = true;
        } else if (strcmp(name, SYSTEM_FILES_VOLUME) != 0) {
            list.err = ASSAY_E_EXISTS;
        }
    }
    if (system_listing_close(&list) != ASSAY_OK) {
        return list.err;
    }
    return has_more && !has_side ? ASSAY_E_EXISTS : ASSAY_OK;
}

static bool is_key(const char *place)
{
    return strcmp(place, STORE_PATH_NODE_KEY) == 0 ||
           store_contents_of_path(place) ==
               store_contents_of_path(STORE_PATH_KEYS);
}

/* Any ledger may have the same first record, but not since the same second. */
static struct assay_id first_of(struct store_view *view)
{
    uint8_t both[ASSAY_ID_SIZE + sizeof(uint64_t)];
    struct assay_id first = {{0}};
    struct store_row row;

    if (store_view_next(view, 0, &row) == ASSAY_OK) {
        memcpy(both, row.record.id.hash, ASSAY_ID_SIZE);
        store_put_u64(both + ASSAY_ID_SIZE, row.received_s);
        assay_hash((struct assay_bytes){both, sizeof(both)}, first.hash);
    }
    return first;
}

/* A timer on a new server must not replace the only backup. */
static bool is_of_this_ledger(struct backing *backing,
                              const struct store_manifest *old)
{
    static const struct assay_id none;
    struct store_manifest_file file;
    bool has_keys = false; /* That sign. A node key alone is worth nothing. */

    for (size_t at = 0; store_manifest_next(old, &at, &file);) {
        if (!is_key(file.place)) {
            continue;
        }
        if (store_manifest_verify(backing->ledger->dir_fd, file.place,
                                  file.sha256,
                                  &backing->progress) == ASSAY_OK) {
            return true;
        }
        has_keys |= strcmp(file.place, STORE_PATH_NODE_KEY) != 0;
    }
    return assay_id_equal(&old->first, &none)
               ? !has_keys
               : assay_id_equal(&old->first, &backing->manifest.first);
}

/* ASSAY_E_KEY if a key file is damaged, and the last backup has other bytes. */
static enum assay_err check_keys(struct backing *backing,
                                 const struct store_manifest *old)
{
    struct store_manifest_file file;
    struct store_key_info info;
    char name[STORE_KEY_NAME_MAX + 1];

    for (size_t at = 0; store_manifest_next(old, &at, &file);) {
        const int len =
            (int)strlen(file.place) - (int)strlen(STORE_PATH_KEYS "/.key");

        if (len <= 0 || !is_key(file.place)) {
            continue;
        }
        (void)snprintf(name, sizeof(name), "%.*s", len,
                       file.place + strlen(STORE_PATH_KEYS "/"));
        const enum assay_err err =
            store_keyring_find(backing->ledger, name, &info);

        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND &&
            store_manifest_verify(backing->ledger->dir_fd, file.place,
                                  file.sha256,
                                  &backing->progress) == ASSAY_E_CORRUPT) {
            return blame(backing, file.place, ASSAY_E_KEY);
        }
    }
    return ASSAY_OK;
}

/* Takes the side that the last backup doesn't use. */
static enum assay_err choose_side(struct backing *backing)
{
    struct store_manifest old = {.side = 1};
    struct store_view *view = NULL;
    struct stat status;
    enum assay_err err = store_manifest_read(&old, backing->folder);

    backing->has_last = err != ASSAY_E_NOT_FOUND;
    if (err == ASSAY_E_NOT_FOUND || err == ASSAY_E_CORRUPT) {
        old.first = (struct assay_id){{0}};
        old.lines.len = 0;
        err = ASSAY_OK;
    } else if (fstatat(backing->folder, STORE_MANIFEST, &status, 0) == 0) {
        backing->last_s = status.st_mtime;
    }
    if (err == ASSAY_OK) {
        err = store_view_begin(backing->ledger, STORE_NOW, &view);
    }
    if (err == ASSAY_OK) {
        backing->manifest.first = first_of(view);
        err = is_of_this_ledger(backing, &old) ? ASSAY_OK : ASSAY_E_PEER;
    }
    if (err == ASSAY_OK) {
        err = check_keys(backing, &old);
    }
    backing->manifest.side = 1 - old.side;
    store_view_end(view);
    store_manifest_clear(&old);
    return err;
}

static enum assay_err open_folder(struct backing *backing)
{
    enum assay_err err =
        system_tree_open(backing->backup->dir, true, &backing->folder);

    if (err == ASSAY_OK &&
        system_lock_try(backing->folder, SYSTEM_LOCK_EXCLUSIVE) ==
            ASSAY_E_BUSY) {
        err = ASSAY_E_BUSY;
    }
    if (err == ASSAY_OK) {
        err = check_folder(backing->folder);
    }
    if (err == ASSAY_OK) {
        system_user_begin_writing(backing->folder);
        (void)fchmod(backing->folder, 0700);
        system_user_end_writing();
        err = choose_side(backing);
    }
    return err;
}

/* Of a run that failed or was killed. The folder itself stays. */
static enum assay_err empty_side(struct backing *backing)
{
    const char *side = store_manifest_side(backing->manifest.side);
    struct system_listing list = system_listing_open(backing->folder, side);

    while (system_listing_next(&list)) {
        list.err = system_tree_remove(list.folder, list.name);
    }
    return assay_allow_not_found(system_listing_close(&list));
}

/* --- The database and the small files */

static enum assay_err path_of(const struct backing *backing, const char *place,
                              char path_out[PATH_MAX])
{
    return snprintf(path_out, PATH_MAX, "%s/%s%s",
                    store_manifest_side(backing->manifest.side),
                    backing->prefix, place) < PATH_MAX
               ? ASSAY_OK
               : ASSAY_E_LIMIT;
}

/* What is left of a damaged ledger may be saved where it replaces nothing. */
static enum assay_err check_database(struct backing *backing, const char *path)
{
    const enum assay_err err = store_damage_check_copy(backing->ledger, path);

    backing->report->is_damaged = err == ASSAY_E_CORRUPT;
    return backing->report->is_damaged && !backing->backup->refuses_damage &&
                   !backing->has_last
               ? ASSAY_OK
               : err;
}

/* Anybody may delete the memo, and a backup that is copied gets a new time. So
 * the old database that a repair leaves counts, too. */
static bool may_have_loss(const struct backing *backing)
{
    return store_memo_has_loss_since(backing->ledger, backing->last_s) ||
           store_swap_has_old(backing->ledger->dir_fd);
}

/* A repaired ledger passes its check, though it may have lost records. Without
 * such a repair, what is missing was removed on purpose. */
static enum assay_err check_for_loss(struct backing *backing, const char *path)
{
    char last[PATH_MAX];
    bool may_replace = false;

    if (!backing->has_last || !may_have_loss(backing)) {
        return ASSAY_OK;
    }
    (void)snprintf(last, sizeof(last), "%s/%s/" STORE_PATH_DATA,
                   backing->backup->dir,
                   store_manifest_side(1 - backing->manifest.side));
    const enum assay_err err = store_damage_may_replace(
        backing->ledger, (struct store_damage_copies){last, path},
        &may_replace);

    backing->report->has_loss = err == ASSAY_OK && !may_replace;
    return backing->report->has_loss ? ASSAY_E_CORRUPT : err;
}

static enum assay_err add_database(struct backing *backing)
{
    uint8_t hash[ASSAY_HASH_SIZE];
    char path[PATH_MAX];
    char whole[PATH_MAX];
    struct stat status;
    const char *name = NULL;
    int folder = -1;
    int fd = -1;
    enum assay_err err = path_of(backing, STORE_PATH_DATA, path);

    if (err == ASSAY_OK) {
        err = system_tree_parent(backing->folder, path, true, &folder, &name);
    }
    if (err == ASSAY_OK) {
        err = snprintf(whole, sizeof(whole), "%s/%s", backing->backup->dir,
                       path) < (int)sizeof(whole)
                  ? store_backup(backing->ledger, whole)
                  : ASSAY_E_LIMIT;
    }
    if (err == ASSAY_OK) {
        err = check_database(backing, whole);
    }
    if (err == ASSAY_OK) {
        err = check_for_loss(backing, whole);
    }
    if (err == ASSAY_OK) {
        err = system_files_open(folder, name, &fd, &status);
    }
    if (err == ASSAY_OK) {
        err = store_manifest_hash(fd, -1, &backing->progress, hash);
    }
    system_files_close(fd);
    system_files_close(folder);
    return err == ASSAY_OK ? store_manifest_add(&backing->manifest, path, hash)
                           : err;
}

/* Settings may be links; files in a ledger never are. */
static enum assay_err open_entry(const struct backing *backing,
                                 const struct system_tree_entry *entry,
                                 int *fd_out)
{
    struct stat status;

    if (backing->prefix[0] == '\0' || !S_ISLNK(entry->status.st_mode)) {
        return system_files_open(entry->folder, entry->name, fd_out, &status);
    }
    *fd_out = openat(entry->folder, entry->name,
                     O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    if (*fd_out < 0 || fstat(*fd_out, &status) != 0) {
        return system_files_err(errno);
    }
    return S_ISREG(status.st_mode) ? ASSAY_OK : ASSAY_E_UNSAFE;
}

static enum assay_err add_file(void *context,
                               const struct system_tree_entry *entry)
{
    struct backing *backing = context;
    char path[PATH_MAX];
    struct store_copy copy = {.from = -1, .top = backing->folder, .path = path};
    struct stat status;

    if (S_ISDIR(entry->status.st_mode) || system_aside_is_named(entry->name)) {
        return ASSAY_OK;
    }
    enum assay_err err = path_of(backing, entry->path, path);
    if (err == ASSAY_OK && fstatat(backing->folder, path, &status, 0) == 0) {
        /* A setting that was given replaces the ledger's old copy of it. */
        return backing->prefix[0] == '\0'
                   ? ASSAY_OK
                   : blame(backing, entry->path, ASSAY_E_AMBIGUOUS);
    }
    if (err == ASSAY_OK) {
        err = open_entry(backing, entry, &copy.from);
    }
    if (err == ASSAY_OK) {
        err = store_manifest_copy(&copy, &backing->progress);
    }
    if (err == ASSAY_OK) {
        const char *place = path + STORE_MANIFEST_SIDE_SIZE;

        backing->report->settings +=
            store_contents_of_path(place) ==
            store_contents_of_path(STORE_PATH_SETTINGS);
        backing->report->has_bucket |=
            strcmp(place, STORE_PATH_BUCKET_SETTINGS) == 0;
        backing->report->has_node_key |=
            strcmp(place, STORE_PATH_NODE_KEY) == 0;
        err = store_manifest_add(&backing->manifest, path, copy.sha256);
    }
    system_files_close(copy.from);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK /* It has just gone. */
                                    : blame(backing, entry->path, err);
}

static enum assay_err add_setting(struct backing *backing, const char *given)
{
    const char *name = NULL;
    struct stat status;
    int folder = -1;
    enum assay_err err = stat(given, &status) == 0
                             ? system_files_parent(given, &folder, &name)
                             : system_files_err(errno);

    if (err == ASSAY_OK) {
        backing->prefix = STORE_PATH_SETTINGS "/";
        err = system_tree_walk(folder, name, add_file, backing);
        backing->prefix = "";
    }
    system_files_close(folder);
    return blame(backing, given, err);
}

static enum assay_err add_files(struct backing *backing)
{
    const struct store_content *content = NULL;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < backing->backup->setting_count;
         i++) {
        err = add_setting(backing, backing->backup->settings[i]);
    }
    for (size_t i = 0;
         err == ASSAY_OK && (content = store_contents_at(i)) != NULL; i++) {
        if (content->fate == STORE_KEPT &&
            strcmp(content->path, STORE_PATH_DATA) != 0 &&
            strcmp(content->path, STORE_PATH_CAPTURES) != 0) {
            err = system_tree_walk(backing->ledger->dir_fd, content->path,
                                   add_file, backing);
        }
    }
    return err;
}

/* --- Saved pages */

static enum assay_err note_file(void *context,
                                const struct system_tree_entry *entry)
{
    struct backing *backing = context;
    uint8_t hash[ASSAY_HASH_SIZE];

    if (store_capture_hash_of(entry->path, hash)) {
        SYSTEM_ARRAY_ADD(&backing->pages, hash);
    }
    return assay_buffer_err(&backing->pages);
}

/* A page that the ledger has lost stays in the backup while a record names it.
 * One that was erased goes, even if its file could not be deleted yet. An
 * upload that nobody has signed stays out, since nobody could erase it. In a
 * damaged ledger, the record that names a page may be the unreadable one. */
static enum assay_err find_pages(struct backing *backing)
{
    const struct store_list_query captures = {.list = STORE_LIST_KIND,
                                              .kind = ASSAY_KIND_CAPTURE};
    const bool is_damaged = backing->report->is_damaged;
    struct store_view *view = NULL;
    uint8_t hash[ASSAY_HASH_SIZE];
    struct store_row row;
    size_t len = 0;
    uint64_t lsn = 0;
    enum assay_err err = system_tree_walk(
        backing->ledger->dir_fd, STORE_PATH_CAPTURES, note_file, backing);

    if (err == ASSAY_OK && backing->backup->fetches) {
        err = store_marks_list(backing->ledger, STORE_PATH_BUCKET_STORED,
                               &backing->pages);
    }
    if (err == ASSAY_OK) {
        err = store_view_begin(backing->ledger, STORE_NOW, &view);
    }
    for (size_t at = 0; err == ASSAY_OK && at < backing->pages.len;
         at += sizeof(hash)) {
        const struct assay_bytes key = {backing->pages.data + at, sizeof(hash)};
        struct assay_bytes unused;

        if (store_local_get(view, STORE_LOCAL_DROP, key, &unused) != ASSAY_OK &&
            (is_damaged || !store_unlisted_is_unsigned(view, key.data))) {
            memmove(backing->pages.data + len, key.data, key.len);
            len += key.len;
        }
    }
    backing->pages.len = len;
    while (err == ASSAY_OK &&
           (err = store_list_next(view, &captures, &lsn, &row)) == ASSAY_OK) {
        if (store_erase_bytes_of(&row.record, hash)) {
            SYSTEM_ARRAY_ADD(&backing->pages, hash);
        }
    }
    store_view_end(view);
    (void)system_array_unique(&backing->pages, sizeof(hash),
                              store_captures_compare);
    return err == ASSAY_E_NOT_FOUND || (err == ASSAY_E_CORRUPT && is_damaged)
               ? assay_buffer_err(&backing->pages)
               : err;
}

/* Whether the backup has a page. It was hashed when it came, and is hashed
 * again only if it looks changed. */
static bool has_page(struct backing *backing, const char *path,
                     const uint8_t *sha256)
{
    struct stat ours;
    uint64_t size = 0;

    if (fstatat(backing->folder, path, &ours, AT_SYMLINK_NOFOLLOW) != 0) {
        return false;
    }
    return (S_ISREG(ours.st_mode) && ours.st_mtime < backing->last_s &&
            store_captures_size(backing->ledger, sha256, &size) == ASSAY_OK &&
            size == (uint64_t)ours.st_size) ||
           store_manifest_verify(backing->folder, path, sha256,
                                 &backing->progress) == ASSAY_OK;
}

/* ASSAY_E_EXISTS where no link can be made, as to another file system. */
static enum assay_err link_page(struct backing *backing, const char *path,
                                const uint8_t *sha256)
{
    const char *name = NULL;
    int subfolder = -1;
    enum assay_err err =
        system_tree_parent(backing->folder, path, true, &subfolder, &name);

    if (err == ASSAY_OK) {
        system_user_begin_writing(subfolder);
        (void)unlinkat(subfolder, name, 0);
        err = linkat(backing->ledger->dir_fd, path, subfolder, name, 0) == 0
                  ? ASSAY_OK
                  : ASSAY_E_EXISTS;
        system_user_end_writing();
    }
    system_files_close(subfolder);
    return err == ASSAY_OK ? store_manifest_verify(backing->folder, path,
                                                   sha256, &backing->progress)
                           : err;
}

static enum assay_err bring_page(struct backing *backing, const char *path,
                                 const uint8_t *sha256)
{
    struct store_copy copy = {
        .from = -1, .top = backing->folder, .path = path, .must_match = true};
    struct stat status;
    enum assay_err err =
        store_manifest_open(backing->ledger->dir_fd, path, &copy.from, &status);

    if (err == ASSAY_OK) {
        err = link_page(backing, path, sha256);
    } else if (err == ASSAY_E_NOT_FOUND && backing->backup->fetches) {
        uint64_t size = 0;

        err = store_captures_open(backing->ledger, sha256, &copy.from, &size);
        err = err == ASSAY_OK ? ASSAY_E_EXISTS : err;
    }
    if (err == ASSAY_E_EXISTS) {
        memcpy(copy.sha256, sha256, sizeof(copy.sha256));
        err = store_manifest_copy(&copy, &backing->progress);
    }
    system_files_close(copy.from);
    return err;
}

/* Afterwards pages has only those that are in the backup. */
static enum assay_err add_pages(struct backing *backing)
{
    enum assay_err err = find_pages(backing);
    size_t len = 0;

    for (size_t at = 0; err == ASSAY_OK && at < backing->pages.len;
         at += ASSAY_HASH_SIZE) {
        const uint8_t *sha256 = backing->pages.data + at;
        const struct store_capture_name name = store_capture_name(sha256);
        char path[PAGE_PATH_SIZE];

        (void)snprintf(path, sizeof(path), STORE_PATH_CAPTURES "/%s/%s",
                       name.folder, name.file);
        err = has_page(backing, path, sha256)
                  ? ASSAY_OK
                  : bring_page(backing, path, sha256);
        if (err == ASSAY_OK) {
            err = store_manifest_add(&backing->manifest, path, sha256);
            memmove(backing->pages.data + len, sha256, ASSAY_HASH_SIZE);
            len += ASSAY_HASH_SIZE;
        } else if (err == ASSAY_E_CORRUPT || err == ASSAY_E_UNSAFE) {
            backing->report->damaged_pages++;
            err = ASSAY_OK;
        } else if (err == ASSAY_E_REMOTE) {
            backing->report->unfetched_pages++;
            err = ASSAY_OK;
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : blame(backing, path, err);
    }
    backing->pages.len = len;
    backing->report->pages = len / ASSAY_HASH_SIZE;
    return err;
}

static enum assay_err sync_folder(void *context,
                                  const struct system_tree_entry *entry)
{
    int folder = -1;
    enum assay_err err = ASSAY_OK;

    (void)context;
    if (S_ISDIR(entry->status.st_mode)) {
        err = system_files_folder(entry->folder, entry->name, false, &folder);
    }
    if (folder >= 0) {
        err = system_files_sync(folder);
    }
    system_files_close(folder);
    return err;
}

static enum assay_err remove_old_page(void *context,
                                      const struct system_tree_entry *entry)
{
    const struct backing *backing = context;
    uint8_t hash[ASSAY_HASH_SIZE];

    if (S_ISDIR(entry->status.st_mode) ||
        (store_capture_hash_of(entry->path, hash) && backing->pages.len > 0 &&
         bsearch(hash, backing->pages.data, backing->pages.len / sizeof(hash),
                 sizeof(hash), store_captures_compare) != NULL)) {
        return ASSAY_OK;
    }
    return system_tree_remove(entry->folder, entry->name);
}

/* The list of erasures is copied last. So it covers what is erased meanwhile.
 */
static enum assay_err write_all(struct backing *backing)
{
    enum assay_err err = empty_side(backing);

    if (err == ASSAY_OK) {
        err = add_database(backing);
    }
    if (err == ASSAY_OK) {
        err = add_pages(backing);
    }
    if (err == ASSAY_OK) {
        err = add_files(backing);
    }
    if (err == ASSAY_OK) {
        err = system_tree_walk(backing->folder, STORE_PATH_CAPTURES,
                               sync_folder, NULL);
    }
    if (err != ASSAY_OK) {
        const enum assay_err ignored = empty_side(backing);

        (void)ignored; /* The next run tries again. */
        return err;
    }
    return store_manifest_write(&backing->manifest, backing->folder);
}

enum assay_err store_whole_back_up(struct store_ledger *ledger,
                                   const struct store_whole_backup *backup,
                                   struct store_whole_report *report)
{
    struct backing backing = {.ledger = ledger,
                              .backup = backup,
                              .report = report,
                              .progress = {ledger->watch, 0},
                              .folder = -1,
                              .prefix = ""};

    *report = (struct store_whole_report){.pages = 0};
    enum assay_err err = open_folder(&backing);
    if (err == ASSAY_OK) {
        system_aside_sweep(backing.folder);
        err = write_all(&backing);
    }
    if (err == ASSAY_OK) {
        err = system_tree_remove(
            backing.folder, store_manifest_side(1 - backing.manifest.side));
    }
    if (err == ASSAY_OK) {
        err = system_tree_walk(backing.folder, STORE_PATH_CAPTURES,
                               remove_old_page, &backing);
    }
    system_files_close(backing.folder);
    store_manifest_clear(&backing.manifest);
    assay_buffer_clear(&backing.pages);
    return err;
}
