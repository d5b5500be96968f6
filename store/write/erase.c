/* SPDX-License-Identifier: Apache-2.0 */
/* Bodies that go: by this ledger's own decision, or because a standing
 * retraction asks for it. The record and its place stay. */
#include <stdlib.h>

#include "../index.h"
#include "../local.h"
#include "../refs.h"
#include "../rows.h"
#include "batch_internal.h"
#include "erase_aside.h"
#include "erase_list.h"
#include "protocol/kinds/plan.h"

/* A note's value: time, 1 or 0, the retraction's id or zeros, the reason. */
#define NOTE_HEAD (8 + 1 + ASSAY_ID_SIZE)

static struct assay_bytes lsn_key(uint64_t lsn, uint8_t out[8])
{
    store_put_u64(out, lsn);
    return (struct assay_bytes){out, 8};
}

enum assay_err store_view_erasure(struct store_view *view, uint64_t lsn,
                                  struct store_erasure *erasure_out)
{
    uint8_t key[8];
    struct assay_bytes value;
    enum assay_err err =
        store_local_get(view, STORE_LOCAL_ERASURE, lsn_key(lsn, key), &value);

    if (err == ASSAY_OK) {
        err = store_erase_note_read(value, erasure_out);
    }
    if (err == ASSAY_OK && view->mask.picks != NULL && !view->stands_for_base) {
        erasure_out->reason = ASSAY_BYTES_NONE;
    }
    return err;
}

enum assay_err store_erase_note_read(struct assay_bytes value,
                                     struct store_erasure *erasure_out)
{
    if (value.len < NOTE_HEAD) {
        return ASSAY_E_CORRUPT;
    }
    erasure_out->at_s = store_get_u64(value.data);
    erasure_out->has_by = value.data[8] != 0;
    memcpy(erasure_out->by.hash, value.data + 9, ASSAY_ID_SIZE);
    erasure_out->reason = ASSAY_BYTES_NONE;
    if (value.len > NOTE_HEAD) {
        erasure_out->reason =
            (struct assay_bytes){value.data + NOTE_HEAD, value.len - NOTE_HEAD};
    }
    return ASSAY_OK;
}

static enum assay_err write_note(struct store_batch *batch, uint64_t lsn,
                                 const struct store_erasure *erasure)
{
    const struct assay_bytes reason = erasure->reason;
    uint8_t key[8];
    uint8_t *value = calloc(1, NOTE_HEAD + reason.len);
    enum assay_err err;

    if (value == NULL) {
        return ASSAY_E_NOMEM;
    }
    store_put_u64(value, erasure->at_s);
    if (erasure->has_by) {
        value[8] = 1;
        memcpy(value + 9, erasure->by.hash, ASSAY_ID_SIZE);
    }
    if (reason.len > 0) {
        memcpy(value + NOTE_HEAD, reason.data, reason.len);
    }
    err = store_local_put(&batch->view, STORE_LOCAL_ERASURE, lsn_key(lsn, key),
                          (struct assay_bytes){value, NOTE_HEAD + reason.len});
    free(value);
    return err;
}

static enum assay_err delete_index(void *context,
                                   const struct store_entry *entry)
{
    return store_index_del(context, entry);
}

/* Drops a row's body, if it has one, with its index entries; marks the row. */
static enum assay_err drop_body(struct store_batch *batch,
                                const struct store_row *row)
{
    struct store_raw_row raw;
    enum assay_err err = store_erase_bytes_note(batch, row);

    if (err == ASSAY_OK) {
        err = store_index_each_of_body(row, delete_index, &batch->view);
    }
    if (err == ASSAY_OK) {
        err = store_row_get(&batch->view, row->lsn, &raw);
    }
    if (err == ASSAY_OK) {
        batch->meta.stats.record_bytes -= raw.body.len;
        raw.body = ASSAY_BYTES_NONE;
        raw.flags |= STORE_ROW_ERASED;
        err = store_row_replace(&batch->view, row->lsn, &raw);
    }
    return err;
}

enum assay_err store_erase_find_by(struct store_batch *batch,
                                   const struct store_row *row,
                                   bool *has_by_out, struct assay_id *by_out)
{
    struct store_erasure erasure;
    enum assay_err err = ASSAY_OK;

    *has_by_out = false;
    if (row->is_erased) {
        err = store_view_erasure(&batch->view, row->lsn, &erasure);
    }
    if (row->is_erased && err == ASSAY_OK && erasure.has_by) {
        *has_by_out = true;
        *by_out = erasure.by;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err;
}

enum assay_err store_erase_row(struct store_batch *batch,
                               const struct store_row *row,
                               const struct store_erasure *erasure)
{
    /* The note comes first: its reason may be lent by the list. */
    enum assay_err err = write_note(batch, row->lsn, erasure);

    if (err == ASSAY_OK) {
        err = store_erase_list_add(batch, row, erasure);
    }
    if (err != ASSAY_OK || row->is_erased) {
        return err;
    }
    batch->meta.stats.erased++;
    err = drop_body(batch, row);
    return err == ASSAY_OK ? store_erased_touch(&batch->view) : err;
}

/* A record that was published at a set hour has a copy in its schedule. */
static enum assay_err erase_schedule(struct store_batch *batch,
                                     const struct store_row *row,
                                     struct store_erasure erasure)
{
    const struct assay_id *team =
        assay_record_about(&row->record, ASSAY_REL_HELD_FOR);
    struct store_row schedule;
    uint64_t cursor = 0;
    enum assay_err err = team == NULL ? ASSAY_E_NOT_FOUND : ASSAY_OK;

    erasure.reason = assay_bytes_of("It had a copy of an erased text.");
    while (err == ASSAY_OK) {
        err = store_refs_next(&batch->view, team, ASSAY_KIND_SCHEDULE, &cursor,
                              &schedule);
        if (err == ASSAY_OK && schedule.log_lsn == row->log_lsn &&
            assay_plan_has(&schedule.record, &row->record.id)) {
            return store_erase_row(batch, &schedule, &erasure);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Its author knew of the erasure, and has left the erased words out. */
static bool is_written_after(struct store_batch *batch,
                             const struct store_row *note,
                             const struct store_erasure *erasure)
{
    struct store_row by;

    return erasure->has_by &&
           store_view_by_id(&batch->view, &erasure->by, &by) == ASSAY_OK &&
           by.log_lsn == note->log_lsn &&
           by.record.payload.seq < note->record.payload.seq;
}

/* A note returns with its record if the retraction falls. */
static enum assay_err erase_note(struct store_batch *batch,
                                 const struct store_row *note,
                                 const struct store_erasure *erasure)
{
    enum assay_err err = ASSAY_OK;

    if (erasure->has_by && note->record.payload.kind == ASSAY_KIND_NOTE) {
        err = store_erase_aside_keep(batch, note);
    }
    return err == ASSAY_OK ? store_erase_row(batch, note, erasure) : err;
}

/* An operator's order also takes over a note that a retraction or another node
 * has erased, so that no copy of it stays aside. */
static enum assay_err reaches(struct store_batch *batch,
                              const struct store_row *note,
                              const struct store_erasure *erasure,
                              bool *is_reached_out)
{
    struct assay_id eraser;
    bool has_eraser = false;
    enum assay_err err = ASSAY_OK;

    if (!erasure->has_by) {
        err = store_erase_aside_confirm(batch, &note->record.id);
    }
    if (err == ASSAY_OK && !erasure->has_by) {
        err = store_erase_find_by(batch, note, &has_eraser, &eraser);
    }
    *is_reached_out = !note->is_erased || has_eraser;
    return err;
}

/* Erases the notes or drafts that name a record. A retraction reaches only
 * those of its own team. */
static enum assay_err erase_naming(struct store_batch *batch,
                                   const struct assay_id *id,
                                   enum assay_kind kind,
                                   const struct store_row *erased,
                                   const struct store_erasure *erasure)
{
    struct assay_id teams[2];
    struct store_row note;
    uint64_t cursor = 0;
    bool is_reached = false;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(&batch->view, id, kind, &cursor, &note);
        if (err == ASSAY_OK) {
            err = store_batch_team(batch, assay_record_log(&erased->record),
                                   &teams[0]);
        }
        if (err == ASSAY_OK) {
            err = store_batch_team(batch, assay_record_log(&note.record),
                                   &teams[1]);
        }
        if (err == ASSAY_OK) {
            err = reaches(batch, &note, erasure, &is_reached);
        }
        if (err == ASSAY_OK && is_reached &&
            assay_record_is_on(&note.record, id) &&
            !is_written_after(batch, &note, erasure) &&
            (!erasure->has_by || assay_id_equal(&teams[0], &teams[1]))) {
            err = erase_note(batch, &note, erasure);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* The reason of a takedown is a note on it. */
static enum assay_err erase_reasons(struct store_batch *batch,
                                    const struct store_row *row,
                                    const struct store_erasure *erasure)
{
    struct store_row takedown;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(&batch->view, &row->record.id,
                              ASSAY_KIND_TAKEDOWN, &cursor, &takedown);
        if (err == ASSAY_OK) {
            err = erase_naming(batch, &takedown.record.id, ASSAY_KIND_NOTE, row,
                               erasure);
        }
    }
    return assay_allow_not_found(err);
}

/* Notes may repeat a record's words, and the drafts on a claim have those of
 * its sources and verdicts. */
static enum assay_err erase_notes(struct store_batch *batch,
                                  const struct store_row *row,
                                  struct store_erasure erasure)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    const struct assay_id *id = &row->record.id;
    const uint64_t kind = row->record.payload.kind;
    const bool is_on_claim =
        on != NULL && (kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_VERDICT);

    erasure.reason = assay_bytes_of("It may have repeated an erased text.");
    enum assay_err err =
        erase_naming(batch, id, ASSAY_KIND_NOTE, row, &erasure);
    if (err == ASSAY_OK) {
        err = erase_reasons(batch, row, &erasure);
    }
    return err == ASSAY_OK ? erase_naming(batch, is_on_claim ? on : id,
                                          ASSAY_KIND_DRAFT, row, &erasure)
                           : err;
}

enum assay_err store_batch_erase(struct store_batch *batch,
                                 const struct assay_id *id,
                                 const struct assay_id *by,
                                 struct assay_bytes reason)
{
    struct store_erasure erasure = {
        .at_s = batch->now_s, .has_by = by != NULL, .reason = reason};
    struct store_row row;
    struct assay_id eraser;
    bool has_eraser = false;
    enum assay_err err = store_view_by_id(&batch->view, id, &row);

    if (err == ASSAY_OK) {
        err = store_erase_find_by(batch, &row, &has_eraser, &eraser);
    }
    if (err == ASSAY_OK && by == NULL) {
        err = store_erase_aside_confirm(batch, id);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    /* The ledger's own decision outlasts that of a retraction. */
    if (row.is_erased && (!has_eraser || by != NULL)) {
        /* Its notes may lie aside, too. */
        err = by == NULL ? erase_notes(batch, &row, erasure) : ASSAY_OK;
        return err == ASSAY_OK ? ASSAY_E_EXISTS : err;
    }
    if (by != NULL) {
        erasure.by = *by;
        err = store_erase_aside_keep(batch, &row);
    }
    if (err == ASSAY_OK) {
        err = store_erase_row(batch, &row, &erasure);
    }
    if (err == ASSAY_OK) {
        err = erase_notes(batch, &row, erasure);
    }
    return err == ASSAY_OK ? erase_schedule(batch, &row, erasure) : err;
}

/* RECORDS 5.4: "When the last retraction that asks to erase a body stops
 * counting, the body MUST be accepted again like any other missing body."
 * Another one may be left. */
enum assay_err store_erase_lift(struct store_batch *batch,
                                const struct store_row *row)
{
    struct store_raw_row raw;
    struct store_entry bodiless;
    uint8_t key[8];
    enum assay_err err = store_row_get(&batch->view, row->lsn, &raw);

    if (err == ASSAY_OK) {
        raw.flags &= (uint8_t)~STORE_ROW_ERASED;
        err = store_row_replace(&batch->view, row->lsn, &raw);
    }
    if (err == ASSAY_OK) {
        err = store_local_del(&batch->view, STORE_LOCAL_ERASURE,
                              lsn_key(row->lsn, key));
    }
    if (err == ASSAY_OK) {
        store_entry_of_bodiless(row->lsn, &bodiless);
        err = store_index_put(&batch->view, &bodiless);
    }
    if (err == ASSAY_OK) {
        batch->meta.stats.erased--;
        batch->view.ledger->lift_count++;
    }
    return err;
}
