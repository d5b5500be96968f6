/* SPDX-License-Identifier: Apache-2.0 */
/* Takes in what a desk's other nodes have decided. */
#include "decision.h"

#include "../internal.h"
#include "../teams/choices.h"
#include "../write/batch_end.h"
#include "../write/erase_aside.h"
#include "../write/erase_list.h"
#include "imports.h"
#include "reports.h"

/* A decision made here is always later than the one that it replaces, whatever
 * the clocks say. So a wrong time pins nothing, as long as there is a later one
 * that others accept. This bound moves on with the clock. */
#define AHEAD_MAX_S (UINT64_C(100) * 365 * 24 * 60 * 60)

/* Decisions of one desk that wait for their records. The node looks at them
 * every second. */
#define WAITING_MAX 50000

/* Each may change as much as a new record. */
#define SETTLED_MAX 4000

struct merging {
    struct store_batch *batch;
    const struct assay_id *desk;
    const struct assay_key *sender; /* NULL for a file. */
    uint64_t now_s;
    size_t waiting; /* SIZE_MAX until they are counted. */
    bool has_changed;
};

/* A mark never replaces another desk's. */
static enum assay_err apply_mark(struct store_batch *batch,
                                 const struct assay_id *desk,
                                 const struct store_decision *decision)
{
    struct store_view *view = store_batch_view(batch);
    struct store_mark_value mark;
    struct store_row row;
    bool is_own = true;
    enum assay_err err = store_import_find_mark(view, &decision->id, &mark);

    if (err == ASSAY_OK) {
        err = store_decision_find(view, desk, &mark.record, &row, &is_own);
    }
    if ((err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) || !is_own) {
        return err;
    }
    memcpy(&mark, decision->value.data, sizeof(mark));
    return store_import_take_mark(batch, &decision->id, &mark);
}

/* Writes a decision about one of the desk's records into the ledger's lists. */
static enum assay_err apply(struct store_batch *batch,
                            const struct assay_id *desk,
                            const struct store_decision *decision)
{
    const struct store_erased erased = {
        .id = decision->id,
        .order = decision->is_on ? STORE_ORDER_ERASE : STORE_ORDER_LIFT,
        .at_s = decision->at_s,
        .reason = decision->value};

    if (decision->sort == STORE_DECISION_MARK) {
        return apply_mark(batch, desk, decision);
    }
    if (decision->sort == STORE_DECISION_ERASED) {
        return store_erase_list_take(batch, &erased);
    }
    if (decision->sort == STORE_DECISION_RELEASED) {
        return store_choice_take(batch, STORE_CHOICE_RELEASED, decision);
    }
    return assay_id_equal(&decision->id, desk)
               ? ASSAY_OK
               : store_choice_take(batch, STORE_CHOICE_HIDDEN, decision);
}

/* ASSAY_E_NOT_FOUND if the record is not here yet. Until then nobody can tell
 * whose it is. */
static enum assay_err carry_out(struct store_batch *batch,
                                const struct assay_id *desk,
                                const struct assay_key *sender,
                                const struct store_decision *decision)
{
    struct store_view *view = store_batch_view(batch);
    const struct assay_id id = store_decision_subject(decision);
    struct store_row row;
    bool is_own = false;
    enum assay_err err = store_decision_find(view, desk, &id, &row, &is_own);

    if (err == ASSAY_OK && is_own && sender != NULL &&
        decision->sort == STORE_DECISION_ERASED && decision->is_on) {
        err = store_erase_aside_keep_from(batch, &row, sender);
    }
    if (err == ASSAY_OK && is_own) {
        err = apply(batch, desk, decision);
    }
    return err == ASSAY_OK
               ? store_heard_set_waiting(view, desk, decision, false)
               : err;
}

static enum assay_err let_wait(struct merging *merging,
                               const struct store_decision *decision)
{
    struct store_view *view = store_batch_view(merging->batch);

    if (merging->waiting == SIZE_MAX) {
        struct store_decision other = {.at_s = 0};
        struct assay_id desk = *merging->desk;

        merging->waiting = 0;
        while (store_heard_next_waiting(view, &desk, &other) == ASSAY_OK &&
               assay_id_equal(&desk, merging->desk)) {
            merging->waiting++;
        }
    }
    return merging->waiting++ >= WAITING_MAX
               ? ASSAY_E_LIMIT
               : store_heard_set_waiting(view, merging->desk, decision, true);
}

/* It is kept as it came, so that this ledger lists it as the other one does. */
static enum assay_err take_of_record(struct merging *merging,
                                     const struct store_decision *theirs)
{
    struct store_view *view = store_batch_view(merging->batch);
    struct store_decision ours = *theirs;
    enum assay_err err = store_decision_get(view, merging->desk, &ours);

    if (err == ASSAY_OK ? !store_decision_is_later(theirs, &ours)
                        : err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    merging->has_changed = true;
    err = store_heard_put(view, merging->desk, theirs);
    if (err == ASSAY_OK) {
        err = carry_out(merging->batch, merging->desk, merging->sender, theirs);
    }
    return err == ASSAY_E_NOT_FOUND ? let_wait(merging, theirs) : err;
}

/* It is not listed again, and needn't wait: it comes after its record. */
static enum assay_err take_plain_mark(struct merging *merging,
                                      const struct store_decision *theirs)
{
    const enum assay_err err =
        carry_out(merging->batch, merging->desk, merging->sender, theirs);

    merging->has_changed |= err == ASSAY_OK;
    return assay_allow_not_found(err);
}

static enum assay_err take_partner(struct merging *merging,
                                   const struct store_decision *theirs)
{
    struct store_partner partner = {.desk = *merging->desk};
    const enum assay_err err =
        store_decision_partner(theirs, &partner)
            ? store_partner_merge(merging->batch, &partner)
            : ASSAY_E_MALFORMED;

    merging->has_changed |= err == ASSAY_OK;
    return err == ASSAY_E_EXISTS ? ASSAY_OK : err;
}

static enum assay_err take(struct merging *merging,
                           const struct store_decision *theirs)
{
    const struct store_report report = {store_get_u64(theirs->id.hash),
                                        theirs->at_s, theirs->is_on,
                                        theirs->value};

    if (theirs->at_s > merging->now_s + AHEAD_MAX_S) {
        return ASSAY_OK;
    }
    if (theirs->sort == STORE_DECISION_REPORT) {
        return store_reports_take(store_batch_view(merging->batch)->ledger,
                                  merging->desk, &report);
    }
    if (theirs->sort == STORE_DECISION_MARK && !theirs->is_on) {
        return take_plain_mark(merging, theirs);
    }
    return theirs->sort >= STORE_DECISION_PARTNER
               ? take_partner(merging, theirs)
               : take_of_record(merging, theirs);
}

enum assay_err store_decisions_check(struct assay_bytes piece)
{
    struct assay_cbor_reader reader;
    struct store_decision decision;

    assay_cbor_reader_init(&reader, piece);
    while (reader.err == ASSAY_OK && reader.pos < piece.len) {
        store_decision_read(&reader, &decision);
    }
    return reader.err == ASSAY_OK && piece.len <= STORE_DECISIONS_PIECE_MAX
               ? ASSAY_OK
               : ASSAY_E_MALFORMED;
}

enum assay_err store_decisions_merge(struct store_ledger *ledger,
                                     const struct assay_id *desk,
                                     struct assay_bytes piece, uint64_t now_s)
{
    return store_decisions_merge_from(ledger, desk, NULL, piece, now_s);
}

enum assay_err store_decisions_merge_from(struct store_ledger *ledger,
                                          const struct assay_id *desk,
                                          const struct assay_key *sender,
                                          struct assay_bytes piece,
                                          uint64_t now_s)
{
    struct merging merging = {
        .sender = sender, .desk = desk, .now_s = now_s, .waiting = SIZE_MAX};
    struct assay_cbor_reader reader;
    struct store_decision decision;
    enum assay_err err = store_decisions_check(piece);

    if (err != ASSAY_OK || piece.len == 0) {
        return err;
    }
    err = store_batch_begin(ledger, now_s, &merging.batch);
    assay_cbor_reader_init(&reader, piece);
    while (err == ASSAY_OK && reader.pos < piece.len) {
        store_decision_read(&reader, &decision);
        err = take(&merging, &decision);
    }
    if (!merging.has_changed) {
        store_batch_abort(merging.batch); /* A commit would look like news. */
        return err;
    }
    return store_batch_end(merging.batch, err);
}

/* Moves to the next waiting decision whose record is here. */
static enum assay_err next_due(struct store_view *view, struct assay_id *desk,
                               struct store_decision *decision)
{
    struct store_row row;
    enum assay_err err;

    while ((err = store_heard_next_waiting(view, desk, decision)) == ASSAY_OK) {
        const struct assay_id id = store_decision_subject(decision);

        err = store_view_by_id(view, &id, &row);
        if (err != ASSAY_E_NOT_FOUND) {
            break;
        }
    }
    return err;
}

bool store_decisions_are_due(struct store_view *view)
{
    struct store_decision decision = {.at_s = 0};
    struct assay_id desk = {{0}};

    return next_due(view, &desk, &decision) == ASSAY_OK;
}

/* ASSAY_E_NOT_FOUND when none is left. */
static enum assay_err settle_some(struct store_batch *batch)
{
    static const struct assay_key unknown_sender;
    struct store_decision decision = {.at_s = 0};
    struct assay_buffer value = {0};
    struct assay_id desk = {{0}};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < SETTLED_MAX; i++) {
        err = next_due(store_batch_view(batch), &desk, &decision);
        if (err == ASSAY_OK) {
            value.len = 0; /* The table lends only until the next write. */
            assay_buffer_add(&value, decision.value);
            decision.value = assay_buffer_bytes(&value);
            err = assay_buffer_err(&value);
        }
        if (err == ASSAY_OK) {
            err = carry_out(batch, &desk, &unknown_sender, &decision);
        }
    }
    assay_buffer_clear(&value);
    return err;
}

enum assay_err store_decisions_settle(struct store_ledger *ledger,
                                      uint64_t now_s)
{
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);
    bool is_due = err == ASSAY_OK && store_decisions_are_due(view);

    store_view_end(view);
    while (err == ASSAY_OK && is_due) {
        struct store_batch *batch = NULL;

        err = store_batch_begin(ledger, now_s, &batch);
        if (err == ASSAY_OK) {
            err = settle_some(batch);
            is_due = err != ASSAY_E_NOT_FOUND;
            err = store_batch_end(batch, is_due ? err : ASSAY_OK);
        }
    }
    return err;
}

enum assay_err store_decisions_settle_in(struct store_batch *batch)
{
    return assay_allow_not_found(settle_some(batch));
}
