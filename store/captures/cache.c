/* SPDX-License-Identifier: Apache-2.0 */
#include "cache.h"

#include "../contents.h"
#include "../handle.h"
#include "capture_stage.h"
#include "file.h"
#include "system/listing.h"
#include "system/temporary.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { FILE_INODE, FILE_SIZE, FILE_CHANGED_S, FILE_CHANGED_NS };

/* The folders with copies that a person has opened begin so. */
#define OPENED "opened."

static bool keeps_none;

static enum assay_err open_folder(struct store_ledger *ledger, bool make,
                                  int *folder_out)
{
    char path[PATH_MAX];
    int len = snprintf(path, sizeof(path), "%s/" STORE_PATH_CACHE,
                       store_ledger_dir(ledger));

    if (len < 0 || (size_t)len >= sizeof(path)) {
        return ASSAY_E_NOT_FOUND;
    }
    if (make) {
        (void)mkdir(path, 0700);
    }
    return system_files_folder(AT_FDCWD, path, false, folder_out);
}

/* An entry is the answer and this hash. */
static void seal(const struct store_cache_slot *slot, struct assay_bytes answer,
                 uint8_t seal_out[ASSAY_HASH_SIZE])
{
    struct assay_hasher hasher;

    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher,
                     (struct assay_bytes){slot->key, sizeof(slot->key)});
    assay_hasher_add(&hasher, (struct assay_bytes){(const uint8_t *)slot->file,
                                                   sizeof(slot->file)});
    assay_hasher_add(&hasher, answer);
    assay_hasher_end(&hasher, seal_out);
}

/* File times move in ticks. A capture may have changed unnoticed after an entry
 * that was written in the same tick. */
static bool is_later(const struct store_cache_slot *slot,
                     const struct stat *entry)
{
    return (uint64_t)entry->st_ctim.tv_sec != slot->file[FILE_CHANGED_S] ||
           (uint64_t)entry->st_ctim.tv_nsec != slot->file[FILE_CHANGED_NS];
}

static bool read_entry(const struct store_cache_slot *slot, int fd, size_t size,
                       struct assay_buffer *entry)
{
    uint8_t expected[ASSAY_HASH_SIZE];

    if (size < sizeof(expected) || size > STORE_CAPTURE_READ_MAX) {
        return false;
    }
    *entry = (struct assay_buffer){.data = malloc(size), .cap = size};
    if (entry->data == NULL ||
        system_files_read(fd, entry->data, size, &entry->len) != ASSAY_OK ||
        entry->len != size) {
        return false;
    }
    entry->len -= sizeof(expected);
    seal(slot, assay_buffer_bytes(entry), expected);
    return memcmp(entry->data + entry->len, expected, sizeof(expected)) == 0;
}

struct store_cache_slot store_cache_slot(struct store_ledger *ledger,
                                         const uint8_t sha256[ASSAY_HASH_SIZE],
                                         const struct assay_bytes *question,
                                         size_t count)
{
    struct assay_hasher hasher;
    struct stat status;

    if (!store_captures_stat(ledger, sha256, &status)) {
        return (struct store_cache_slot){.ledger = NULL};
    }
    struct store_cache_slot slot = {
        .ledger = ledger,
        .file = {[FILE_INODE] = status.st_ino,
                 [FILE_SIZE] = (uint64_t)status.st_size,
                 [FILE_CHANGED_S] = (uint64_t)status.st_ctim.tv_sec,
                 [FILE_CHANGED_NS] = (uint64_t)status.st_ctim.tv_nsec},
        .is_ours = status.st_uid == geteuid(),
    };
    memcpy(slot.sha256, sha256, ASSAY_HASH_SIZE);
    assay_hasher_init(&hasher);
    assay_hasher_add(&hasher, (struct assay_bytes){sha256, ASSAY_HASH_SIZE});
    for (size_t i = 0; i < count; i++) {
        assay_hasher_add(&hasher,
                         (struct assay_bytes){(const uint8_t *)&question[i].len,
                                              sizeof(question[i].len)});
        assay_hasher_add(&hasher, question[i]);
    }
    assay_hasher_end(&hasher, slot.key);
    return slot;
}

bool store_cache_get(const struct store_cache_slot *slot,
                     struct assay_buffer *answer_out)
{
    char name[STORE_CAPTURE_HEX_LEN + 1];
    struct assay_buffer entry = {0};
    struct stat status;
    int folder = -1;
    int fd = -1;

    (void)sodium_bin2hex(name, sizeof(name), slot->key, sizeof(slot->key));
    bool is_kept = slot->ledger != NULL &&
                   open_folder(slot->ledger, false, &folder) == ASSAY_OK &&
                   system_files_open(folder, name, &fd, &status) == ASSAY_OK &&
                   is_later(slot, &status) &&
                   read_entry(slot, fd, (size_t)status.st_size, &entry);
    system_files_close(fd);
    system_files_close(folder);
    if (is_kept) {
        *answer_out = entry;
    } else {
        assay_buffer_clear(&entry);
    }
    return is_kept;
}

void store_cache_put(const struct store_cache_slot *slot,
                     struct assay_bytes answer)
{
    char name[STORE_CAPTURE_HEX_LEN + 1];
    uint8_t hash[ASSAY_HASH_SIZE];
    struct stat status;
    int folder = -1;

    /* A node could not erase what root has left in its folder. */
    if (keeps_none || !slot->is_ours ||
        open_folder(slot->ledger, true, &folder) != ASSAY_OK) {
        return;
    }
    (void)sodium_bin2hex(name, sizeof(name), slot->key, sizeof(slot->key));
    seal(slot, answer, hash);
    (void)unlinkat(folder, name, 0);
    int fd =
        openat(folder, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    /* If the capture is still here, its erasure will find the new file. */
    if (fd >= 0 &&
        (!store_captures_stat(slot->ledger, slot->sha256, &status) ||
         system_files_write(fd, answer) != ASSAY_OK ||
         system_files_write(fd, (struct assay_bytes){hash, sizeof(hash)}) !=
             ASSAY_OK)) {
        (void)unlinkat(folder, name, 0);
    }
    system_files_close(fd);
    system_files_close(folder);
}

void store_cache_keep_none(void)
{
    keeps_none = true;
}

static void path_of_opened(struct store_ledger *ledger, const char *name,
                           char path_out[PATH_MAX])
{
    (void)snprintf(path_out, PATH_MAX, "%s/" STORE_PATH_CACHE "/%s",
                   store_ledger_dir(ledger), name);
}

enum assay_err store_cache_make_opened(struct store_ledger *ledger,
                                       char path_out[PATH_MAX])
{
    int folder = -1;
    const enum assay_err err = open_folder(ledger, true, &folder);

    system_files_close(folder);
    path_of_opened(ledger, OPENED "XXXXXX", path_out);
    return err == ASSAY_OK ? system_temporary_folder_at(path_out) : err;
}

static enum assay_err remove_entry(struct store_ledger *ledger,
                                   const struct system_listing *list)
{
    char path[PATH_MAX];

    if (strncmp(list->name, OPENED, strlen(OPENED)) == 0) {
        path_of_opened(ledger, list->name, path);
        return system_temporary_remove(path);
    }
    return strlen(list->name) == STORE_CAPTURE_HEX_LEN &&
                   unlinkat(list->folder, list->name, 0) != 0 && errno != ENOENT
               ? system_files_err(errno)
               : ASSAY_OK;
}

enum assay_err store_cache_drop(struct store_ledger *ledger)
{
    struct system_listing list =
        system_listing_open(store_ledger_dir_fd(ledger), STORE_PATH_CACHE);
    bool had_entries = false;
    enum assay_err err = ASSAY_OK;

    if (list.err == ASSAY_E_NOT_FOUND || list.err == ASSAY_E_UNSAFE) {
        return ASSAY_OK;
    }
    while (system_listing_next(&list)) {
        const enum assay_err removed = remove_entry(ledger, &list);

        had_entries = true;
        err = err == ASSAY_OK ? removed : err;
    }
    if (err == ASSAY_OK && had_entries) {
        err = system_files_sync(list.folder);
    }
    (void)system_listing_close(&list);
    return err == ASSAY_OK ? list.err : err;
}
