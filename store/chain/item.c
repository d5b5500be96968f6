/* SPDX-License-Identifier: Apache-2.0 */
/* What is known of one record. */
#include "chain.h"

#include "../reads.h"
#include "basis.h"
#include "names.h"
#include "protocol/kinds/body.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/overtaken.h"
#include "protocol/rules/profile.h"
#include "protocol/rules/retraction.h"

/* An author's clock may be ahead of ours by that much without a word. */
#define AHEAD_S (24 * 60 * 60)

/* Reads the text of a body that is a salt and a text; none where it is not
 * held or malformed. */
static struct assay_bytes note_of(uint64_t kind, struct assay_bytes body)
{
    struct assay_note note = {ASSAY_BYTES_NONE};

    if (body.data == NULL ||
        assay_note_read(kind, body, &note, NULL) != ASSAY_OK) {
        return ASSAY_BYTES_NONE;
    }
    return note.text;
}

static enum assay_err fill_body(struct store_view *view,
                                struct store_item *item)
{
    struct assay_fault fault = {0, NULL};
    enum assay_err err;

    if (item->row->is_erased) {
        item->body = STORE_BODY_ERASED;
        err = store_view_erasure(view, item->row->lsn, &item->erasure);
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    if (item->row->record.body.data == NULL) {
        item->body = STORE_BODY_MISSING;
    } else if (assay_body_check(&item->row->record, &fault) != ASSAY_OK) {
        item->body = STORE_BODY_MALFORMED;
        item->malformed_rule = fault.rule;
    } else {
        item->body = STORE_BODY_HELD;
    }
    return ASSAY_OK;
}

static enum assay_err fill_retraction(struct store_view *view,
                                      struct assay_validity *validity,
                                      struct store_item *item)
{
    const struct assay_authority *of = item->validity.authority;
    struct assay_record retraction;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (of != NULL) {
        err = assay_retraction_find(store_view_logs(view), validity,
                                    &item->row->record, of, &retraction);
    }
    if (err == ASSAY_OK) {
        item->is_retracted = true;
        item->is_blacked_out = assay_retraction_blacks_out(&retraction);
        item->is_overtaken =
            !assay_record_is_on(&retraction, &item->row->record.id);
        item->retracted_by = retraction.id;
        item->retract_reason = note_of(ASSAY_KIND_RETRACT, retraction.body);
        item->retracted_s = retraction.payload.time_s;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err fill_verdict(struct store_view *view,
                                   struct assay_validity *validity,
                                   struct store_item *item)
{
    const struct assay_record *record = &item->row->record;
    const struct assay_authority *of = item->validity.authority;
    struct assay_id by;
    enum assay_err err = ASSAY_OK;

    if (item->body == STORE_BODY_HELD &&
        assay_verdict_read(record->body, &item->verdict, NULL) == ASSAY_OK) {
        item->rating = item->verdict.rating;
        item->word = item->verdict.label;
    }
    if (of != NULL && !item->is_retracted) {
        err = assay_review_find(store_view_logs(view), validity, record, of,
                                &item->review);
    }
    if (err == ASSAY_OK) {
        err =
            assay_overtaken_find(store_view_logs(view), validity, record, &by);
        item->is_overtaken = err == ASSAY_OK;
        err = assay_allow_not_found(err);
    }
    if (err == ASSAY_OK && of != NULL) {
        err = store_basis_find(view, record, of, &item->basis);
    }
    if (item->basis.state > ASSAY_BASIS_UNKNOWN) {
        item->basis_team_name = store_team_name(view, &item->basis.team);
    }
    return err;
}

static bool is_dated(uint64_t kind)
{
    return kind == ASSAY_KIND_CLAIM || kind == ASSAY_KIND_SOURCE ||
           kind == ASSAY_KIND_VERDICT;
}

/* Everything but the names and the fork. */
static enum assay_err fill_state(struct store_view *view,
                                 struct assay_validity *validity,
                                 struct store_row *row, bool verify_signature,
                                 struct store_item *item)
{
    uint64_t time_s = row->record.payload.time_s;
    enum assay_err err;

    *item = (struct store_item){
        .id = row->record.id,
        .is_held = true,
        .row = row,
        .signature = STORE_SIGNATURE_STORED,
    };
    item->is_dated_ahead =
        time_s > row->received_s && time_s - row->received_s > AHEAD_S;
    if (verify_signature) {
        item->signature = assay_record_check(&row->record) == ASSAY_OK
                              ? STORE_SIGNATURE_GOOD
                              : STORE_SIGNATURE_BAD;
    }
    if (item->signature == STORE_SIGNATURE_BAD) {
        store_reads_note_bad_signature();
    }
    err = assay_validity_of(validity, &row->record, &item->validity);
    if (err == ASSAY_OK) {
        err = fill_body(view, item);
    }
    if (err == ASSAY_OK) {
        err = fill_retraction(view, validity, item);
    }
    if (err == ASSAY_OK && row->record.payload.kind == ASSAY_KIND_VERDICT) {
        err = fill_verdict(view, validity, item);
    }
    if (err == ASSAY_OK && is_dated(row->record.payload.kind)) {
        err = assay_publication_find(store_view_logs(view), validity,
                                     &row->record, &item->publication);
    }
    if (err == ASSAY_OK && !item->publication.has_release) {
        err = assay_holding_waits(store_view_logs(view), validity, &row->record,
                                  &item->is_waiting);
    }
    return err;
}

static enum assay_err fill_speaker(struct store_view *view,
                                   struct assay_validity *validity,
                                   struct store_item *item)
{
    const struct assay_authority *authority = item->validity.authority;
    struct store_speaker speaker;
    struct assay_profile_now then;
    enum assay_err err =
        store_names_of_speaker(view, &authority->grant, &speaker);

    if (err != ASSAY_OK) {
        return err;
    }
    item->team_name = speaker.team.name;
    item->member_name = speaker.member_name;
    item->is_log_forked = speaker.is_log_forked;
    /* A team that has no word now never had one. */
    if (item->word.data != NULL ||
        speaker.team.words[item->rating].data == NULL) {
        return ASSAY_OK;
    }
    uint64_t signed_s = 0;

    err = assay_publication_first_signed(store_view_logs(view), validity,
                                         &item->row->record, &signed_s);
    if (err == ASSAY_OK) {
        err = assay_profile_find_at(store_view_logs(view), validity,
                                    &authority->team, signed_s, &then);
    }
    if (err == ASSAY_OK) {
        item->word = then.profile.words[item->rating];
    }
    return err;
}

enum assay_err store_item_fill(struct store_view *view, struct store_row *row,
                               bool verify_signature,
                               struct store_item *item_out)
{
    struct assay_validity *validity = NULL;
    struct store_item item;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK) {
        err = fill_state(view, validity, row, verify_signature, &item);
    }
    if (err == ASSAY_OK && item.validity.authority != NULL) {
        err = fill_speaker(view, validity, &item);
    }
    if (err == ASSAY_OK) {
        *item_out = item;
    }
    return err;
}

enum assay_err store_item_find(struct store_view *view,
                               const struct assay_id *id,
                               struct store_row *row_out,
                               struct store_item *item_out)
{
    enum assay_err err = store_view_by_id(view, id, row_out);

    return err == ASSAY_OK ? store_item_fill(view, row_out, false, item_out)
                           : err;
}
