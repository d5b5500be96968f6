/* SPDX-License-Identifier: Apache-2.0 */
#include "upload.h"

#include "../contents.h"
#include "capture_stage.h"
#include "file.h"
#include "system/listing.h"
#include "system/lock.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <sys/statvfs.h>
#include <unistd.h>

/* A name is TEAM-KEY-SHA256-SIZE, the first two shortened. */
#define OWNER_SIZE ((size_t)16)
#define KEY_AT (2 * OWNER_SIZE + 1)
#define HASH_AT (2 * KEY_AT)
#define SIZE_AT (HASH_AT + STORE_CAPTURE_HEX_LEN + 1)
#define KEPT ".kept"

/* Bytes that only uploads have brought have a mark without team, key or size.
 */
#define UNCLAIMED ".unclaimed"

/* What uploads leave free on the disk, beside as much as they take up to
 * SPARE_MAX. */
#define SPARE_MIN ((uint64_t)64 << 20)
#define SPARE_MAX ((uint64_t)1 << 30)

/* So the last call has little to wait for. */
#define SYNC_STEP ((uint64_t)64 << 20)

struct name {
    char text[SIZE_AT + sizeof("18446744073709551615" KEPT)];
};

/* The unfinished upload that goes if a new one begins. */
struct victim {
    struct name name; /* Empty: none. */
    uint64_t held;
};

/* A walk over the uploads. */
struct walk {
    struct system_listing list;
    const char *name;
    uint64_t touched_s;
    uint64_t held;
    uint64_t size; /* 0 if it is kept. */
};

static struct name name_of(const struct store_upload *upload,
                           const char *ending)
{
    struct name name;

    (void)sodium_bin2hex(name.text, KEY_AT, upload->team.hash, OWNER_SIZE);
    (void)sodium_bin2hex(name.text + KEY_AT, KEY_AT, upload->key.bytes,
                         OWNER_SIZE);
    (void)sodium_bin2hex(name.text + HASH_AT, SIZE_AT - HASH_AT, upload->sha256,
                         ASSAY_HASH_SIZE);
    name.text[KEY_AT - 1] = '-';
    name.text[HASH_AT - 1] = '-';
    name.text[SIZE_AT - 1] = '-';
    (void)snprintf(name.text + SIZE_AT, sizeof(name.text) - SIZE_AT,
                   "%" PRIu64 "%s", upload->size, ending);
    return name;
}

static struct name mark_of(const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_upload nobodys = {.size = 0};

    memcpy(nobodys.sha256, sha256, ASSAY_HASH_SIZE);
    return name_of(&nobodys, UNCLAIMED);
}

static enum assay_err open_folder(struct store_ledger *ledger, bool make,
                                  int *folder_out)
{
    return system_files_subfolder(store_ledger_dir(ledger), STORE_PATH_UPLOADS,
                                  make, folder_out);
}

/* One thread at a time makes a file, or moves one. */
static enum assay_err lock_folder(struct store_ledger *ledger, int *folder_out)
{
    const enum assay_err err = open_folder(ledger, true, folder_out);

    if (err == ASSAY_OK) {
        (void)system_lock_wait(*folder_out, SYSTEM_LOCK_EXCLUSIVE);
    }
    return err;
}

/* A child process may have a copy of the descriptor for a moment. */
static void unlock(int fd)
{
    system_lock_release(fd);
    system_files_close(fd);
}

static struct walk begin_walk(struct store_ledger *ledger)
{
    struct walk walk = {.name = NULL};
    int folder = -1;

    walk.list.err = open_folder(ledger, false, &folder);
    if (walk.list.err == ASSAY_OK) {
        walk.list = system_listing_open(folder, ".");
    }
    system_files_close(folder);
    return walk;
}

/* Call it until it returns false. */
static bool walk_on(struct walk *walk)
{
    struct stat info;
    char *ending = NULL;

    while (system_listing_next(&walk->list)) {
        if (strlen(walk->list.name) > SIZE_AT &&
            strlen(walk->list.name) < sizeof(struct name) &&
            fstatat(walk->list.folder, walk->list.name, &info,
                    AT_SYMLINK_NOFOLLOW) == 0) {
            walk->name = walk->list.name;
            walk->touched_s = (uint64_t)info.st_mtime;
            walk->held = (uint64_t)info.st_size;
            walk->size = strtoumax(walk->list.name + SIZE_AT, &ending, 10);
            walk->size = *ending == '\0' ? walk->size : 0;
            return true;
        }
    }
    (void)system_listing_close(&walk->list);
    return false;
}

static bool is_active(const struct store_upload *upload, uint64_t touched_s)
{
    return upload->now_s <= touched_s + STORE_UPLOAD_ACTIVE_S;
}

static void touch(const struct store_upload *upload, int fd)
{
    const struct timespec now = {.tv_sec = (time_t)upload->now_s};

    (void)futimens(fd, (struct timespec[]){now, now});
}

static bool has_expired(const struct walk *walk, uint64_t now_s)
{
    return walk->touched_s + STORE_UPLOAD_KEPT_S < now_s;
}

static bool is_mark(const struct walk *walk)
{
    return strstr(walk->name, UNCLAIMED) != NULL;
}

/* Whether the other uploads whose names begin like this one's are at their
 * limit. If so, it finds the idlest, but never a colleague's active one. */
static bool is_crowded(const struct store_upload *upload, size_t prefix_len,
                       struct victim *victim_out)
{
    const struct name own = name_of(upload, "");
    struct walk walk = begin_walk(upload->ledger);
    struct victim idlest = {.held = 0};
    uint64_t idlest_s = UINT64_MAX;
    size_t count = 0;

    while (walk_on(&walk)) {
        if (walk.size == 0 || strncmp(walk.name, own.text, prefix_len) != 0 ||
            strcmp(walk.name, own.text) == 0) {
            continue;
        }
        count++;
        if (walk.touched_s < idlest_s &&
            (strncmp(walk.name, own.text, HASH_AT) == 0 ||
             !is_active(upload, walk.touched_s))) {
            idlest_s = walk.touched_s;
            idlest.held = walk.held;
            memcpy(idlest.name.text, walk.name, strlen(walk.name) + 1);
        }
    }
    if (count <
        (prefix_len == KEY_AT ? STORE_UPLOADS_OF_TEAM : STORE_UPLOADS_OF_KEY)) {
        return false;
    }
    *victim_out = idlest;
    return true;
}

/* What is still to come, of this upload and of the active ones, less what the
 * victim frees. */
static uint64_t count_promised(const struct store_upload *upload,
                               const struct victim *victim)
{
    const struct name own = name_of(upload, "");
    struct walk walk = begin_walk(upload->ledger);
    uint64_t promised = upload->size;

    while (walk_on(&walk)) {
        if (walk.held > walk.size ||
            strcmp(walk.name, victim->name.text) == 0) {
            continue;
        }
        if (strcmp(walk.name, own.text) == 0) {
            promised -= walk.held;
        } else if (is_active(upload, walk.touched_s)) {
            promised += walk.size - walk.held;
        }
    }
    return promised > victim->held ? promised - victim->held : 0;
}

static enum assay_err check_room(const struct store_upload *upload, int folder,
                                 uint64_t quota_left,
                                 const struct victim *victim)
{
    const uint64_t promised = count_promised(upload, victim);
    const uint64_t spare =
        SPARE_MIN + (upload->size < SPARE_MAX ? upload->size : SPARE_MAX);
    struct statvfs disk;

    if (fstatvfs(folder, &disk) != 0) {
        return ASSAY_E_IO;
    }
    if (promised + spare > (uint64_t)disk.f_bavail * disk.f_frsize) {
        return ASSAY_E_FULL;
    }
    return promised > quota_left ? ASSAY_E_LIMIT : ASSAY_OK;
}

/* Deletes nothing for an upload that is refused. */
static enum assay_err make_room(const struct store_upload *upload, int folder,
                                uint64_t quota_left)
{
    struct victim victim = {.held = 0};
    const bool needs_victim = is_crowded(upload, HASH_AT, &victim) ||
                              is_crowded(upload, KEY_AT, &victim);

    if (needs_victim && victim.name.text[0] == '\0') {
        return ASSAY_E_BUSY;
    }
    const enum assay_err err = check_room(upload, folder, quota_left, &victim);

    if (err == ASSAY_OK && needs_victim) {
        (void)unlinkat(folder, victim.name.text, 0);
    }
    return err;
}

static enum assay_err make_file(const struct store_upload *upload, int folder,
                                struct name name, uint64_t *held_out)
{
    const int fd = openat(folder, name.text,
                          O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);

    if (fd < 0) {
        return system_files_err(errno);
    }
    touch(upload, fd);
    *held_out = (uint64_t)lseek(fd, 0, SEEK_END);
    system_files_close(fd);
    return ASSAY_OK;
}

/* Begins the day in which the bytes must be signed anew, unless they have come
 * in another way. The folder is locked. */
static enum assay_err mark(const struct store_upload *upload, int folder,
                           bool *is_marked_out)
{
    const struct name name = mark_of(upload->sha256);
    uint64_t held = 0;

    *is_marked_out = faccessat(folder, name.text, F_OK, 0) == 0 ||
                     !store_captures_has(upload->ledger, upload->sha256);
    return *is_marked_out ? make_file(upload, folder, name, &held) : ASSAY_OK;
}

/* fd is locked. */
static enum assay_err append(const struct store_upload *upload, int fd,
                             uint64_t offset, struct assay_bytes part)
{
    enum assay_err err = system_files_write(fd, part);

    touch(upload, fd);
    if (err == ASSAY_OK &&
        offset / SYNC_STEP != (offset + part.len) / SYNC_STEP &&
        fdatasync(fd) != 0) {
        err = system_files_err(errno);
    }
    return err;
}

/* ASSAY_E_NOT_FOUND unless the name still leads to fd. *is_moved_out is false
 * where captures/ is a volume of its own. */
static enum assay_err move(const struct store_upload *upload, int fd,
                           bool *is_moved_out, bool *is_marked_out)
{
    const struct store_capture_name to = store_capture_name(upload->sha256);
    const struct name from = name_of(upload, "");
    struct stat checked;
    struct stat named;
    int folder = -1;
    int subfolder = -1;
    enum assay_err err = lock_folder(upload->ledger, &folder);

    if (err == ASSAY_OK &&
        (fstat(fd, &checked) != 0 ||
         fstatat(folder, from.text, &named, AT_SYMLINK_NOFOLLOW) != 0 ||
         named.st_ino != checked.st_ino)) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        err = mark(upload, folder, is_marked_out);
    }
    if (err == ASSAY_OK) {
        err = store_capture_folder(upload->ledger, &to, true, &subfolder);
    }
    if (err == ASSAY_OK) {
        *is_moved_out = renameat(folder, from.text, subfolder, to.file) == 0;
        err = *is_moved_out    ? system_files_sync(subfolder)
              : errno == EXDEV ? ASSAY_OK
                               : system_files_err(errno);
    }
    system_files_close(subfolder);
    unlock(folder);
    return err;
}

/* False: try again later. */
static bool settle(struct store_ledger *ledger, const char *hex,
                   store_upload_named_fn find, void *context)
{
    uint8_t sha256[ASSAY_HASH_SIZE];

    if (sodium_hex2bin(sha256, sizeof(sha256), hex, STORE_CAPTURE_HEX_LEN, NULL,
                       NULL, NULL) != 0) {
        return true;
    }
    enum assay_err err = find(context, sha256);

    if (err == ASSAY_E_NOT_FOUND) {
        err = store_captures_drop(ledger, sha256);
    }
    return err == ASSAY_OK || err == ASSAY_E_NOT_FOUND;
}

enum assay_err store_upload_begin(const struct store_upload *upload,
                                  uint64_t quota_left, uint64_t *held_out)
{
    bool is_marked = false;
    int folder = -1;

    store_uploads_sweep(upload->ledger, upload->now_s);
    enum assay_err err = lock_folder(upload->ledger, &folder);

    if (err == ASSAY_OK && store_upload_is_kept(upload)) {
        err = mark(upload, folder, &is_marked);
        *held_out = upload->size;
    } else if (err == ASSAY_OK) {
        err = make_room(upload, folder, quota_left);
        if (err == ASSAY_OK) {
            err = make_file(upload, folder, name_of(upload, ""), held_out);
        }
    }
    unlock(folder);
    return err;
}

enum assay_err store_upload_add(const struct store_upload *upload,
                                uint64_t offset, struct assay_bytes part,
                                uint64_t *held_out)
{
    struct stat info = {0};
    int folder = -1;
    int fd = -1;
    enum assay_err err =
        offset > upload->size || part.len > upload->size - offset
            ? ASSAY_E_LIMIT
            : open_folder(upload->ledger, false, &folder);

    if (err == ASSAY_OK) {
        fd = openat(folder, name_of(upload, "").text,
                    O_WRONLY | O_APPEND | O_NOFOLLOW | O_CLOEXEC);
        err = fd < 0 ? system_files_err(errno)
                     : system_lock_wait(fd, SYSTEM_LOCK_EXCLUSIVE);
    }
    if (err == ASSAY_OK && fstat(fd, &info) != 0) {
        err = system_files_err(errno);
    }
    const bool is_next = (uint64_t)info.st_size == offset;

    if (err == ASSAY_OK && !is_active(upload, (uint64_t)info.st_mtime)) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK && is_next) {
        err = append(upload, fd, offset, part);
    }
    if (err == ASSAY_OK) {
        *held_out = (uint64_t)info.st_size + (is_next ? part.len : 0);
    }
    unlock(fd);
    system_files_close(folder);
    return err;
}

enum assay_err store_upload_open(const struct store_upload *upload, int *fd_out)
{
    struct stat info;
    int folder = -1;
    int fd = -1;
    enum assay_err err = open_folder(upload->ledger, false, &folder);

    if (err == ASSAY_OK) {
        err = system_files_open(folder, name_of(upload, "").text, &fd, &info);
    }
    system_files_close(folder);
    if (err != ASSAY_OK || (uint64_t)info.st_size != upload->size) {
        system_files_close(fd);
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    *fd_out = fd;
    return ASSAY_OK;
}

enum assay_err store_upload_keep(const struct store_upload *upload, int fd)
{
    struct store_capture_info info;
    bool is_moved = false;
    bool is_marked = false;
    uint64_t held = 0;
    int folder = -1;
    enum assay_err err = fsync(fd) == 0
                             ? move(upload, fd, &is_moved, &is_marked)
                             : system_files_err(errno);

    if (err == ASSAY_OK && is_moved) {
        store_captures_note_sound(upload->ledger, upload->sha256, upload->size);
    } else if (err == ASSAY_OK) {
        (void)lseek(fd, 0, SEEK_SET);
        err = store_captures_put(upload->ledger, fd, upload->size, &info);
    }
    if (err == ASSAY_OK) {
        store_upload_drop(upload);
        err = open_folder(upload->ledger, false, &folder);
    }
    /* Copying has claimed the bytes. */
    if (err == ASSAY_OK && is_marked && !is_moved) {
        err = make_file(upload, folder, mark_of(upload->sha256), &held);
    }
    if (err == ASSAY_OK) {
        err = make_file(upload, folder, name_of(upload, KEPT), &held);
    }
    system_files_close(folder);
    return err;
}

bool store_upload_is_kept(const struct store_upload *upload)
{
    int folder = -1;
    const bool is_marked =
        open_folder(upload->ledger, false, &folder) == ASSAY_OK &&
        faccessat(folder, name_of(upload, KEPT).text, F_OK, 0) == 0;

    system_files_close(folder);
    return is_marked && store_captures_has(upload->ledger, upload->sha256);
}

void store_upload_drop(const struct store_upload *upload)
{
    int folder = -1;

    if (open_folder(upload->ledger, false, &folder) == ASSAY_OK) {
        (void)unlinkat(folder, name_of(upload, "").text, 0);
        (void)unlinkat(folder, name_of(upload, KEPT).text, 0);
    }
    system_files_close(folder);
}

void store_uploads_drop(struct store_ledger *ledger,
                        const uint8_t sha256[ASSAY_HASH_SIZE])
{
    char hex[STORE_CAPTURE_HEX_LEN + 1];
    struct walk walk = begin_walk(ledger);

    (void)sodium_bin2hex(hex, sizeof(hex), sha256, ASSAY_HASH_SIZE);
    while (walk_on(&walk)) {
        if (strncmp(walk.name + HASH_AT, hex, STORE_CAPTURE_HEX_LEN) == 0) {
            (void)unlinkat(walk.list.folder, walk.name, 0);
        }
    }
}

void store_uploads_sweep(struct store_ledger *ledger, uint64_t now_s)
{
    struct walk walk = begin_walk(ledger);

    while (walk_on(&walk)) {
        if (has_expired(&walk, now_s) && !is_mark(&walk)) {
            (void)unlinkat(walk.list.folder, walk.name, 0);
        }
    }
}

void store_uploads_claim(struct store_ledger *ledger,
                         const uint8_t sha256[ASSAY_HASH_SIZE])
{
    int folder = -1;

    if (open_folder(ledger, false, &folder) == ASSAY_OK) {
        (void)system_lock_wait(folder, SYSTEM_LOCK_EXCLUSIVE);
        (void)unlinkat(folder, mark_of(sha256).text, 0);
    }
    unlock(folder);
}

bool store_uploads_are_overdue(struct store_ledger *ledger, uint64_t now_s)
{
    struct walk walk = begin_walk(ledger);
    bool is_overdue = false;

    while (walk_on(&walk)) {
        is_overdue =
            is_overdue || (is_mark(&walk) && has_expired(&walk, now_s));
    }
    return is_overdue;
}

void store_uploads_drop_unsigned(struct store_ledger *ledger, uint64_t now_s,
                                 store_upload_named_fn find, void *context)
{
    int folder = -1;

    if (lock_folder(ledger, &folder) != ASSAY_OK) {
        return;
    }
    struct walk walk = begin_walk(ledger);

    while (walk_on(&walk)) {
        if (is_mark(&walk) && has_expired(&walk, now_s) &&
            settle(ledger, walk.name + HASH_AT, find, context)) {
            (void)unlinkat(folder, walk.name, 0);
        }
    }
    unlock(folder);
}

uint64_t store_uploads_held(struct store_ledger *ledger)
{
    struct walk walk = begin_walk(ledger);
    uint64_t held = 0;

    while (walk_on(&walk)) {
        held += walk.held;
    }
    return held;
}

uint64_t store_uploads_room(struct store_ledger *ledger)
{
    struct statvfs disk = {.f_bavail = 0};

    (void)statvfs(store_ledger_dir(ledger), &disk);
    const uint64_t free_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;

    return free_bytes > SPARE_MIN ? free_bytes - SPARE_MIN : 0;
}
