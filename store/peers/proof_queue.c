/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_queue.h"

#include "../local.h"
#include "../numbers.h"
#include "../teams/awaited.h"
#include "../transfer/prove.h"
#include "corrections.h"
#include "protocol/key.h"
#include "protocol/messages/desk.h"
#include "system/array.h"

/* The key of a kept proof: the record, and whether it is about a takedown. */
struct due {
    struct assay_id id;
    uint8_t sort;
};

/* In place of that: the proof is made from the ledger's records. */
#define SORT_MADE 2

/* An undone takedown is passed on, too. Once the log is here, peers get that.
 */
static enum assay_err is_passed_on(struct store_view *view,
                                   const struct due *due)
{
    struct store_awaited entry = {.on = due->id, .is_takedown = due->sort != 0};
    const enum assay_err err = store_awaited_get(view, &entry);

    entry.level = ASSAY_PROVED_REPLACED;
    return err == ASSAY_OK ? store_awaited_check(view, &entry) : err;
}

static enum assay_err add_kept(struct store_proof_queue *queue,
                               struct store_view *view,
                               const struct assay_buffer *holds)
{
    uint8_t from[sizeof(struct due) + 1] = {0};
    struct assay_bytes key = ASSAY_BYTES_NONE;
    struct assay_bytes value;
    struct due due;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_local_next(view, STORE_LOCAL_PROOFS,
                                   (struct assay_bytes){from, key.len + 1},
                                   &key, &value)) == ASSAY_OK) {
        if (key.len != sizeof(due)) {
            return ASSAY_E_CORRUPT;
        }
        memcpy(from, key.data, key.len);
        memcpy(&due, key.data, key.len);
        if (store_corrections_peer_holds(view, holds, &due.id) &&
            (err = is_passed_on(view, &due)) == ASSAY_OK) {
            SYSTEM_ARRAY_ADD(&queue->due, due);
        }
        err = assay_allow_not_found(err);
    }
    return assay_allow_not_found(err);
}

/* Notes a proof as sent. False if it was. */
static bool is_new(struct store_proof_queue *queue, struct assay_bytes file)
{
    const uint64_t *sent = system_array_items(&queue->sent);
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(file, hash);
    const uint64_t mark = store_get_u64(hash);

    for (size_t i = 0; i < queue->sent.len / sizeof(*sent); i++) {
        if (sent[i] == mark) {
            return false;
        }
    }
    SYSTEM_ARRAY_ADD(&queue->sent, mark);
    return true;
}

enum assay_err store_proof_queue_fill(struct store_proof_queue *queue,
                                      struct store_view *view,
                                      const struct assay_buffer *holds,
                                      bool *lacks_any)
{
    struct assay_buffer corrected = {0};
    enum assay_err err = add_kept(queue, view, holds);

    if (err == ASSAY_OK && *lacks_any) {
        err = store_corrections_list_corrected(view, holds, &corrected);
        *lacks_any = err != ASSAY_OK || corrected.len > 0;
    }
    const struct assay_id *ids = system_array_items(&corrected);

    for (size_t i = 0; i < corrected.len / sizeof(*ids); i++) {
        const struct due due = {ids[i], SORT_MADE};

        SYSTEM_ARRAY_ADD(&queue->due, due);
    }
    assay_buffer_clear(&corrected);
    return err == ASSAY_OK ? assay_buffer_err(&queue->due) : err;
}

enum assay_err store_proof_queue_take(struct store_proof_queue *queue,
                                      struct store_view *view,
                                      struct assay_buffer *file)
{
    struct store_proof made = {0};
    struct assay_bytes bytes = ASSAY_BYTES_NONE;
    struct due due;
    enum assay_err err;

    queue->due.len -= sizeof(due);
    memcpy(&due, queue->due.data + queue->due.len, sizeof(due));
    if (due.sort == SORT_MADE) {
        err = store_prove_change(view, &due.id, &made);
        bytes = (struct assay_bytes){made.bytes, made.len};
    } else {
        err = store_local_get(
            view, STORE_LOCAL_PROOFS,
            (struct assay_bytes){(const uint8_t *)&due, sizeof(due)}, &bytes);
    }
    if (err == ASSAY_OK && bytes.len <= ASSAY_DESK_DATA_MAX &&
        is_new(queue, bytes)) {
        assay_buffer_add(file, bytes);
        err = assay_buffer_err(file);
    }
    store_proof_clear(&made);
    return err == ASSAY_E_LIMIT ? ASSAY_OK : assay_allow_not_found(err);
}

enum assay_err store_proof_find_kept(struct store_view *view,
                                     const struct assay_id *id,
                                     struct assay_bytes *file_out)
{
    struct store_awaited takedown = {.on = *id, .is_takedown = true};
    const bool is_down = store_awaited_find(view, &takedown) == ASSAY_OK;
    const struct due order[] = {{*id, is_down}, {*id, !is_down}};
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < 2; i++) {
        err = is_passed_on(view, &order[i]);
        if (err == ASSAY_OK) {
            err =
                store_local_get(view, STORE_LOCAL_PROOFS,
                                (struct assay_bytes){(const uint8_t *)&order[i],
                                                     sizeof(order[i])},
                                file_out);
        }
    }
    return err;
}

void store_proof_queue_clear(struct store_proof_queue *queue)
{
    assay_buffer_clear(&queue->due);
    assay_buffer_clear(&queue->sent);
}
