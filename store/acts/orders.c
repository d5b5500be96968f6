/* SPDX-License-Identifier: Apache-2.0 */
#include "orders.h"

#include "../chain/claim_copy.h"
#include "../handle.h"
#include "../log.h"
#include "../public/cover.h"
#include "../public/removal.h"
#include "../write/batch_internal.h"
#include "protocol/rules/publication.h"
#include "system/array.h"

/* How far the clock of an honest signer may be ahead. */
#define AHEAD_MAX_S 300

/* A wording that is late for another removal is not public. */
static enum assay_err keep_successors(struct store_view *view,
                                      const struct assay_id *claim,
                                      const struct assay_id *team,
                                      struct assay_buffer *kept)
{
    struct store_visibility room = {
        .ledger = store_view_ledger(view), .view = view, .team = team};
    struct store_lineage later;
    struct store_cover cover;

    store_visibility_is_ok(
        &room, store_wordings_list(view, claim, STORE_EVER_LATER, &later));
    for (size_t i = 1; i < later.count && later.entries[i].from_index == 0;
         i++) {
        if (!store_cover_find_id(&room, &later.entries[i].id, &cover) ||
            !cover.is_late) {
            SYSTEM_ARRAY_ADD(kept, later.entries[i].id);
        }
    }
    store_lineage_clear(&later);
    store_visibility_clear(&room);
    return room.err;
}

/* An id stands for its log up to that record. */
static enum assay_err keep_records(struct store_view *view,
                                   const struct assay_id *claim,
                                   const struct assay_id *team,
                                   struct assay_buffer *kept)
{
    struct store_lineage_entry only = {.id = *claim};
    struct store_lsn_set records = {0};
    struct store_row row;
    enum assay_err err = store_removal_gather(
        view, &(struct store_lineage){&only, 1}, team, &records);

    for (size_t i = records.count; err == ASSAY_OK && i > 0; i--) {
        err = store_view_by_lsn(view, records.list[i - 1], &row);
        if (err == ASSAY_OK && row.record.payload.kind != ASSAY_KIND_CLAIM) {
            err = store_removal_add_tip(view, &row.record, kept);
        }
    }
    store_lsn_set_clear(&records);
    return err;
}

enum assay_err store_order_reason(struct store_view *view,
                                  const struct assay_id *id,
                                  enum store_order_reach reach,
                                  struct assay_bytes reason,
                                  struct assay_buffer *out)
{
    struct assay_buffer kept = {0};
    struct store_log log;
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err != ASSAY_OK || row.record.payload.kind != ASSAY_KIND_CLAIM) {
        assay_buffer_add(out, reason);
        return assay_allow_not_found(err) == ASSAY_OK ? assay_buffer_err(out)
                                                      : err;
    }
    err = store_log_find(view, assay_record_log(&row.record), &log);
    if (err == ASSAY_OK) {
        err = keep_successors(view, id, &log.team, &kept);
    }
    if (err == ASSAY_OK && reach == STORE_ORDER_RECORDS) {
        err = keep_records(view, id, &log.team, &kept);
        if (kept.len / ASSAY_ID_SIZE < STORE_ORDER_KEPT_MAX) {
            SYSTEM_ARRAY_ADD(&kept, *STORE_ORDER_ERASES_EDITS);
        }
    }
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&kept);
    }
    if (err == ASSAY_OK) {
        store_order_terms_write(reason, reach, &kept, out);
        err = assay_buffer_err(out);
    }
    assay_buffer_clear(&kept);
    return err;
}

static void move_clock_past(struct store_batch *batch, uint64_t at_s,
                            uint64_t until_s)
{
    if (at_s >= batch->now_s && at_s < until_s) {
        batch->now_s = at_s + 1;
    }
}

/* The last decision about a claim or one of its originals. */
static uint64_t last_decided_at(struct store_visibility *room,
                                struct assay_id claim)
{
    uint64_t last_s = 0;
    bool has_next = true;

    for (size_t step = 0; has_next && step <= ASSAY_ORIGINALS_MAX; step++) {
        const uint64_t at_s = store_visibility_decided_at(room, &claim);

        last_s = at_s > last_s ? at_s : last_s;
        has_next = store_visibility_is_ok(
            room, store_claim_copy_previous(room->view, &claim));
    }
    return last_s;
}

enum assay_err store_order_follow_decisions(struct store_batch *batch,
                                            const struct assay_id *id)
{
    static const enum store_scope scopes[] = {STORE_EVER_PUBLIC,
                                              STORE_FOR_DESK};
    const uint64_t until_s = batch->now_s + AHEAD_MAX_S;
    struct store_view *view = store_batch_view(batch);
    struct store_visibility room = {.ledger = store_view_ledger(view),
                                    .view = view};
    struct store_lineage wordings;

    for (size_t scope = 0; scope < sizeof(scopes) / sizeof(*scopes); scope++) {
        store_visibility_is_ok(
            &room, store_wordings_list(view, id, scopes[scope], &wordings));
        for (size_t i = 1; i < wordings.count; i++) {
            move_clock_past(
                batch, last_decided_at(&room, wordings.entries[i].id), until_s);
        }
        store_lineage_clear(&wordings);
    }
    store_visibility_clear(&room);
    return room.err;
}

enum assay_err store_order_follow_all(struct store_batch *batch,
                                      const struct assay_buffer *ids)
{
    const uint64_t until_s = batch->now_s + AHEAD_MAX_S;
    const struct assay_id *list = system_array_items(ids);
    struct store_visibility room =
        store_cover_visibility(store_batch_view(batch), NULL);

    for (size_t i = 0; i < ids->len / sizeof(*list); i++) {
        move_clock_past(batch, last_decided_at(&room, list[i]), until_s);
    }
    store_visibility_clear(&room);
    return room.err;
}
