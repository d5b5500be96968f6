/* SPDX-License-Identifier: Apache-2.0 */
/*
 * First come the records that bear on the claim, then those that give their
 * authors authority or end it.
 */
#include "prove.h"

#include "../chain/basis.h"
#include "../chain/wordings.h"
#include "../desk/gate.h"
#include "../internal.h"
#include "../log.h"
#include "../refs.h"
#include "../rows.h"
#include "../teams/rooms.h"
#include "evidence.h"
#include "protocol/proof/proof_form.h"
#include "protocol/proof/proof_write.h"
#include "protocol/rules/alliance.h"
#include "protocol/rules/decisions.h"
#include "protocol/rules/joining.h"
#include "protocol/rules/overtaken.h"
#include "protocol/rules/profile.h"
#include "protocol/rules/publication.h"
#include "protocol/rules/team_name.h"
#include "prove_change.h"
#include "prove_paths.h"
#include "prove_receipts.h"
#include "system/array.h"

#include <stdlib.h>

struct maker {
    enum assay_err (*add_subject)(struct maker *maker,
                                  const struct assay_id *subject);
    const struct store_prove_options *options;
    bool is_wordless;
    struct store_evidence_choice choice;
    struct store_view *view;
    struct assay_validity *validity;
    struct store_lsn_set records;
    size_t step_count;
    struct assay_buffer receipts;
    struct assay_proof_writer writer;
};

static enum assay_err add_id(struct maker *maker, const struct assay_id *id)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(maker->view, id, &row);

    return err == ASSAY_OK ? store_lsn_set_add(&maker->records, row.lsn) : err;
}

/* Adds the record that says what a team is called. */
static enum assay_err add_name(struct maker *maker, const struct assay_id *team)
{
    struct assay_bytes name;
    struct assay_id from;
    enum assay_err err = assay_team_name(store_view_logs(maker->view),
                                         maker->validity, team, &name, &from);

    if (err == ASSAY_OK) {
        return add_id(maker, &from);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Adds the records that give a team's words for the ratings at a time. */
static enum assay_err add_words(struct maker *maker,
                                const struct assay_id *team, uint64_t time_s)
{
    struct assay_profile_now then;
    enum assay_err err = assay_profile_find_at(
        store_view_logs(maker->view), maker->validity, team, time_s, &then);

    for (size_t i = 1; err == ASSAY_OK && i <= ASSAY_RATING_COUNT; i++) {
        if (!assay_id_equal(&then.word_from[i], &(struct assay_id){})) {
            err = add_id(maker, &then.word_from[i]);
        }
    }
    return err;
}

static enum assay_err add_words_of(struct maker *maker,
                                   const struct assay_record *verdict)
{
    const struct assay_authority *author = NULL;
    enum assay_err err = assay_validity_authority(
        maker->validity, assay_record_log(verdict), &author);

    if (err != ASSAY_OK || author == NULL) {
        return err == ASSAY_E_AUTH ? ASSAY_OK : err;
    }
    return add_words(maker, &author->team, verdict->payload.time_s);
}

/* Adds the records that end a grant. */
static enum assay_err add_endings(struct maker *maker,
                                  const struct assay_id *grant)
{
    struct assay_id by;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK; at++) {
        err = assay_validity_ending(maker->validity, grant, at, &by);
        if (err == ASSAY_OK) {
            err = add_id(maker, &by);
        }
    }
    /* A member record that is not a root's grants nothing. */
    return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_AUTH ? ASSAY_OK : err;
}

static bool is_counted(void *context, const struct assay_id *team)
{
    const struct store_prove_options *options =
        ((const struct maker *)context)->options;

    return system_array_has_id(options->teams, options->team_count, team);
}

/* An edit that was let out is not overtaken by the retraction that it missed.
 */
static enum assay_err add_admissions(struct maker *maker,
                                     const struct assay_record *record)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err =
        assay_overtaken_base(record) != NULL ? ASSAY_OK : ASSAY_E_NOT_FOUND;

    while (err == ASSAY_OK &&
           (err = store_refs_next(maker->view, &record->id, ASSAY_KIND_PUBLISH,
                                  &lsn, &row)) == ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_ADMITS, &record->id)) {
            err = add_id(maker, &row.record.id);
        }
    }
    return assay_allow_not_found(err);
}

/* Adds the publish record that dates a claim or verdict. */
static enum assay_err add_date(struct maker *maker,
                               const struct assay_record *record)
{
    struct assay_publication publication;
    const enum assay_err err = assay_publication_find(
        store_view_logs(maker->view), maker->validity, record, &publication);

    return err == ASSAY_OK && publication.has_release
               ? add_id(maker, &publication.release)
               : err;
}

static bool is_signed_by(struct maker *maker, const struct assay_id *id,
                         const struct assay_id *team)
{
    struct assay_validity_result by;
    struct store_row row;

    return store_view_by_id(maker->view, id, &row) == ASSAY_OK &&
           assay_validity_of(maker->validity, &row.record, &by) == ASSAY_OK &&
           by.authority != NULL && assay_id_equal(&by.authority->team, team);
}

/* Adds the records of a kind that a record's own team or counted teams have
 * signed on it. */
static enum assay_err add_counted_on(struct maker *maker,
                                     const struct assay_id *id,
                                     enum assay_kind kind)
{
    struct assay_validity_result by;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && (err = store_refs_next(maker->view, id, kind,
                                                     &lsn, &row)) == ASSAY_OK) {
        err = assay_validity_of(maker->validity, &row.record, &by);
        if (err == ASSAY_OK && by.authority != NULL &&
            (is_counted(maker, &by.authority->team) ||
             is_signed_by(maker, id, &by.authority->team))) {
            err = store_lsn_set_add(&maker->records, lsn);
        }
    }
    return assay_allow_not_found(err);
}

/* Adds since when readers have had a record, and whether they still may. */
static enum assay_err add_history(struct maker *maker,
                                  const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;

    if (kind == ASSAY_KIND_TAKEDOWN) {
        return add_counted_on(maker, &record->id, ASSAY_KIND_RETRACT);
    }
    if (kind != ASSAY_KIND_CLAIM && kind != ASSAY_KIND_VERDICT) {
        return ASSAY_OK;
    }
    const enum assay_err err = add_date(maker, record);
    return err == ASSAY_OK
               ? add_counted_on(maker, &record->id, ASSAY_KIND_TAKEDOWN)
               : err;
}

/* Adds what decides whether a record stands, and who speaks in it. */
static enum assay_err add_authority(struct maker *maker, uint64_t lsn)
{
    struct store_row row;
    enum assay_err err = store_view_by_lsn(maker->view, lsn, &row);
    const struct assay_record *record = &row.record;

    if (err == ASSAY_OK) {
        err = store_lsn_set_add(&maker->records, row.log_lsn);
    }
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_MEMBER) {
        err = add_endings(maker, &record->id);
    }
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_MEMBER) {
        err = store_evidence_byline(maker->view, &record->id, &maker->records);
    }
    if (err == ASSAY_OK && assay_kind_is_root(record->payload.kind)) {
        err =
            store_evidence_rotations(maker->view, &record->id, &maker->records);
    }
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_ROTATE) {
        err = add_id(maker, &record->payload.auth);
    }
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_FOUND) {
        err = add_name(maker, &record->id);
    }
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_FOUND) {
        err = add_words(maker, &record->id, UINT64_MAX);
    }
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_VERDICT) {
        err = add_words_of(maker, record);
    }
    if (err == ASSAY_OK) {
        err = add_admissions(maker, record);
    }
    if (err == ASSAY_OK && (record->body.data == NULL || maker->is_wordless ||
                            record->payload.kind == ASSAY_KIND_PAGE_NOTICE)) {
        err = store_evidence_release(maker->view, record, &maker->records);
    }
    return err == ASSAY_OK ? add_history(maker, record) : err;
}

static enum assay_err add_grant_if_fallen(struct maker *maker,
                                          const struct store_row *row)
{
    struct assay_validity_result by;
    const enum assay_err err =
        assay_validity_of(maker->validity, &row->record, &by);

    return err == ASSAY_OK && by.state != ASSAY_STANDS &&
                   by.authority != NULL &&
                   is_counted(maker, &by.authority->team)
               ? store_lsn_set_add(&maker->records, row->log_lsn)
               : err;
}

/* A verdict that fell, or lost a sign-off, may be left out. Its grant still
 * brings the revocation, for a reader who holds a proof with that verdict. */
static enum assay_err add_fallen_grants(struct maker *maker,
                                        const struct assay_id *claim)
{
    struct store_row verdict;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(maker->view, claim, ASSAY_KIND_VERDICT, &lsn,
                                  &verdict)) == ASSAY_OK) {
        uint64_t cursor = 0;

        for (row = verdict; err == ASSAY_OK;) {
            err = add_grant_if_fallen(maker, &row);
            err = err == ASSAY_OK
                      ? store_refs_next(maker->view, &verdict.record.id,
                                        ASSAY_KIND_ENDORSE, &cursor, &row)
                      : err;
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_evidence(struct maker *maker,
                                   const struct assay_id *claim)
{
    struct store_witness_search search = {
        .view = maker->view, .accepts = is_counted, .context = maker};
    enum assay_err err = store_evidence_gather(maker->view, claim,
                                               &maker->choice, &maker->records);

    if (err == ASSAY_OK) {
        err = add_fallen_grants(maker, claim);
    }
    if (err == ASSAY_OK) {
        err = store_prove_gather_receipts(&search, &maker->records,
                                          &maker->receipts);
    }
    store_witness_search_clear(&search);
    return err;
}

/* Adds a desk record, and what gives its team's site and alliance. */
static enum assay_err add_contact(struct maker *maker,
                                  const struct assay_id *desk)
{
    const struct assay_log_view *logs = store_view_logs(maker->view);
    struct assay_alliance alliance;
    struct assay_profile_now now;
    struct store_row row;
    enum assay_err err = store_view_by_id(maker->view, desk, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_id *team = assay_record_about(&row.record, ASSAY_REL_ON);

    err = team == NULL ? ASSAY_E_AUTH
                       : assay_profile_find_at(logs, maker->validity, team,
                                               UINT64_MAX, &now);
    if (err == ASSAY_OK &&
        !assay_id_equal(&now.url_from, &(struct assay_id){})) {
        err = add_id(maker, &now.url_from);
    }
    if (err == ASSAY_OK && assay_alliance_find(logs, maker->validity, team,
                                               &alliance) == ASSAY_OK) {
        err = add_id(maker, &alliance.record.id);
    }
    return err == ASSAY_OK ? add_id(maker, desk) : err;
}

/* Adds a found record, and the records that give or remove its team's texts. */
static enum assay_err add_texts(struct maker *maker,
                                const struct assay_id *team)
{
    struct assay_team_texts_now now;
    enum assay_err err = assay_profile_find_texts(store_view_logs(maker->view),
                                                  maker->validity, team, &now);

    for (size_t i = 0; err == ASSAY_OK && i < ASSAY_TEAM_TEXT_COUNT; i++) {
        if (now.texts.items[i].data != NULL) {
            err = add_id(maker, &now.from[i]);
        }
    }
    return err == ASSAY_OK ? add_id(maker, team) : err;
}

/* ASSAY_E_NOT_FOUND unless a claim's own team has a takedown in force on it. */
static enum assay_err find_own_takedown(struct maker *maker,
                                        const struct assay_id *claim)
{
    struct assay_decision takedown = {.kind = ASSAY_KIND_TAKEDOWN,
                                      .on = *claim};
    enum assay_err err;

    do {
        err = assay_decision_next(store_view_logs(maker->view), maker->validity,
                                  &takedown);
    } while (err == ASSAY_OK &&
             !is_signed_by(maker, claim, &takedown.by->team));
    return err;
}

static bool is_rewording(struct maker *maker, const struct assay_record *link,
                         const struct assay_id ends[2])
{
    struct assay_publication publication;
    struct assay_validity_result by;
    struct assay_id other;

    return assay_joining_relation(link, &ends[0], &other) ==
               ASSAY_REL_REPLACES &&
           assay_id_equal(&other, &ends[1]) &&
           assay_validity_of(maker->validity, link, &by) == ASSAY_OK &&
           by.state == ASSAY_STANDS &&
           is_signed_by(maker, &other, &by.authority->team) &&
           assay_publication_find(store_view_logs(maker->view), maker->validity,
                                  link, &publication) == ASSAY_OK &&
           publication.was_public;
}

/* Adds a wording, and those between it and the first, with their links. */
static enum assay_err add_wordings(struct maker *maker,
                                   const struct store_lineage_entry *entries,
                                   size_t index)
{
    enum assay_err err = add_id(maker, &entries[index].id);

    for (size_t at = index; err == ASSAY_OK && at != 0;
         at = entries[at].from_index) {
        const struct assay_id ends[2] = {entries[at].id,
                                         entries[entries[at].from_index].id};
        struct store_row link;
        uint64_t lsn = 0;

        do {
            err = store_refs_next(maker->view, &ends[0], ASSAY_KIND_LINK, &lsn,
                                  &link);
        } while (err == ASSAY_OK && !is_rewording(maker, &link.record, ends));
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(&maker->records, lsn);
        }
        if (err == ASSAY_OK) {
            err = add_id(maker, &ends[1]);
        }
    }
    return err;
}

/* Adds the nearest wording that was taken down, which brings its takedown. */
static enum assay_err add_taken_down(struct maker *maker,
                                     const struct assay_id *claim)
{
    struct store_lineage all;
    enum assay_err err =
        store_wordings_list(maker->view, claim, STORE_EVER_PUBLIC, &all);

    if (err == ASSAY_OK) {
        err = ASSAY_E_NOT_FOUND;
    }
    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < all.count; i++) {
        err = find_own_takedown(maker, &all.entries[i].id);
        if (err == ASSAY_OK) {
            err = add_wordings(maker, all.entries, i);
        }
    }
    store_lineage_clear(&all);
    return err;
}

static enum assay_err add_change(struct maker *maker, const struct assay_id *id)
{
    return store_change_gather(maker->view, id, &maker->records);
}

static enum assay_err gather(struct maker *maker,
                             const struct assay_id *subject)
{
    enum assay_err err = maker->add_subject(maker, subject);

    for (size_t at = 0; err == ASSAY_OK && at < maker->records.count; at++) {
        err = add_authority(maker, maker->records.list[at]);
    }
    store_lsn_set_sort(&maker->records);
    return err;
}

static void write_id(struct maker *maker, const char *word,
                     const struct assay_id *id)
{
    assay_proof_write_word(&maker->writer.out, word);
    assay_cbor_write_bytes(&maker->writer.out,
                           (struct assay_bytes){id->hash, ASSAY_ID_SIZE});
}

/* The proof may lack the takedown of a basis, and lacks its rating. */
static enum assay_err write_if_stale(struct maker *maker,
                                     const struct assay_record *record)
{
    struct assay_validity_result by = {.authority = NULL};
    struct assay_basis basis = {.is_stale = false};
    enum assay_err err = ASSAY_OK;

    if (assay_record_about(record, ASSAY_REL_RESTS_ON) != NULL) {
        err = assay_validity_of(maker->validity, record, &by);
    }
    if (err == ASSAY_OK && by.authority != NULL) {
        err = store_basis_find(maker->view, record, by.authority, &basis);
    }
    if (basis.is_stale && basis.state == ASSAY_BASIS_HOLDS) {
        write_id(maker, ASSAY_PROOF_STALE, &record->id);
    }
    return err;
}

static enum assay_err write_records(struct maker *maker)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t at = 0; err == ASSAY_OK && at < maker->records.count; at++) {
        err = store_view_by_lsn(maker->view, maker->records.list[at], &row);
        if (err == ASSAY_OK) {
            err = store_gate_row(maker->view, STORE_AT_HOME, &row);
        }
        if (maker->is_wordless) {
            row.record.body = ASSAY_BYTES_NONE;
        } else if (err == ASSAY_OK && store_row_has_changed_body(&row)) {
            err = ASSAY_E_CORRUPT;
        }
        if (err == ASSAY_OK) {
            assay_proof_write_record(&maker->writer, &row.record);
            err = write_if_stale(maker, &row.record);
        }
        if (err == ASSAY_OK && maker->options->add_items != NULL) {
            maker->options->add_items(maker->options->filter.context,
                                      &row.record, &maker->writer.out);
        }
    }
    return err;
}

static enum assay_err write_rooms(struct maker *maker)
{
    const struct store_prove_options *options = maker->options;
    struct assay_buffer rooms = {0};
    const enum assay_err err =
        options->team_count == 0
            ? ASSAY_OK
            : store_rooms_find(maker->view, options->teams, options->team_count,
                               &rooms);

    for (size_t at = 0; err == ASSAY_OK && at < rooms.len;) {
        const struct assay_bytes room =
            assay_bytes_of((const char *)rooms.data + at);

        assay_proof_write_word(&maker->writer.out, ASSAY_PROOF_ROOM);
        assay_cbor_write_text(&maker->writer.out, room);
        at += room.len + 1;
    }
    assay_buffer_clear(&rooms);
    return err;
}

static enum assay_err make(struct maker *maker, const struct assay_id *subject,
                           struct assay_bytes *file_out)
{
    uint64_t last_lsn = maker->view->last_lsn;
    enum assay_err err = store_view_validity(maker->view, &maker->validity);

    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&maker->records, last_lsn);
    }
    if (err == ASSAY_OK) {
        err = gather(maker, subject);
    }
    if (err == ASSAY_OK) {
        err = write_records(maker);
    }
    if (err == ASSAY_OK) {
        err = store_prove_write_paths(maker->view, &maker->records,
                                      &maker->writer, &maker->step_count);
    }
    if (err == ASSAY_OK) {
        err = write_rooms(maker);
    }
    if (maker->options->desk != NULL) {
        write_id(maker, ASSAY_PROOF_DESK, maker->options->desk);
    }
    if (maker->choice.desk != NULL && maker->choice.others_max != SIZE_MAX) {
        write_id(maker, ASSAY_PROOF_PARTIAL, subject);
    }
    if (err == ASSAY_OK) {
        err = store_prove_write_receipts(maker->view, &maker->receipts,
                                         &maker->writer);
    }
    return err == ASSAY_OK ? assay_proof_write_end(&maker->writer, file_out)
                           : err;
}

/* Finds the team of a claim. */
static enum assay_err check_claim(struct store_view *view,
                                  const struct assay_id *claim,
                                  struct store_log *log_out)
{
    struct store_row row;
    const enum assay_err err = store_view_by_id(view, claim, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    return row.record.payload.kind == ASSAY_KIND_CLAIM
               ? store_log_find(view, assay_record_log(&row.record), log_out)
               : ASSAY_E_AUTH;
}

static enum assay_err prove(struct maker maker, const struct assay_id *subject,
                            struct store_proof *proof_out)
{
    struct assay_bytes file = ASSAY_BYTES_NONE;
    uint8_t *bytes = malloc(ASSAY_PROOF_MAX);

    if (bytes == NULL) {
        return ASSAY_E_NOMEM;
    }
    assay_proof_write_begin(&maker.writer, bytes, ASSAY_PROOF_MAX, subject);
    enum assay_err err = make(&maker, subject, &file);
    if (err == ASSAY_OK) {
        *proof_out = (struct store_proof){bytes, file.len, maker.records.count,
                                          maker.step_count};
    } else {
        free(bytes);
    }
    store_lsn_set_clear(&maker.records);
    assay_buffer_clear(&maker.receipts);
    return err;
}

enum assay_err store_prove_with(struct store_view *view,
                                const struct assay_id *claim,
                                const struct store_prove_options *options,
                                struct store_proof *proof_out)
{
    /* All of other desks' material, as much as a page has, and none. */
    static const size_t others_max[] = {SIZE_MAX, 100, 0};
    struct maker maker = {
        .add_subject = add_evidence, .options = options, .view = view};
    struct store_log log;
    enum assay_err err = check_claim(view, claim, &log);

    err = err == ASSAY_OK ? ASSAY_E_LIMIT : err;
    for (size_t i = 0;
         err == ASSAY_E_LIMIT && i < sizeof(others_max) / sizeof(*others_max);
         i++) {
        maker.choice = (struct store_evidence_choice){
            options->filter, options->desk != NULL ? options->desk : &log.team,
            others_max[i]};
        err = prove(maker, claim, proof_out);
    }
    return err;
}

enum assay_err store_prove_contact(struct store_view *view,
                                   const struct assay_id *desk,
                                   struct store_proof *proof_out)
{
    const struct store_prove_options options = {0};
    const struct maker maker = {
        .add_subject = add_contact, .options = &options, .view = view};

    return prove(maker, desk, proof_out);
}

enum assay_err store_prove_team(struct store_view *view,
                                const struct assay_id *team,
                                struct store_proof *proof_out)
{
    const struct store_prove_options options = {0};
    const struct maker maker = {
        .add_subject = add_texts, .options = &options, .view = view};

    return prove(maker, team, proof_out);
}

enum assay_err store_prove_takedown(struct store_view *view,
                                    const struct assay_id *claim,
                                    struct store_proof *proof_out)
{
    const struct store_prove_options options = {0};
    const struct maker maker = {
        .add_subject = add_taken_down, .options = &options, .view = view};

    return prove(maker, claim, proof_out);
}

enum assay_err store_prove_change(struct store_view *view,
                                  const struct assay_id *id,
                                  struct store_proof *proof_out)
{
    const struct store_prove_options options = {0};
    const struct maker maker = {.add_subject = add_change,
                                .options = &options,
                                .is_wordless = true,
                                .view = view};

    return prove(maker, id, proof_out);
}

void store_proof_clear(struct store_proof *proof)
{
    free(proof->bytes);
    *proof = (struct store_proof){0};
}
