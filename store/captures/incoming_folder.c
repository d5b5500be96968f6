/* SPDX-License-Identifier: Apache-2.0 */
/* What lies in the folders of captured bytes: how much, and what for. */
#include "../lists.h"
#include "capture_stage.h"
#include "incoming.h"
#include "upload.h"

#include <dirent.h>
#include <fcntl.h>
#include <sodium.h>
#include <unistd.h>

/* Adds the sizes of a folder's files; takes the descriptor. */
static enum assay_err add_sizes(int fd, uint64_t *size)
{
    DIR *list = NULL;
    enum assay_err err = system_files_entries(fd, &list);
    const struct dirent *entry = NULL;

    if (list == NULL) {
        return err;
    }
    while ((entry = readdir(list)) != NULL) {
        struct stat info;

        if (fstatat(dirfd(list), entry->d_name, &info, AT_SYMLINK_NOFOLLOW) ==
                0 &&
            S_ISREG(info.st_mode) && info.st_size > 0) {
            *size += (uint64_t)info.st_size;
        }
    }
    (void)closedir(list);
    return ASSAY_OK;
}

static enum assay_err add_captures(struct store_ledger *ledger, uint64_t *size)
{
    const struct dirent *entry = NULL;
    DIR *list = NULL;
    int captures = -1;
    enum assay_err err = store_captures_folder(ledger, false, &captures);

    if (err == ASSAY_OK) {
        err = system_files_entries(captures, &list);
    }
    while (list != NULL && err == ASSAY_OK && (entry = readdir(list)) != NULL) {
        int subfolder = -1;

        if (entry->d_name[0] != '.' &&
            system_files_folder(dirfd(list), entry->d_name, false,
                                &subfolder) == ASSAY_OK) {
            err = add_sizes(subfolder, size);
        }
    }
    if (list != NULL) {
        (void)closedir(list);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_captures_usage(struct store_ledger *ledger,
                                    uint64_t *size_out)
{
    uint64_t size = 0;
    int incoming = -1;
    enum assay_err err = add_captures(ledger, &size);

    if (err == ASSAY_OK) {
        err = store_incoming_folder(ledger, false, &incoming);
        if (err == ASSAY_OK) {
            err = add_sizes(incoming, &size);
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    if (err == ASSAY_OK) {
        *size_out = size + store_uploads_held(ledger);
    }
    return err;
}

/* Whether a capture that is held is of the bytes that a file's name says. */
static bool is_named(struct store_view *view, const char *name)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_row row;
    uint64_t cursor = 0;
    size_t len = 0;

    return sodium_hex2bin(query.id.hash, sizeof(query.id.hash), name,
                          strlen(name), NULL, &len, NULL) == 0 &&
           len == sizeof(query.id.hash) &&
           store_list_next(view, &query, &cursor, &row) == ASSAY_OK;
}

uint64_t store_incoming_size(struct store_ledger *ledger,
                             const uint8_t sha256[ASSAY_HASH_SIZE])
{
    char name[STORE_INCOMING_NAME_SIZE];
    struct stat info;
    int folder = -1;

    (void)sodium_bin2hex(name, sizeof(name), sha256, ASSAY_HASH_SIZE);
    const bool is_there =
        store_incoming_folder(ledger, false, &folder) == ASSAY_OK &&
        fstatat(folder, name, &info, AT_SYMLINK_NOFOLLOW) == 0;

    system_files_close(folder);
    return is_there ? (uint64_t)info.st_size : 0;
}

enum assay_err store_incoming_prune(struct store_ledger *ledger)
{
    struct store_view *view = NULL;
    const struct dirent *entry = NULL;
    DIR *list = NULL;
    int folder = -1;
    enum assay_err err = store_incoming_folder(ledger, false, &folder);

    if (err == ASSAY_OK) {
        err = system_files_entries(folder, &list);
    }
    if (list == NULL) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    err = store_view_begin(ledger, STORE_NOW, &view);
    while (err == ASSAY_OK && (entry = readdir(list)) != NULL) {
        if (entry->d_name[0] != '.' && !is_named(view, entry->d_name)) {
            (void)unlinkat(dirfd(list), entry->d_name, 0);
        }
    }
    store_view_end(view);
    (void)closedir(list);
    return err;
}
