/* SPDX-License-Identifier: Apache-2.0 */
/* Checks a desk's file, and takes it into a ledger. */
#include "desk_file.h"

#include "../captures/capture_stage.h"
#include "../desk/decisions.h"
#include "../lists.h"
#include "../teams/restored.h"
#include "../write/batch_end.h"
#include "desk_items.h"
#include "proofs.h"
#include "protocol/rules/holding.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

/* Has room for any item but a page. */
#define CHUNK_SIZE ((size_t)64 * 1024)

_Static_assert(CHUNK_SIZE >= ASSAY_ITEM_MAX &&
                   CHUNK_SIZE >= STORE_DECISIONS_PIECE_MAX,
               "an item must fit");

/* The work of a step, in bytes that are hashed. An item counts for more than
 * its bytes: a signature is checked, or a file is synced. */
#define STEP_WORK ((uint64_t)128 << 20)
#define CHECKED_WORK ((uint64_t)2 << 10)
#define RECORD_WORK ((uint64_t)64 << 10)
#define SYNCED_WORK ((uint64_t)1 << 20)

struct item {
    enum store_desk_item type;
    uint8_t head[STORE_DESK_ITEM_HEAD_MAX];
    size_t head_len;
    uint64_t left;            /* Of its bytes, still to be read. */
    struct assay_bytes bytes; /* Those read last. */
    uint8_t chunk[CHUNK_SIZE];
};

struct taking {
    struct store_desk_restore *restore;
    struct store_ledger *ledger;
    struct store_batch *batch;
    uint64_t now_s;
};

static enum assay_err read_at(int fd, uint64_t offset, uint8_t *out, size_t cap,
                              size_t *len_out)
{
    return lseek(fd, (off_t)offset, SEEK_SET) < 0
               ? system_files_err(errno)
               : system_files_read(fd, out, cap, len_out);
}

static enum assay_err read_chunk(struct store_desk_restore *restore,
                                 struct item *item)
{
    const size_t len =
        item->left < CHUNK_SIZE ? (size_t)item->left : CHUNK_SIZE;
    size_t got = 0;
    const enum assay_err err =
        read_at(restore->fd, restore->offset, item->chunk, len, &got);

    item->bytes = (struct assay_bytes){item->chunk, got};
    item->left -= len;
    restore->offset += len;
    return err == ASSAY_OK && got < len ? ASSAY_E_CORRUPT : err;
}

/* Reads the head of the next item, and the first of its bytes. */
static enum assay_err read_item(struct store_desk_restore *restore,
                                struct item *item)
{
    static const uint64_t len_max[] = {
        [STORE_DESK_END] = ASSAY_HASH_SIZE,
        [STORE_DESK_RECORD] = ASSAY_ITEM_MAX,
        [STORE_DESK_DECISIONS] = STORE_DECISIONS_PIECE_MAX,
        [STORE_DESK_PAGE] = STORE_CAPTURE_SIZE_MAX};
    uint8_t head[STORE_DESK_ITEM_HEAD_MAX] = {0};
    struct assay_cbor_reader reader;
    size_t len = 0;
    const enum assay_err err =
        read_at(restore->fd, restore->offset, head, sizeof(head), &len);

    if (err != ASSAY_OK) {
        return err;
    }
    memcpy(item->head, head, sizeof(head));
    head[2] ^= STORE_DESK_BYTES_TYPE;
    assay_cbor_reader_init(&reader, (struct assay_bytes){head, len});

    const size_t count = assay_cbor_read_array(&reader, 2);
    const uint64_t type = assay_cbor_read_uint(&reader);
    item->left = assay_cbor_read_uint(&reader);
    if (reader.err != ASSAY_OK || count != 2 || type > STORE_DESK_PAGE ||
        item->left > len_max[type]) {
        return ASSAY_E_CORRUPT;
    }
    item->type = (enum store_desk_item)type;
    item->head_len = reader.pos;
    restore->offset += reader.pos;
    return read_chunk(restore, item);
}

static bool parse_record(const struct item *item,
                         struct assay_record *record_out)
{
    struct assay_bytes envelope;
    struct assay_bytes body;

    return assay_record_split(item->bytes, &envelope, &body, NULL) ==
               ASSAY_OK &&
           assay_record_parse(envelope, body, record_out, NULL) == ASSAY_OK;
}

/* --- Checking */

static enum assay_err check_record(struct store_desk_restore *restore,
                                   const struct item *item)
{
    struct assay_record record;

    if (!parse_record(item, &record)) {
        return ASSAY_E_CORRUPT;
    }
    if (record.payload.kind == ASSAY_KIND_FOUND &&
        assay_id_equal(&record.id, &restore->desk) &&
        assay_record_check(&record) == ASSAY_OK) {
        restore->has_root = true;
        restore->root = record.key;
    }
    restore->is_from_inside |=
        record.payload.kind == ASSAY_KIND_MEMBER && restore->has_root &&
        record.body.data != NULL && assay_holding_is_marked(&record) &&
        assay_id_equal(&record.payload.auth, &restore->desk) &&
        assay_key_equal(&record.key, &restore->root) &&
        assay_record_check(&record) == ASSAY_OK;
    return ASSAY_OK;
}

static enum assay_err check_end(struct store_desk_restore *restore,
                                const struct item *item)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hasher_end(&restore->hasher, hash);
    if (!assay_bytes_equal(item->bytes,
                           (struct assay_bytes){hash, sizeof(hash)}) ||
        restore->offset != restore->size || !restore->has_root) {
        return ASSAY_E_CORRUPT;
    }
    restore->phase = STORE_DESK_CHECKED;
    restore->offset = STORE_DESK_FILE_HEAD_SIZE;
    return ASSAY_OK;
}

static enum assay_err check_item(struct store_desk_restore *restore,
                                 struct item *item)
{
    enum assay_err err = ASSAY_OK;

    if (item->type == STORE_DESK_END) {
        return check_end(restore, item);
    }
    if (item->type == STORE_DESK_PAGE) {
        restore->pages_size += item->bytes.len + item->left;
    }
    assay_hasher_add(&restore->hasher,
                     (struct assay_bytes){item->head, item->head_len});
    assay_hasher_add(&restore->hasher, item->bytes);
    while (err == ASSAY_OK && item->left > 0) {
        err = read_chunk(restore, item);
        assay_hasher_add(&restore->hasher, item->bytes);
    }
    if (item->type == STORE_DESK_DECISIONS) {
        if (restore->decisions_offset == 0) {
            restore->decisions_offset =
                restore->offset - item->bytes.len - item->head_len;
        }
        return store_decisions_check(item->bytes) == ASSAY_OK ? ASSAY_OK
                                                              : ASSAY_E_CORRUPT;
    }
    return item->type == STORE_DESK_RECORD ? check_record(restore, item) : err;
}

/* --- Taking */

static enum assay_err end_batch(struct taking *taking, enum assay_err err)
{
    struct store_batch *batch = taking->batch;

    taking->batch = NULL;
    if (batch == NULL) {
        return err;
    }
    if (err == ASSAY_OK) {
        err = store_decisions_settle_in(batch);
    }
    return store_batch_end(batch, err);
}

static enum assay_err take_record(struct taking *taking,
                                  const struct item *item)
{
    struct assay_record record;
    bool has_new_body = false;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    if (!parse_record(item, &record) ||
        assay_record_check(&record) != ASSAY_OK) {
        taking->restore->refused++;
        return ASSAY_OK;
    }
    if (taking->batch == NULL) {
        err = store_batch_begin(taking->ledger, taking->now_s, &taking->batch);
    }
    if (err == ASSAY_OK) {
        err = store_batch_put(taking->batch, &record, &lsn, &has_new_body);
    }
    if (err == ASSAY_E_EARLY || err == ASSAY_E_AUTH || err == ASSAY_E_PREV ||
        err == ASSAY_E_SEQ || err == ASSAY_E_FROZEN) {
        taking->restore->refused++;
        return ASSAY_OK;
    }
    if (err != ASSAY_OK && err != ASSAY_E_EXISTS) {
        return err;
    }
    /* An hour that this ledger had set already stays set. */
    const bool is_new = err == ASSAY_OK || has_new_body;

    if (record.payload.kind == ASSAY_KIND_MOVE ||
        (record.payload.kind == ASSAY_KIND_SCHEDULE && is_new)) {
        return store_restored_suspend(taking->batch, &record.id);
    }
    return ASSAY_OK;
}

/* ASSAY_E_NOT_FOUND unless a capture names the bytes. */
static enum assay_err find_capture(struct store_ledger *ledger,
                                   const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_view *view = NULL;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    if (err == ASSAY_OK) {
        err = store_list_next(view, &query, &cursor, &row);
    }
    store_view_end(view);
    return err;
}

/* The proof of an awaited change comes in the place of a page. */
static enum assay_err take_if_proof(struct taking *taking,
                                    const struct item *item)
{
    struct assay_proof *proof = NULL;
    size_t count = 0;
    enum assay_err err = item->left == 0
                             ? assay_proof_open_any(item->bytes, &proof)
                             : ASSAY_E_LIMIT;

    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOMEM ? err : ASSAY_OK;
    }
    err = store_proofs_take(taking->ledger, proof, taking->now_s, &count);
    assay_proof_free(proof);
    return err;
}

static enum assay_err take_page(struct taking *taking, struct item *item)
{
    struct store_capture_stage stage = STORE_CAPTURE_STAGE_NONE;
    struct store_capture_info info;
    enum assay_err err = take_if_proof(taking, item);

    if (err == ASSAY_OK) {
        err = store_capture_stage_begin(taking->ledger, &stage);
    }
    if (err == ASSAY_OK) {
        err = store_capture_stage_add(&stage, item->bytes);
    }
    while (err == ASSAY_OK && item->left > 0) {
        err = read_chunk(taking->restore, item);
        err = err == ASSAY_OK ? store_capture_stage_add(&stage, item->bytes)
                              : err;
    }
    if (err == ASSAY_OK) {
        store_capture_stage_finish(&stage, &info);
        err = find_capture(taking->ledger, info.sha256);
    }
    if (err == ASSAY_OK) {
        err = store_capture_stage_keep(&stage, &info);
    }
    store_capture_stage_drop(&stage);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err take_item(struct taking *taking, struct item *item)
{
    if (item->type == STORE_DESK_RECORD) {
        return take_record(taking, item);
    }
    const enum assay_err err = end_batch(taking, ASSAY_OK);

    if (err != ASSAY_OK) {
        return err;
    }
    if (item->type == STORE_DESK_END) {
        taking->restore->phase = STORE_DESK_RESTORED;
        return ASSAY_OK;
    }
    return item->type == STORE_DESK_PAGE
               ? take_page(taking, item)
               : store_decisions_merge(taking->ledger, &taking->restore->desk,
                                       item->bytes, taking->now_s);
}

/* The decisions follow the records in the file, but are merged before them, so
 * that a restore that breaks off shows nothing hidden. If too many would wait
 * for their records, the rest are merged in their place. */
static enum assay_err take_decisions_first(struct taking *taking,
                                           struct item *item)
{
    struct store_desk_restore ahead = *taking->restore;
    enum assay_err err = ASSAY_OK;

    ahead.offset = ahead.decisions_offset;
    while (err == ASSAY_OK && ahead.offset != 0 &&
           (err = read_item(&ahead, item)) == ASSAY_OK &&
           item->type == STORE_DESK_DECISIONS) {
        err = take_item(taking, item);
    }
    return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
}

enum assay_err store_desk_file_head(struct assay_bytes first,
                                    struct assay_id *desk_out)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, first);
    if (assay_cbor_read_array(&reader, 3) != 3 ||
        !assay_bytes_equal(
            assay_cbor_read_text(&reader, sizeof(STORE_DESK_FILE_FORMAT)),
            assay_bytes_of(STORE_DESK_FILE_FORMAT))) {
        return ASSAY_E_MALFORMED;
    }
    const uint64_t version = assay_cbor_read_uint(&reader);

    if (version > STORE_DESK_FILE_VERSION) {
        return ASSAY_E_VERSION;
    }
    assay_cbor_read_fixed(&reader, desk_out->hash, ASSAY_ID_SIZE);
    return reader.err == ASSAY_OK && version == STORE_DESK_FILE_VERSION
               ? ASSAY_OK
               : ASSAY_E_MALFORMED;
}

bool store_desk_file_is_at(const char *path)
{
    struct store_desk_restore restore;
    struct stat status;

    /* Opening a pipe would disturb whoever writes to it. */
    const int fd = stat(path, &status) == 0 && S_ISREG(status.st_mode)
                       ? open(path, O_RDONLY | O_CLOEXEC)
                       : -1;
    const bool is_one =
        fd >= 0 && store_desk_restore_begin(fd, &restore) == ASSAY_OK;

    system_files_close(fd);
    return is_one;
}

enum assay_err store_desk_restore_begin(int fd,
                                        struct store_desk_restore *restore_out)
{
    struct store_desk_restore restore = {.fd = fd,
                                         .offset = STORE_DESK_FILE_HEAD_SIZE};
    uint8_t head[STORE_DESK_FILE_HEAD_SIZE];
    struct assay_bytes first = {head, 0};
    struct stat status;
    enum assay_err err = fstat(fd, &status) == 0 && S_ISREG(status.st_mode)
                             ? read_at(fd, 0, head, sizeof(head), &first.len)
                             : ASSAY_E_MALFORMED;

    if (err == ASSAY_OK) {
        err = store_desk_file_head(first, &restore.desk);
    }
    if (err == ASSAY_OK) {
        restore.size = (uint64_t)status.st_size;
        assay_hasher_init(&restore.hasher);
        assay_hasher_add(&restore.hasher, first);
        *restore_out = restore;
    }
    return err;
}

enum assay_err store_desk_restore_step(struct store_desk_restore *restore,
                                       struct store_ledger *ledger,
                                       uint64_t now_s)
{
    struct taking taking = {restore, ledger, NULL, now_s};
    struct item item;
    enum assay_err err = ASSAY_OK;
    uint64_t work = 0;

    if (restore->phase == STORE_DESK_CHECKED) {
        restore->phase = STORE_DESK_TAKING;
        err = take_decisions_first(&taking, &item);
    }
    while (err == ASSAY_OK && work < STEP_WORK &&
           (restore->phase == STORE_DESK_CHECKING ||
            restore->phase == STORE_DESK_TAKING)) {
        err = read_item(restore, &item);
        if (err != ASSAY_OK) {
            break;
        }
        work += item.bytes.len + item.left;
        if (restore->phase == STORE_DESK_CHECKING) {
            work += CHECKED_WORK;
            err = check_item(restore, &item);
        } else {
            work += item.type == STORE_DESK_RECORD ? RECORD_WORK : SYNCED_WORK;
            err = take_item(&taking, &item);
        }
    }
    return end_batch(&taking, err);
}
