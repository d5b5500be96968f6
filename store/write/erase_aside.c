/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A team's own ledgers are its desk nodes, and any ledger with a key that has
 * signed for it. For another node's order, the seven days begin when the order
 * arrives. The node sweeps when the time is up; without a node, assay check or
 * the next command that writes does.
 */
#include "erase_aside.h"

#include "../captures/capture_stage.h"
#include "../captures/file.h"
#include "../captures/remote_marks.h"
#include "../contents.h"
#include "../erased.h"
#include "../keys/node_key.h"
#include "../rows.h"
#include "batch_internal.h"
#include "protocol/key.h"
#include "protocol/rules/holding.h"
#include "system/array.h"
#include "system/aside.h"
#include "system/listing.h"
#include "system/tree.h"

#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define BODY ".body"
#define PAGE ".page"
#define HASH ".hash" /* Of a page that stays in the bucket. */
#define FROM ".from" /* The time of arrival, and the sending node. */
#define FROM_SIZE (sizeof(uint64_t) + ASSAY_KEY_SIZE)
#define HEX_LEN ((size_t)2 * ASSAY_ID_SIZE)

/* A file's path in the ledger's folder. */
struct path {
    char text[sizeof(STORE_PATH_ASIDE) + HEX_LEN + sizeof(BODY)];
};

static struct path path_of(const struct assay_id *id, const char *ending)
{
    char hex[HEX_LEN + 1];
    struct path path;

    (void)sodium_bin2hex(hex, sizeof(hex), id->hash, ASSAY_ID_SIZE);
    (void)snprintf(path.text, sizeof(path.text), STORE_PATH_ASIDE "/%s%s", hex,
                   ending);
    return path;
}

/* Whether a key in the ledger has signed for the team. Anybody can make a key a
 * member, so a grant is not enough. */
static bool is_member(struct store_view *view, const struct assay_id *team)
{
    struct store_key_info *keys = NULL;
    size_t count = 0;
    bool has_signed = false;

    if (store_keyring_list(view->ledger, &keys, &count) != ASSAY_OK) {
        return false;
    }
    for (size_t i = 0; i < count && !has_signed; i++) {
        const struct store_log_query query = {team, &keys[i].key};
        struct store_log log;
        uint64_t after = 0;

        while (!has_signed &&
               store_log_next_of(view, &query, &after, &log) == ASSAY_OK) {
            has_signed = log.record_count > 0;
        }
    }
    free(keys);
    return has_signed;
}

/* Whether the team has named this ledger's node as its own. */
static bool is_desk_node(struct store_view *view, const struct assay_id *team)
{
    struct assay_validity *validity = NULL;
    struct store_key_info node;
    bool is_named = false;

    return store_node_key_find(view->ledger, &node) == ASSAY_OK &&
           store_view_validity(view, &validity) == ASSAY_OK &&
           assay_desk_has_node(store_view_logs(view), validity, team, &node.key,
                               &is_named) == ASSAY_OK &&
           is_named;
}

/* Writes the file of from, or the bytes if that is -1. */
static enum assay_err write_file(struct store_ledger *ledger, struct path path,
                                 struct assay_bytes bytes, int from)
{
    struct system_aside file = {.fd = -1};
    int folder = -1;
    enum assay_err err =
        system_files_folder(ledger->dir_fd, STORE_PATH_ASIDE, true, &folder);

    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &file);
    }
    if (err == ASSAY_OK) {
        err = from < 0 ? system_files_write(file.fd, bytes)
                       : system_files_copy(from, file.fd);
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&file, folder,
                                 path.text + sizeof(STORE_PATH_ASIDE),
                                 SYSTEM_ASIDE_REPLACE);
    }
    system_aside_drop(&file);
    system_files_close(folder);
    return err;
}

/* Copying a video would make all writers wait, and might fill the disk. */
static bool link_page(struct store_ledger *ledger, struct path path,
                      const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const struct store_capture_name name = store_capture_name(sha256);
    int subfolder = -1;
    int folder = -1;

    (void)unlinkat(ledger->dir_fd, path.text, 0);
    const bool is_linked =
        store_capture_folder(ledger, &name, false, &subfolder) == ASSAY_OK &&
        linkat(subfolder, name.file, ledger->dir_fd, path.text, 0) == 0 &&
        system_files_folder(ledger->dir_fd, STORE_PATH_ASIDE, false, &folder) ==
            ASSAY_OK &&
        system_files_sync(folder) == ASSAY_OK;

    system_files_close(subfolder);
    system_files_close(folder);
    return is_linked;
}

static enum assay_err keep_page(struct store_ledger *ledger,
                                const struct assay_record *record)
{
    const struct path path = path_of(&record->id, PAGE);
    uint8_t sha256[ASSAY_HASH_SIZE];
    uint64_t size = 0;
    int fd = -1;

    if (!store_erase_bytes_of(record, sha256)) {
        return ASSAY_OK;
    }
    if (store_marks_have(ledger, sha256)) {
        return write_file(ledger, path_of(&record->id, HASH),
                          (struct assay_bytes){sha256, sizeof(sha256)}, -1);
    }
    enum assay_err err = store_captures_open(ledger, sha256, &fd, &size);
    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOMEM ? err : ASSAY_OK; /* There is no copy. */
    }
    if (size <= ASSAY_CAPTURE_MAX || !link_page(ledger, path, sha256)) {
        err = write_file(ledger, path, ASSAY_BYTES_NONE, fd);
    }
    system_files_close(fd);
    return err;
}

enum assay_err store_erase_aside_keep(struct store_batch *batch,
                                      const struct store_row *row)
{
    const struct assay_record *record = &row->record;
    struct store_ledger *ledger = batch->view.ledger;
    struct store_log log;
    enum assay_err err =
        store_log_find(&batch->view, assay_record_log(record), &log);

    if (err != ASSAY_OK || record->body.data == NULL || batch->is_trial ||
        (!is_member(&batch->view, &log.team) &&
         !is_desk_node(&batch->view, &log.team))) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    err = write_file(ledger, path_of(&record->id, BODY), record->body, -1);
    return err == ASSAY_OK ? keep_page(ledger, record) : err;
}

static enum assay_err open_file(struct store_ledger *ledger, struct path path,
                                int *fd_out)
{
    struct stat status;

    return system_files_open(ledger->dir_fd, path.text, fd_out, &status);
}

enum assay_err store_erase_aside_keep_from(struct store_batch *batch,
                                           const struct store_row *row,
                                           const struct assay_key *node)
{
    struct store_ledger *ledger = batch->view.ledger;
    struct store_erased entry;
    uint8_t from[FROM_SIZE] = {0};
    enum assay_err err =
        store_erased_get(&batch->view, &row->record.id, &entry);

    /* A second order doesn't lengthen the time. */
    if (err != ASSAY_OK || entry.order == STORE_ORDER_ERASE) {
        return err;
    }
    err = store_erase_aside_keep(batch, row);
    if (err != ASSAY_OK || !store_erase_aside_has(ledger, &entry.id)) {
        return err;
    }
    store_put_u64(from, batch->now_s);
    memcpy(from + sizeof(uint64_t), node, ASSAY_KEY_SIZE);
    return write_file(ledger, path_of(&entry.id, FROM),
                      (struct assay_bytes){from, sizeof(from)}, -1);
}

enum assay_err store_erase_aside_sender(struct store_ledger *ledger,
                                        const struct assay_id *id,
                                        struct store_aside_sender *sender_out)
{
    uint8_t from[FROM_SIZE] = {0};
    size_t len = 0;
    int fd = -1;
    enum assay_err err = open_file(ledger, path_of(id, FROM), &fd);

    if (err == ASSAY_OK) {
        err = system_files_read(fd, from, sizeof(from), &len);
    }
    system_files_close(fd);
    if (err == ASSAY_OK) {
        sender_out->at_s = store_get_u64(from);
        memcpy(&sender_out->node, from + sizeof(uint64_t), ASSAY_KEY_SIZE);
    }
    return err;
}

enum assay_err store_erase_aside_confirm(struct store_batch *batch,
                                         const struct assay_id *id)
{
    const struct path path = path_of(id, FROM);

    if (batch->is_trial) {
        return ASSAY_OK;
    }
    if (unlinkat(batch->view.ledger->dir_fd, path.text, 0) != 0) {
        return errno == ENOENT ? ASSAY_OK : system_files_err(errno);
    }
    return store_erased_touch(&batch->view);
}

/* The file is hashed before it is first read, like any that has changed. */
static bool link_back(struct store_ledger *ledger, struct path path,
                      const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const struct store_capture_name name = store_capture_name(sha256);
    int subfolder = -1;
    const bool is_linked =
        store_capture_folder(ledger, &name, true, &subfolder) == ASSAY_OK &&
        (linkat(ledger->dir_fd, path.text, subfolder, name.file, 0) == 0 ||
         errno == EEXIST) &&
        system_files_sync(subfolder) == ASSAY_OK;

    system_files_close(subfolder);
    return is_linked;
}

static enum assay_err return_page(struct store_ledger *ledger,
                                  const struct assay_record *record)
{
    const struct path path = path_of(&record->id, PAGE);
    uint8_t sha256[ASSAY_HASH_SIZE];
    struct store_capture_info info;
    struct stat status;
    int fd = -1;
    enum assay_err err =
        system_files_open(ledger->dir_fd, path.text, &fd, &status);

    if (err == ASSAY_OK && ((uint64_t)status.st_size <= ASSAY_CAPTURE_MAX ||
                            !store_erase_bytes_of(record, sha256) ||
                            !link_back(ledger, path, sha256))) {
        err = store_captures_put(ledger, fd, STORE_CAPTURE_SIZE_MAX, &info);
    } else if (err == ASSAY_E_NOT_FOUND &&
               store_erase_bytes_of(record, sha256)) {
        err = store_marks_revive(ledger, sha256);
    }
    system_files_close(fd);
    return err;
}

/* ASSAY_E_NOT_FOUND also where the file is not the record's body. */
static enum assay_err read_body(struct store_ledger *ledger,
                                const struct assay_record *record,
                                uint8_t out[ASSAY_RECORD_MAX], size_t *len_out)
{
    uint8_t hash[ASSAY_HASH_SIZE];
    int fd = -1;
    enum assay_err err = open_file(ledger, path_of(&record->id, BODY), &fd);

    if (err == ASSAY_OK) {
        err = system_files_read(fd, out, ASSAY_RECORD_MAX, len_out);
    }
    system_files_close(fd);
    if (err != ASSAY_OK) {
        return err;
    }
    assay_hash((struct assay_bytes){out, *len_out}, hash);
    return memcmp(hash, record->payload.body_hash, sizeof(hash)) == 0
               ? ASSAY_OK
               : ASSAY_E_NOT_FOUND;
}

enum assay_err store_erase_aside_return(struct store_batch *batch,
                                        const struct assay_id *id)
{
    uint8_t body[ASSAY_RECORD_MAX];
    struct store_row row;
    size_t len = 0;
    bool is_new = false;
    enum assay_err err = store_view_by_id(&batch->view, id, &row);

    if (err == ASSAY_OK) {
        err = read_body(batch->view.ledger, &row.record, body, &len);
    }
    if (err == ASSAY_OK) {
        err = store_batch_fill(batch, row.lsn, (struct assay_bytes){body, len},
                               &is_new);
    }
    if (err == ASSAY_OK && !batch->is_trial) {
        /* The row may have moved. */
        err = store_view_by_id(&batch->view, id, &row);
        err = err == ASSAY_OK ? return_page(batch->view.ledger, &row.record)
                              : err;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

bool store_erase_aside_has(struct store_ledger *ledger,
                           const struct assay_id *id)
{
    const struct path path = path_of(id, BODY);

    return faccessat(ledger->dir_fd, path.text, F_OK, 0) == 0;
}

static enum assay_err note_hash(void *hashes,
                                const struct system_tree_entry *entry)
{
    uint8_t hash[ASSAY_HASH_SIZE] = {0};
    struct stat status;
    size_t len = 0;
    int fd = -1;
    enum assay_err err =
        strstr(entry->name, HASH) == NULL
            ? ASSAY_E_NOT_FOUND
            : system_files_open(entry->folder, entry->name, &fd, &status);

    if (err == ASSAY_OK) {
        err = system_files_read(fd, hash, sizeof(hash), &len);
        SYSTEM_ARRAY_ADD(hashes, hash);
    }
    system_files_close(fd);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_erase_aside_objects(struct store_ledger *ledger,
                                         struct assay_buffer *hashes)
{
    const enum assay_err err =
        system_tree_walk(ledger->dir_fd, STORE_PATH_ASIDE, note_hash, hashes);

    (void)system_array_unique(hashes, ASSAY_HASH_SIZE, store_captures_compare);
    return err == ASSAY_OK ? assay_buffer_err(hashes) : err;
}

/* A file stays only while a retraction or another node erases its record, and
 * not too long. */
static bool must_go(struct store_view *view, const char *name, uint64_t now_s)
{
    struct store_aside_sender sender;
    struct store_erasure erasure;
    struct assay_id id;
    uint64_t lsn = 0;
    enum assay_err err;

    if (strlen(name) < HEX_LEN ||
        sodium_hex2bin(id.hash, sizeof(id.hash), name, HEX_LEN, NULL, NULL,
                       NULL) != 0) {
        return system_aside_is_named(name);
    }
    err = store_lsn_of(view, &id, &lsn);
    if (err == ASSAY_OK) {
        err = store_view_erasure(view, lsn, &erasure);
    }
    if (err == ASSAY_OK && !erasure.has_by) {
        err = store_erase_aside_sender(view->ledger, &id, &sender);
    }
    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOT_FOUND;
    }
    const uint64_t since_s = erasure.has_by ? erasure.at_s : sender.at_s;

    return now_s >= since_s + STORE_ERASE_ASIDE_S;
}

bool store_erase_aside_is_due(struct store_view *view, uint64_t now_s)
{
    struct system_listing list =
        system_listing_open(view->ledger->dir_fd, STORE_PATH_ASIDE);
    bool is_due = false;

    while (!is_due && system_listing_next(&list)) {
        is_due = must_go(view, list.name, now_s);
    }
    (void)system_listing_close(&list);
    return is_due;
}

enum assay_err store_erase_aside_sweep(struct store_batch *batch)
{
    struct system_listing list =
        system_listing_open(batch->view.ledger->dir_fd, STORE_PATH_ASIDE);
    enum assay_err err = list.err;

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    while (system_listing_next(&list)) {
        if (!must_go(&batch->view, list.name, batch->now_s)) {
            continue;
        }
        if (strstr(list.name, HASH) != NULL) {
            batch->view.ledger->has_doomed = true;
        }
        if (unlinkat(list.folder, list.name, 0) != 0) {
            err = system_files_err(errno);
        }
    }
    if (err == ASSAY_OK) {
        err = system_files_sync(list.folder);
    }
    (void)system_listing_close(&list);
    return err == ASSAY_OK ? list.err : err;
}
