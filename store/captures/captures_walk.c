/* SPDX-License-Identifier: Apache-2.0 */
#include "captures.h"

#include "../contents.h"
#include "../handle.h"
#include "capture_stage.h"
#include "protocol/check.h"
#include "system/aside.h"
#include "system/listing.h"

#include <sodium.h>
#include <stdio.h>

/* "captures/", a folder's name, a file's name, as far as they go. */
#define WALK_PATH_MAX 1024

/* A walk over the files of captures/. */
struct walk {
    bool (*visit)(void *context, const char *path, enum assay_err state);
    void *context;
    char path[WALK_PATH_MAX]; /* Of what is visited. */
    bool has_stopped;
};

static void visit(struct walk *walk, const char *folder, const char *file,
                  enum assay_err state)
{
    int len =
        snprintf(walk->path, sizeof(walk->path), STORE_PATH_CAPTURES "/%s%s%s",
                 folder, folder[0] == '\0' ? "" : "/", file);

    ASSAY_CHECK(len > 0 && (size_t)len < sizeof(walk->path));
    if (!walk->visit(walk->context, walk->path, state)) {
        walk->has_stopped = true;
    }
}

/* Reads the hash that the names of a folder and a file make. */
static bool hash_of(const char *folder, const char *file,
                    uint8_t sha256_out[ASSAY_HASH_SIZE])
{
    uint8_t hash[ASSAY_HASH_SIZE];
    char hex[STORE_CAPTURE_HEX_LEN + 1];
    size_t len = 0;

    if (strlen(file) != STORE_CAPTURE_HEX_LEN - STORE_CAPTURE_FOLDER_LEN) {
        return false;
    }
    memcpy(hex, folder, STORE_CAPTURE_FOLDER_LEN);
    memcpy(hex + STORE_CAPTURE_FOLDER_LEN, file,
           STORE_CAPTURE_HEX_LEN - STORE_CAPTURE_FOLDER_LEN + 1);
    if (sodium_hex2bin(hash, sizeof(hash), hex, STORE_CAPTURE_HEX_LEN, NULL,
                       &len, NULL) != 0 ||
        len != sizeof(hash)) {
        return false;
    }
    /* Upper case would be a second name for the same bytes. */
    struct store_capture_name name = store_capture_name(hash);
    if (memcmp(name.folder, folder, STORE_CAPTURE_FOLDER_LEN) != 0 ||
        strcmp(name.file, file) != 0) {
        return false;
    }
    memcpy(sha256_out, hash, sizeof(hash));
    return true;
}

bool store_capture_hash_of(const char *path,
                           uint8_t sha256_out[ASSAY_HASH_SIZE])
{
    const char *folder = path + sizeof(STORE_PATH_CAPTURES);

    return strncmp(path, STORE_PATH_CAPTURES "/",
                   sizeof(STORE_PATH_CAPTURES)) == 0 &&
           strcspn(folder, "/") == STORE_CAPTURE_FOLDER_LEN &&
           folder[STORE_CAPTURE_FOLDER_LEN] == '/' &&
           hash_of(folder, folder + STORE_CAPTURE_FOLDER_LEN + 1, sha256_out);
}

int store_captures_compare(const void *a, const void *b)
{
    return memcmp(a, b, ASSAY_HASH_SIZE);
}

static enum assay_err walk_subfolder(struct walk *walk, int captures,
                                     const char *folder)
{
    struct system_listing list = system_listing_open(captures, folder);
    uint8_t sha256[ASSAY_HASH_SIZE];

    if (list.err == ASSAY_E_NOMEM || list.err == ASSAY_E_NOT_FOUND) {
        return assay_allow_not_found(list.err);
    }
    if (list.err != ASSAY_OK || strlen(folder) != STORE_CAPTURE_FOLDER_LEN) {
        visit(walk, "", folder, ASSAY_E_CORRUPT);
        (void)system_listing_close(&list);
        return ASSAY_OK;
    }
    while (!walk->has_stopped && system_listing_next(&list)) {
        const enum assay_err state =
            hash_of(folder, list.name, sha256)
                ? store_capture_verify(list.folder, list.name, sha256)
                : ASSAY_E_CORRUPT;

        /* It was erased, or moved to a bucket, after it was listed. */
        if (state != ASSAY_E_NOT_FOUND) {
            visit(walk, folder, list.name, state);
        }
    }
    return system_listing_close(&list);
}

enum assay_err store_captures_verify(struct store_ledger *ledger,
                                     bool (*visit_file)(void *context,
                                                        const char *path,
                                                        enum assay_err state),
                                     void *context)
{
    struct walk walk = {.visit = visit_file, .context = context};
    struct system_listing list =
        system_listing_open(store_ledger_dir_fd(ledger), STORE_PATH_CAPTURES);

    while (!walk.has_stopped && system_listing_next(&list)) {
        /* What is on its way is not a capture, and what a crash left of one is
         * removed when the next is stored. */
        if (!system_aside_is_named(list.name) &&
            strcmp(list.name, SYSTEM_FILES_VOLUME) != 0) {
            list.err = walk_subfolder(&walk, list.folder, list.name);
        }
    }
    return assay_allow_not_found(system_listing_close(&list));
}
