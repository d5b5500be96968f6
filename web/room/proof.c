/* SPDX-License-Identifier: Apache-2.0 */
#include "proof.h"

#include "passage.h"
#include "protocol/proof/proof_form.h"
#include "protocol/proof/proof_write.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/endorsement.h"
#include "protocol/rules/publication.h"
#include "store/chain/basis.h"
#include "store/peers/proof_queue.h"
#include "store/public/visibility.h"
#include "store/refs.h"
#include "store/teams/former.h"
#include "store/transfer/prove.h"
#include "takedowns.h"

/* Bytes of saved pages that one proof may have to read, 256 MiB. Later quotes
 * come without a passage. */
#define READ_MAX (UINT64_C(256) << 20)

struct making {
    struct present_visit *visit;
    struct assay_validity *validity;
    uint64_t read_len;
    enum assay_err err; /* The first failure within the filter. */
};

static bool is_ok(struct making *making, enum assay_err err)
{
    if (making->err == ASSAY_OK && err != ASSAY_E_NOT_FOUND &&
        err != ASSAY_E_REMOTE) {
        making->err = err;
    }
    return err == ASSAY_OK;
}

static const struct assay_authority *
author_of(struct making *making, const struct assay_record *record)
{
    struct assay_validity_result result;

    return is_ok(making,
                 assay_validity_of(making->validity, record, &result)) &&
                   result.state == ASSAY_STANDS
               ? result.authority
               : NULL;
}

/* Whether a record is on a record of its own team. */
static bool is_on_own(struct making *making, const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    const struct assay_authority *by = author_of(making, record);
    const struct assay_authority *of = NULL;
    struct store_row row;

    if (on != NULL &&
        is_ok(making, store_view_by_id(making->visit->view, on, &row))) {
        of = author_of(making, &row.record);
    }
    return by != NULL && of != NULL && assay_id_equal(&by->team, &of->team);
}

static bool is_basis(struct making *making, const struct assay_id *id)
{
    struct store_row row;
    uint64_t cursor = 0;

    while (is_ok(making, store_refs_next(making->visit->view, id,
                                         ASSAY_KIND_VERDICT, &cursor, &row))) {
        if (assay_record_names(&row.record, ASSAY_REL_RESTS_ON, id)) {
            return true;
        }
    }
    return false;
}

/* Whether a verdict is shown, or another one rests on it or on a version that
 * it has only mended. */
static bool matters(struct making *making, const struct store_row *verdict)
{
    struct store_row at = *verdict;

    for (size_t step = 0; step < ASSAY_ORIGINALS_MAX; step++) {
        const struct assay_id *mended =
            assay_record_about(&at.record, ASSAY_REL_MINOR_EDIT_OF);

        if (is_basis(making, &at.record.id)) {
            return true;
        }
        if (mended == NULL) {
            break;
        }
        const struct assay_id id = *mended;

        if (!is_ok(making, store_view_by_id(making->visit->view, &id, &at))) {
            break;
        }
    }
    return present_visit_shows(making->visit, verdict);
}

/* Whether a verdict is approved and supersedes one that matters. */
static bool takes_back(struct making *making,
                       const struct assay_record *verdict)
{
    struct store_view *view = making->visit->view;
    const struct assay_authority *by = author_of(making, verdict);
    const struct assay_id *id;
    struct store_row row;
    size_t count = 0;
    size_t at = 0;

    while (by != NULL && (id = assay_next_earlier(verdict, &at)) != NULL) {
        if (!is_ok(making, store_view_by_id(view, id, &row)) ||
            !matters(making, &row)) {
            continue;
        }
        const struct assay_authority *of = author_of(making, &row.record);
        if (of != NULL && assay_id_equal(&by->team, &of->team)) {
            return is_ok(making, assay_endorsement_count(
                                     store_view_logs(view), making->validity,
                                     &verdict->id, by, &count)) &&
                   count >= by->signoffs;
        }
    }
    return false;
}

static bool is_passed_over(struct making *making,
                           const struct assay_record *verdict)
{
    const struct assay_id *id;

    for (size_t at = 0; (id = assay_next_earlier(verdict, &at)) != nullptr;) {
        if (store_basis_passes_over_versions(making->visit->view, id)) {
            return true;
        }
    }
    return false;
}

/* Whether a record is of a counted team, and was public. */
static bool was_for_readers(struct making *making,
                            const struct assay_record *record)
{
    const struct assay_authority *by = author_of(making, record);
    struct assay_publication publication;

    return by != NULL && present_visit_shows_team(making->visit, &by->team) &&
           is_ok(making, assay_publication_find(
                             store_view_logs(making->visit->view),
                             making->validity, record, &publication)) &&
           publication.was_public;
}

/* A record that the room does not show still comes, as an envelope without
 * words, if it changes how another record counts, or is part of the check's
 * history. */
static bool belongs(void *context, const struct store_row *row)
{
    struct making *making = context;

    if (present_visit_shows(making->visit, row)) {
        return true;
    }
    switch (row->record.payload.kind) {
    case ASSAY_KIND_ENDORSE:
    case ASSAY_KIND_RETRACT:
        return is_on_own(making, &row->record);
    case ASSAY_KIND_CHALLENGE:
        return assay_record_about(&row->record, ASSAY_REL_REVIEWS) != NULL &&
               is_on_own(making, &row->record) &&
               was_for_readers(making, &row->record);
    case ASSAY_KIND_VERDICT:
        return (was_for_readers(making, &row->record) ||
                takes_back(making, &row->record)) &&
               !is_passed_over(making, &row->record);
    default:
        return false;
    }
}

static void write_hash(struct assay_cbor_writer *out, const uint8_t *hash)
{
    assay_cbor_write_bytes(out, (struct assay_bytes){hash, ASSAY_HASH_SIZE});
}

/* RECORDS 10.5: "[ "passage", [ id, place, total, first, lines, hashes ] ]" */
static void add_passage(struct making *making, const struct assay_id *id,
                        size_t index, const struct assay_place *place,
                        struct assay_cbor_writer *out)
{
    struct web_passage passage;

    /* Passages must not crowd out records. */
    if (out->len > out->cap / 2 || making->read_len > READ_MAX ||
        place->text_quote.rule == 0) {
        return;
    }
    const enum assay_err err =
        web_passage_open_signed(making->visit, place, &passage);

    /* A damaged page costs only its passage. */
    if (err == ASSAY_E_CORRUPT || !is_ok(making, err)) {
        return;
    }
    making->read_len += passage.page_len;
    if (passage.lines.data != NULL) {
        assay_proof_write_word(out, ASSAY_PROOF_PASSAGE);
        assay_cbor_write_array(out, 6);
        write_hash(out, id->hash);
        assay_cbor_write_uint(out, index);
        assay_cbor_write_uint(out, passage.line_count);
        assay_cbor_write_uint(out, passage.first_line);
        assay_cbor_write_text(out, passage.lines);
        assay_cbor_write_array(out, passage.path.len / ASSAY_HASH_SIZE);
        for (size_t at = 0; at < passage.path.len; at += ASSAY_HASH_SIZE) {
            write_hash(out, passage.path.data + at);
        }
    }
    web_passage_close(&passage);
}

static void add_passages(struct making *making,
                         const struct assay_record *record,
                         struct assay_cbor_writer *out)
{
    struct assay_source source;
    struct assay_claim claim;

    if (record->payload.kind == ASSAY_KIND_SOURCE &&
        assay_source_read(record->body, &source, NULL) == ASSAY_OK) {
        add_passage(making, &record->id, 0, &source.place, out);
    }
    if (record->payload.kind == ASSAY_KIND_CLAIM &&
        assay_claim_read(record->body, &claim, NULL) == ASSAY_OK) {
        for (size_t i = 0; i < claim.place_count; i++) {
            add_passage(making, &record->id, i, &claim.places[i], out);
        }
    }
}

/* RECORDS 10.5: "[ "withheld", id ]" */
static void add_if_withheld(struct making *making, const struct store_row *row,
                            struct assay_cbor_writer *out)
{
    if (row->record.body.data == NULL &&
        (row->is_erased || !present_visit_shows(making->visit, row)) &&
        was_for_readers(making, &row->record)) {
        assay_proof_write_word(out, ASSAY_PROOF_WITHHELD);
        write_hash(out, row->record.id.hash);
    }
}

/* A verdict itself, or a claim's links to earlier wordings. */
static void add_withheld(struct making *making,
                         const struct assay_record *record,
                         struct assay_cbor_writer *out)
{
    struct store_view *view = making->visit->view;
    struct store_row row;
    uint64_t cursor = 0;

    if (record->payload.kind == ASSAY_KIND_VERDICT &&
        record->body.data == NULL &&
        is_ok(making, store_view_by_id(view, &record->id, &row))) {
        add_if_withheld(making, &row, out);
    }
    while (record->payload.kind == ASSAY_KIND_CLAIM &&
           is_ok(making, store_refs_next(view, &record->id, ASSAY_KIND_LINK,
                                         &cursor, &row))) {
        if (assay_record_is_on(&row.record, &record->id) &&
            assay_record_about(&row.record, ASSAY_REL_REPLACES) != NULL) {
            add_if_withheld(making, &row, out);
        }
    }
}

static void add_items(void *context, const struct assay_record *record,
                      struct assay_cbor_writer *out)
{
    struct making *making = context;
    uint64_t kind = record->payload.kind;

    if (kind == ASSAY_KIND_FOUND &&
        !present_visit_shows_team(making->visit, &record->id)) {
        assay_proof_write_word(out, ASSAY_PROOF_UNCOUNTED);
        write_hash(out, record->id.hash);
    }
    if (kind == ASSAY_KIND_CAPTURE && !making->visit->room->is_static &&
        present_visit_releases(making->visit, &record->id)) {
        assay_proof_write_word(out, "released");
        write_hash(out, record->id.hash);
    }
    if (record->body.data != NULL && !assay_body_is_malformed(record)) {
        add_passages(making, record, out);
    }
    add_withheld(making, record, out);
}

static bool is_shown(struct making *making, const struct store_row *claim)
{
    return present_visit_shows(making->visit, claim);
}

static bool has_fallen(struct making *making, const struct store_row *claim)
{
    return author_of(making, &claim->record) == NULL &&
           store_visibility_may_have_shown(making->visit->visibility,
                                           &claim->record);
}

static bool picks_nothing(void *context, const struct store_row *row)
{
    (void)context;
    (void)row;
    return false;
}

/* Adds a proof to out, unless its making has failed with err, and clears it. */
static enum assay_err hand_over(enum assay_err err, struct store_proof *proof,
                                struct assay_buffer *out)
{
    if (err == ASSAY_OK) {
        assay_buffer_add(out, (struct assay_bytes){proof->bytes, proof->len});
        err = assay_buffer_err(out);
    }
    store_proof_clear(proof);
    return err;
}

static enum assay_err
make(struct making *making, const struct assay_id *claim,
     bool (*is_given)(struct making *making, const struct store_row *claim),
     const struct store_prove_options *options, struct assay_buffer *out)
{
    struct present_visit *visit = making->visit;
    struct store_proof proof = {0};
    struct store_row row;
    enum assay_err err = store_view_validity(visit->view, &making->validity);

    if (err == ASSAY_OK) {
        err = store_view_by_id(visit->view, claim, &row);
    }
    if (err == ASSAY_OK) {
        err = row.record.payload.kind == ASSAY_KIND_CLAIM &&
                      is_given(making, &row)
                  ? store_prove_with(visit->view, claim, options, &proof)
                  : ASSAY_E_NOT_FOUND;
    }
    if (!is_ok(making, present_visit_err(visit)) || making->err != ASSAY_OK) {
        err = making->err;
    }
    return hand_over(err, &proof, out);
}

enum assay_err web_proof_make(struct present_visit *visit,
                              const struct assay_id *claim,
                              struct assay_buffer *out)
{
    struct making making = {.visit = visit};
    struct store_prove_options options = {.filter = {belongs, &making},
                                          .add_items = add_items};

    options.desk = present_visit_desk(visit);
    options.teams = present_visit_teams(visit, &options.team_count);
    return make(&making, claim, is_shown, &options, out);
}

enum assay_err web_proof_make_revocation(struct present_visit *visit,
                                         const struct assay_id *claim,
                                         struct assay_buffer *out)
{
    const struct store_prove_options options = {
        .filter = {picks_nothing, NULL}};

    return make(&(struct making){.visit = visit}, claim, has_fallen, &options,
                out);
}

enum assay_err web_proof_make_takedown(struct present_visit *visit,
                                       const struct assay_id *claim,
                                       struct assay_buffer *out)
{
    struct store_takedown takedown;
    struct store_proof proof = {0};
    enum assay_err err = web_takedowns_find(visit, claim, &takedown);

    if (err == ASSAY_OK) {
        err = store_prove_takedown(visit->view, claim, &proof);
    }
    if (present_visit_err(visit) != ASSAY_OK) {
        err = present_visit_err(visit);
    }
    return hand_over(err, &proof, out);
}

/* The answer about a founding record tells the room's own partners whether it
 * still learns of that team's corrections. Rooms that ask each other must not
 * both say yes. */
static bool gives_change(struct store_visibility *room,
                         const struct assay_record *record)
{
    struct store_former_state state = {.team = record->id};

    if (record->payload.kind == ASSAY_KIND_FOUND &&
        store_visibility_is_ok(room,
                               store_former_state_get(room->view, &state)) &&
        state.is_shown) {
        return state.cut_off_s == 0 && !state.is_detour;
    }
    return store_visibility_may_have_shown(room, record);
}

enum assay_err web_proof_make_change(struct present_visit *visit,
                                     const struct assay_id *id,
                                     struct assay_buffer *out)
{
    struct store_view *view = visit->visibility->view;
    struct store_visibility uncovered = {.ledger = visit->room->ledger,
                                         .view = view,
                                         .team = visit->room->team,
                                         .ignores_covers = true};
    struct store_proof proof = {0};
    struct assay_bytes kept = ASSAY_BYTES_NONE;
    struct store_row row;
    enum assay_err err = store_view_by_id(view, id, &row);

    if (err == ASSAY_OK && !gives_change(&uncovered, &row.record)) {
        err = uncovered.err != ASSAY_OK ? uncovered.err : ASSAY_E_NOT_FOUND;
    }
    store_visibility_clear(&uncovered);
    if (err != ASSAY_OK) {
        return err;
    }
    err = store_proof_find_kept(view, id, &kept);
    if (err == ASSAY_E_NOT_FOUND) {
        return hand_over(store_prove_change(view, id, &proof), &proof, out);
    }
    assay_buffer_add(out, kept);
    return err == ASSAY_OK ? assay_buffer_err(out) : err;
}

enum assay_err web_proof_make_team(struct present_visit *visit,
                                   const struct assay_id *team,
                                   struct assay_buffer *out)
{
    struct store_proof proof = {0};
    enum assay_err err = store_prove_team(visit->view, team, &proof);

    if (present_visit_err(visit) != ASSAY_OK) {
        err = present_visit_err(visit);
    }
    return hand_over(err, &proof, out);
}
