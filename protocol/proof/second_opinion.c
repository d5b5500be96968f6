/* SPDX-License-Identifier: Apache-2.0 */
#include "second_opinion.h"

#include "../rules/endorsement.h"
#include "../rules/holding.h"
#include "../rules/retraction.h"
#include "proof_form.h"
#include "proof_write.h"

#include <stdlib.h>

struct pair {
    const struct assay_proof *first;
    const struct assay_proof *merged;
};

static void copy_paths(const struct assay_proof *proof,
                       struct assay_proof_writer *writer)
{
    struct assay_bytes path;

    for (size_t cursor = 0;
         assay_proof_next_item(proof, ASSAY_PROOF_PATH, &cursor, &path);) {
        assay_proof_write_word(&writer->out, ASSAY_PROOF_PATH);
        assay_cbor_write_raw(&writer->out, path);
    }
}

/* Another room must not bring in teams of its choice. */
static bool is_of_known_team(const struct assay_proof *first,
                             const struct assay_proof *other,
                             const struct assay_record *record)
{
    struct assay_validity_result by;

    return assay_validity_of(assay_proof_validity(other), record, &by) ==
               ASSAY_OK &&
           by.authority != NULL &&
           assay_proof_find(first, &by.authority->team) != NULL;
}

static void copy_records(const struct assay_proof *first,
                         const struct assay_proof *other,
                         struct assay_proof_writer *writer)
{
    for (size_t i = 0; i < assay_proof_record_count(first); i++) {
        const struct assay_record *record = assay_proof_record(first, i);
        const struct assay_record *twin = assay_proof_find(other, &record->id);

        assay_proof_write_record(
            writer, record->body.data == NULL && twin != NULL ? twin : record);
    }
    for (size_t i = 0; i < assay_proof_record_count(other); i++) {
        const struct assay_record *record = assay_proof_record(other, i);

        if (assay_proof_find(first, &record->id) == NULL &&
            is_of_known_team(first, other, record)) {
            assay_proof_write_record(writer, record);
        }
    }
}

enum assay_err assay_proof_merge(const struct assay_proof *first,
                                 const struct assay_proof *other,
                                 struct assay_buffer *file)
{
    struct assay_proof_writer writer;
    struct assay_bytes whole;
    uint8_t *space = malloc(ASSAY_PROOF_MAX);

    if (space == NULL) {
        return ASSAY_E_NOMEM;
    }
    assay_proof_write_begin(&writer, space, ASSAY_PROOF_MAX,
                            &assay_proof_claim(first)->id);
    copy_records(first, other, &writer);
    copy_paths(first, &writer);
    copy_paths(other, &writer);
    enum assay_err err = assay_proof_write_end(&writer, &whole);

    if (err == ASSAY_OK) {
        assay_buffer_add(file, whole);
        err = assay_buffer_err(file);
    }
    free(space);
    return err;
}

static bool is_retracted(const struct assay_proof *proof,
                         const struct assay_id *id)
{
    const struct assay_record *record = assay_proof_find(proof, id);
    struct assay_proof_item item;

    return record != NULL &&
           assay_proof_judge(proof, record, &item) == ASSAY_OK &&
           item.is_retracted;
}

static bool retracts(const struct pair *pair, const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    const struct assay_record *target =
        on == NULL ? NULL : assay_proof_find(pair->first, on);
    struct assay_validity *validity = assay_proof_validity(pair->merged);
    struct assay_validity_result of;
    struct assay_record retraction;

    return target != NULL && target->payload.kind != ASSAY_KIND_DESK &&
           !is_retracted(pair->first, on) &&
           assay_validity_of(validity, target, &of) == ASSAY_OK &&
           of.authority != NULL &&
           assay_retraction_find(assay_proof_view(pair->merged), validity,
                                 target, of.authority,
                                 &retraction) == ASSAY_OK &&
           assay_id_equal(&retraction.id, &record->id);
}

static bool ends_grant(const struct pair *pair,
                       const struct assay_proof_item *item)
{
    const struct assay_record *record = item->record;
    struct assay_grant grant = {.target = record->payload.auth};
    const struct assay_authority *of = NULL;

    return assay_proof_find(pair->first, &record->id) == NULL &&
           (record->payload.kind == ASSAY_KIND_ROTATE ||
            assay_grant_read(record->payload.kind, record->payload.grant,
                             &grant, NULL) == ASSAY_OK) &&
           assay_validity_authority(assay_proof_validity(pair->first),
                                    &grant.target, &of) == ASSAY_OK &&
           of != NULL &&
           assay_id_equal(&of->team, &item->validity.authority->team);
}

/* Whether a verdict has its effect in a proof: it counts, or at least takes
 * another one back. */
static bool has_effect(const struct assay_proof *proof,
                       const struct assay_id *id)
{
    const struct assay_record *verdict = assay_proof_find(proof, id);
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_validity *validity = assay_proof_validity(proof);
    struct assay_proof_item item;
    size_t signoffs = 0;
    bool defers = true;

    return verdict != NULL &&
           (verdict->body.data != NULL ||
            assay_record_about(verdict, ASSAY_REL_SUPERSEDES) != NULL) &&
           assay_proof_judge(proof, verdict, &item) == ASSAY_OK &&
           item.validity.state == ASSAY_STANDS && !item.is_retracted &&
           assay_endorsement_count(view, validity, id, item.validity.authority,
                                   &signoffs) == ASSAY_OK &&
           signoffs >= item.validity.authority->signoffs &&
           assay_holding_defers(view, validity, verdict, &defers) == ASSAY_OK &&
           !defers;
}

/* One without words may be of a team that the room does not count. */
static bool is_verdict_of(const struct assay_proof *proof,
                          const struct assay_record *record,
                          const struct assay_id *team)
{
    struct assay_validity_result by;

    return record != NULL && record->payload.kind == ASSAY_KIND_VERDICT &&
           record->body.data != NULL &&
           assay_validity_of(assay_proof_validity(proof), record, &by) ==
               ASSAY_OK &&
           by.authority != NULL && assay_id_equal(&by.authority->team, team);
}

static bool corrects(const struct assay_proof *first,
                     const struct assay_proof_item *item)
{
    const struct assay_payload *payload = &item->record->payload;

    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_SUPERSEDES &&
            is_verdict_of(first, assay_proof_find(first, &payload->about[i].id),
                          &item->validity.authority->team)) {
            return true;
        }
    }
    return false;
}

static bool has_sibling(const struct assay_proof *first,
                        const struct assay_proof_item *item)
{
    const struct assay_log_view *view = assay_proof_view(first);
    const struct assay_id *claim =
        assay_record_about(item->record, ASSAY_REL_ON);
    struct assay_record other;
    uint64_t cursor = 0;

    while (claim != NULL &&
           view->next_naming(view->context, claim, ASSAY_KIND_VERDICT, &cursor,
                             &other) == ASSAY_OK) {
        if (is_verdict_of(first, &other, &item->validity.authority->team)) {
            return true;
        }
    }
    return false;
}

static bool adds_words(const struct pair *pair,
                       const struct assay_record *record)
{
    const struct assay_record *twin =
        assay_proof_find(pair->first, &record->id);

    return record->body.data != NULL && twin != NULL && twin->body.data == NULL;
}

static bool is_left_out(const struct pair *pair,
                        struct assay_omission *omission)
{
    const struct assay_proof_item *item = &omission->item;
    const struct assay_id *id = &item->record->id;

    switch (item->record->payload.kind) {
    case ASSAY_KIND_RETRACT:
        omission->sort = ASSAY_OMITS_RETRACTION;
        return retracts(pair, item->record);
    case ASSAY_KIND_REVOKE:
    case ASSAY_KIND_ROTATE:
        omission->sort = ASSAY_OMITS_REVOCATION;
        return ends_grant(pair, item);
    case ASSAY_KIND_VERDICT:
        omission->sort = corrects(pair->first, item) ? ASSAY_OMITS_CORRECTION
                                                     : ASSAY_OMITS_VERDICT;
        return has_effect(pair->merged, id) &&
               (!has_effect(pair->first, id) ||
                adds_words(pair, item->record)) &&
               (omission->sort == ASSAY_OMITS_CORRECTION ||
                has_sibling(pair->first, item));
    default:
        return false;
    }
}

enum assay_err assay_proof_omissions(const struct assay_proof *first,
                                     const struct assay_proof *merged,
                                     struct assay_buffer *omissions)
{
    const struct pair pair = {first, merged};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < assay_proof_record_count(merged);
         i++) {
        struct assay_omission omission = {.sort = ASSAY_OMITS_VERDICT};

        err = assay_proof_judge(merged, assay_proof_record(merged, i),
                                &omission.item);
        if (err == ASSAY_OK && omission.item.validity.state == ASSAY_STANDS &&
            is_left_out(&pair, &omission)) {
            assay_buffer_add(omissions,
                             (struct assay_bytes){(const uint8_t *)&omission,
                                                  sizeof(omission)});
        }
    }
    return err == ASSAY_OK ? assay_buffer_err(omissions) : err;
}

bool assay_proof_counts_team(const struct assay_proof *proof,
                             const struct assay_id *team)
{
    struct assay_cbor_reader reader;
    struct assay_bytes value;

    for (size_t cursor = 0; assay_proof_next_item(proof, ASSAY_PROOF_UNCOUNTED,
                                                  &cursor, &value);) {
        struct assay_id id = {{0}};

        assay_cbor_reader_init(&reader, value);
        assay_cbor_read_fixed(&reader, id.hash, ASSAY_ID_SIZE);
        if (assay_id_equal(&id, team)) {
            return false;
        }
    }
    return assay_proof_find(proof, team) != NULL;
}

const char *assay_omission_name(enum assay_omission_sort sort)
{
    static const char *const names[] = {[ASSAY_OMITS_RETRACTION] = "retraction",
                                        [ASSAY_OMITS_CORRECTION] = "correction",
                                        [ASSAY_OMITS_VERDICT] = "verdict",
                                        [ASSAY_OMITS_REVOCATION] =
                                            "revocation"};

    return names[sort];
}
