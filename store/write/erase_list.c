/* SPDX-License-Identifier: Apache-2.0 */
#include "erase_list.h"

#include "../rows.h"
#include "batch_internal.h"
#include "erase_aside.h"

enum assay_err store_erase_list_add(struct store_batch *batch,
                                    const struct store_row *row,
                                    const struct store_erasure *erasure)
{
    struct store_erased entry;
    enum assay_err err =
        store_erased_get(&batch->view, &row->record.id, &entry);

    if (err != ASSAY_OK) {
        return err;
    }
    if (erasure->has_by) {
        entry.has_by = true;
        entry.by = erasure->by;
        entry.at_s =
            entry.order == STORE_ORDER_NONE ? erasure->at_s : entry.at_s;
    } else if (entry.order != STORE_ORDER_ERASE) {
        entry.order = STORE_ORDER_ERASE;
        entry.reason = erasure->reason;
        entry.at_s = erasure->at_s > entry.at_s ? erasure->at_s : entry.at_s;
    }
    entry.has_page |= store_erase_bytes_of(&row->record, entry.page);
    return store_erased_put(&batch->view, &entry);
}

/* What this ledger has of a record that a list names. */
struct held {
    bool is_held;
    bool is_ordered; /* The operator erased it. */
    struct store_row row;
    struct store_erasure erasure; /* Zeros where it is not erased. */
};

static enum assay_err look_up(struct store_batch *batch,
                              const struct assay_id *id, struct held *held)
{
    enum assay_err err;

    *held = (struct held){.is_held = false};
    err = store_view_by_id(&batch->view, id, &held->row);
    held->is_held = err == ASSAY_OK;
    if (held->is_held && held->row.is_erased) {
        err = store_view_erasure(&batch->view, held->row.lsn, &held->erasure);
        held->is_ordered = !held->erasure.has_by;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A retraction that is held is judged here. One that is not held is believed:
 * it counted in the ledger that made the list. */
static bool is_believed(struct store_batch *batch,
                        const struct store_erased *entry)
{
    uint64_t lsn = 0;

    return entry->has_by &&
           store_lsn_of(&batch->view, &entry->by, &lsn) == ASSAY_E_NOT_FOUND;
}

/* A retraction may still erase the record. */
static enum assay_err lift(struct store_batch *batch, const struct assay_id *id,
                           struct held *held)
{
    enum assay_err err = store_erase_lift(batch, &held->row);

    if (err == ASSAY_OK) {
        err = look_up(batch, id, held);
    }
    if (err == ASSAY_OK) {
        err = store_erase_meet(batch, &held->row);
    }
    if (err == ASSAY_OK) {
        err = look_up(batch, id, held);
    }
    if (err == ASSAY_OK && !held->row.is_erased) {
        err = store_erase_aside_return(batch, id);
    }
    return err == ASSAY_OK ? look_up(batch, id, held) : err;
}

static enum assay_err obey(struct store_batch *batch,
                           const struct store_erased *entry, struct held *held)
{
    struct store_erasure erasure = {.at_s = entry->at_s};
    enum assay_err err = ASSAY_OK;

    if (entry->order == STORE_ORDER_ERASE) {
        erasure.reason = entry->reason;
        return held->is_ordered ? ASSAY_OK
                                : store_erase_row(batch, &held->row, &erasure);
    }
    if (entry->order == STORE_ORDER_LIFT && held->is_ordered &&
        held->erasure.at_s < entry->at_s) {
        err = lift(batch, &entry->id, held);
    }
    if (err != ASSAY_OK || held->row.is_erased || !is_believed(batch, entry)) {
        return err;
    }
    erasure.has_by = true;
    erasure.by = entry->by;
    return store_erase_row(batch, &held->row, &erasure);
}

enum assay_err store_erase_list_obey(struct store_batch *batch,
                                     const struct assay_id *id)
{
    struct store_erased entry;
    struct held held;
    enum assay_err err = store_erased_get(&batch->view, id, &entry);

    if (err != ASSAY_OK || (entry.order == STORE_ORDER_NONE && !entry.has_by)) {
        return err;
    }
    err = look_up(batch, id, &held);
    return err == ASSAY_OK && held.is_held ? obey(batch, &entry, &held) : err;
}

/* Of two orders in one second, the one to erase counts. */
static bool is_later(const struct store_erased *theirs,
                     const struct store_erased *ours)
{
    if (ours->order == STORE_ORDER_NONE) {
        return theirs->order != STORE_ORDER_NONE || !ours->has_by;
    }
    if (theirs->order == STORE_ORDER_NONE) {
        return false;
    }
    return theirs->at_s > ours->at_s ||
           (theirs->at_s == ours->at_s && ours->order == STORE_ORDER_LIFT &&
            theirs->order == STORE_ORDER_ERASE);
}

enum assay_err store_erase_list_take(struct store_batch *batch,
                                     const struct store_erased *theirs)
{
    struct store_erased ours;
    struct held held;
    enum assay_err err = look_up(batch, &theirs->id, &held);

    if (err == ASSAY_OK) {
        err = store_erased_get(&batch->view, &theirs->id, &ours);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (is_later(theirs, &ours)) {
        ours.order = theirs->order;
        ours.at_s = theirs->at_s;
        ours.reason = theirs->reason;
    }
    if (!ours.has_by && (held.erasure.has_by || is_believed(batch, theirs))) {
        ours.has_by = true;
        ours.by = held.erasure.has_by ? held.erasure.by : theirs->by;
    }
    if (!ours.has_page && theirs->has_page) {
        ours.has_page = true;
        memcpy(ours.page, theirs->page, sizeof(ours.page));
    }
    err = store_erased_put(&batch->view, &ours);
    return err == ASSAY_OK ? store_erase_list_obey(batch, &theirs->id) : err;
}

enum assay_err store_erase_list_lift(struct store_batch *batch,
                                     const struct assay_id *id,
                                     struct assay_bytes reason)
{
    struct store_erased entry;
    struct held held;
    enum assay_err err = look_up(batch, id, &held);

    if (err == ASSAY_OK) {
        err = store_erased_get(&batch->view, id, &entry);
    }
    if (err != ASSAY_OK || !held.is_ordered) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    /* It must be later than the erasure, whatever the clock says. */
    const uint64_t erased_s =
        entry.at_s > held.erasure.at_s ? entry.at_s : held.erasure.at_s;
    entry.at_s = batch->now_s > erased_s ? batch->now_s : erased_s + 1;
    entry.order = STORE_ORDER_LIFT;
    entry.reason = reason;
    return store_erase_list_take(batch, &entry);
}
