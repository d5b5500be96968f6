/* SPDX-License-Identifier: Apache-2.0 */
#include "proof.h"

#include "../buffer.h"
#include "../check.h"
#include "../rules/endorsement.h"
#include "../rules/holding.h"
#include "../rules/names.h"
#include "../rules/profile.h"
#include "../rules/publication.h"
#include "../rules/retraction.h"
#include "../rules/supersedes.h"
#include "../rules/team_name.h"
#include "../rules/versions.h"
#include "changes.h"
#include "proof_form.h"
#include "proof_read.h"

#include <stdlib.h>

struct assay_proof {
    struct assay_bytes file;
    struct assay_proof_set set;
    struct assay_validity *validity;
    const struct assay_record *claim;
    bool has_desk;
    struct assay_id desk;
};

static enum assay_err open_of_kind(struct assay_bytes file,
                                   enum assay_kind kind,
                                   struct assay_proof **proof_out,
                                   struct assay_fault *fault_out)
{
    struct assay_proof *proof = calloc(1, sizeof(*proof));
    struct assay_id claim;
    enum assay_err err;

    if (proof == NULL) {
        return ASSAY_E_NOMEM;
    }
    proof->file = file;
    assay_proof_set_init(&proof->set);
    err = assay_proof_read(file, kind, &proof->set, &claim, fault_out);
    if (err == ASSAY_OK) {
        proof->claim = assay_proof_set_find(&proof->set, &claim);
        err = assay_validity_new(&proof->set.view, &proof->validity);
    }
    if (err != ASSAY_OK) {
        assay_proof_free(proof);
        return err;
    }
    proof->has_desk = assay_proof_next_id(proof, ASSAY_PROOF_DESK, &(size_t){0},
                                          &proof->desk);
    *proof_out = proof;
    return ASSAY_OK;
}

enum assay_err assay_proof_open(struct assay_bytes file,
                                struct assay_proof **proof_out,
                                struct assay_fault *fault_out)
{
    return open_of_kind(file, ASSAY_KIND_CLAIM, proof_out, fault_out);
}

enum assay_err assay_proof_open_any(struct assay_bytes file,
                                    struct assay_proof **proof_out)
{
    return open_of_kind(file, 0, proof_out, NULL);
}

void assay_proof_free(struct assay_proof *proof)
{
    if (proof == NULL) {
        return;
    }
    assay_validity_free(proof->validity);
    assay_proof_set_clear(&proof->set);
    free(proof);
}

bool assay_proof_next_item(const struct assay_proof *proof, const char *word,
                           size_t *cursor, struct assay_bytes *value_out)
{
    struct assay_cbor_reader reader;

    assay_cbor_reader_init(&reader, proof->file);
    reader.pos = *cursor;
    while (assay_cbor_peek(&reader) == ASSAY_CBOR_ARRAY) {
        struct assay_bytes first = ASSAY_BYTES_NONE;

        (void)assay_cbor_read_array(&reader, 2);
        if (assay_cbor_peek(&reader) == ASSAY_CBOR_TEXT) {
            first = assay_cbor_read_text(&reader, proof->file.len);
        } else {
            (void)assay_cbor_skip(&reader);
        }
        const struct assay_bytes value = assay_cbor_skip(&reader);

        if (assay_bytes_equal(first, assay_bytes_of(word))) {
            *cursor = reader.pos;
            *value_out = value;
            return true;
        }
    }
    return false;
}

bool assay_proof_next_id(const struct assay_proof *proof, const char *word,
                         size_t *cursor, struct assay_id *id_out)
{
    struct assay_cbor_reader reader;
    struct assay_bytes value;

    while (assay_proof_next_item(proof, word, cursor, &value)) {
        assay_cbor_reader_init(&reader, value);
        const struct assay_bytes id =
            assay_cbor_read_bytes(&reader, ASSAY_ID_SIZE);

        if (id.len == ASSAY_ID_SIZE) {
            memcpy(id_out->hash, id.data, id.len);
            return true;
        }
    }
    return false;
}

bool assay_proof_has_id(const struct assay_proof *proof, const char *word,
                        const struct assay_id *id)
{
    struct assay_id named;
    size_t cursor = 0;

    while (assay_proof_next_id(proof, word, &cursor, &named)) {
        if (assay_id_equal(&named, id)) {
            return true;
        }
    }
    return false;
}

const struct assay_id *assay_proof_desk(const struct assay_proof *proof)
{
    return proof->has_desk ? &proof->desk : NULL;
}

const struct assay_record *assay_proof_claim(const struct assay_proof *proof)
{
    return proof->claim;
}

size_t assay_proof_record_count(const struct assay_proof *proof)
{
    return proof->set.record_count;
}

const struct assay_record *assay_proof_record(const struct assay_proof *proof,
                                              size_t index)
{
    ASSAY_CHECK(index < proof->set.record_count);
    return proof->set.records[index];
}

const struct assay_record *assay_proof_find(const struct assay_proof *proof,
                                            const struct assay_id *id)
{
    return assay_proof_set_find(&proof->set, id);
}

size_t assay_proof_step_count(const struct assay_proof *proof)
{
    return proof->set.step_count;
}

const struct assay_log_view *assay_proof_view(const struct assay_proof *proof)
{
    return &proof->set.view;
}

struct assay_validity *assay_proof_validity(const struct assay_proof *proof)
{
    return proof->validity;
}

/* Fills in what follows from who speaks. */
static enum assay_err judge_speaker(const struct assay_proof *proof,
                                    const struct assay_authority *authority,
                                    struct assay_proof_item *item)
{
    const struct assay_log_view *view = &proof->set.view;
    struct assay_record retraction;
    enum assay_err err = assay_team_name(
        view, proof->validity, &authority->team, &item->team_name, NULL);

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = assay_names_of(view, proof->validity, authority, &item->member_name);
    if (err != ASSAY_OK) {
        return err;
    }
    err = assay_retraction_find(view, proof->validity, item->record, authority,
                                &retraction);
    item->is_retracted = err == ASSAY_OK;
    item->is_blacked_out =
        item->is_retracted && assay_retraction_blacks_out(&retraction);
    return err == ASSAY_E_NOT_FOUND
               ? assay_review_find(view, proof->validity, item->record,
                                   authority, &item->review)
               : err;
}

enum assay_err assay_proof_judge(const struct assay_proof *proof,
                                 const struct assay_record *record,
                                 struct assay_proof_item *item_out)
{
    struct assay_proof_item item = {
        .record = record,
        .is_malformed = assay_body_is_malformed(record),
    };
    enum assay_err err =
        assay_validity_of(proof->validity, record, &item.validity);

    if (err == ASSAY_OK && item.validity.authority != NULL) {
        err = judge_speaker(proof, item.validity.authority, &item);
    }
    if (err == ASSAY_OK) {
        *item_out = item;
    }
    return err;
}

/* Fills in what the standing needs to know of a verdict. */
static enum assay_err find(const struct assay_proof *proof,
                           struct assay_proof_verdict *verdict)
{
    const struct assay_record *record = verdict->item.record;
    const struct assay_authority *authority = verdict->item.validity.authority;
    struct assay_finding *finding = &verdict->finding;
    const enum assay_err err = assay_supersedes_read(
        &proof->set.view, proof->validity, record, finding);

    finding->rating = verdict->verdict.rating;
    finding->is_accepted = authority != NULL;
    finding->is_erased = verdict->verdict.rating == 0;
    finding->about = record->payload.about;
    finding->about_count = record->payload.about_count;
    return err == ASSAY_OK && authority != NULL
               ? assay_endorsement_count(&proof->set.view, proof->validity,
                                         &finding->id, authority,
                                         &verdict->signoff_count)
               : err;
}

static enum assay_err find_word_and_basis(const struct assay_proof *proof,
                                          const struct assay_authority *of,
                                          struct assay_proof_verdict *verdict)
{
    struct assay_profile_now now;
    uint64_t signed_s = 0;
    enum assay_err err = assay_publication_first_signed(
        &proof->set.view, proof->validity, verdict->item.record, &signed_s);

    if (err == ASSAY_OK) {
        err = assay_profile_find_at(&proof->set.view, proof->validity,
                                    &of->team, signed_s, &now);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (verdict->word.data == NULL) {
        verdict->word = now.profile.words[verdict->verdict.rating];
    }
    err = assay_basis_find(&proof->set.view, proof->validity,
                           verdict->item.record, of, &verdict->basis);
    if (err == ASSAY_OK && verdict->basis.is_repeat &&
        assay_proof_has_id(proof, ASSAY_PROOF_STALE,
                           &verdict->item.record->id)) {
        verdict->basis.is_stale = true;
    }
    return err;
}

static enum assay_err fill_verdict(const struct assay_proof *proof,
                                   const struct assay_record *record,
                                   struct assay_proof_verdict *verdict)
{
    enum assay_err err = assay_proof_judge(proof, record, &verdict->item);

    if (err == ASSAY_OK && record->body.data != NULL &&
        !verdict->item.is_malformed) {
        err = assay_verdict_read(record->body, &verdict->verdict, NULL);
        ASSAY_CHECK(err == ASSAY_OK);
    }
    verdict->word = verdict->verdict.label;
    if (err == ASSAY_OK && verdict->item.validity.authority != NULL) {
        err = find_word_and_basis(proof, verdict->item.validity.authority,
                                  verdict);
    }
    return err == ASSAY_OK ? find(proof, verdict) : err;
}

/* Lets the rules say what the verdicts amount to. */
static enum assay_err weigh(struct assay_proof_verdict *verdicts, size_t count,
                            struct assay_standing_result *standing_out)
{
    struct assay_finding *findings = calloc(count + 1, sizeof(*findings));
    enum assay_err err = ASSAY_E_NOMEM;

    if (findings != NULL) {
        for (size_t i = 0; i < count; i++) {
            findings[i] = verdicts[i].finding;
        }
        err = assay_standing_of(findings, count, standing_out);
    }
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        verdicts[i].finding = findings[i];
    }
    free(findings);
    return err;
}

enum assay_err assay_proof_verdicts_on(
    const struct assay_proof *proof, const struct assay_id *claim,
    struct assay_proof_verdict **verdicts_out, size_t *count_out,
    struct assay_standing_result *standing_out)
{
    const struct assay_proof_set *set = &proof->set;
    struct assay_proof_verdict *verdicts =
        calloc(set->record_count, sizeof(*verdicts));
    size_t count = 0;
    enum assay_err err = verdicts == NULL ? ASSAY_E_NOMEM : ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < set->record_count; i++) {
        if (set->records[i]->payload.kind == ASSAY_KIND_VERDICT &&
            assay_record_is_on(set->records[i], claim)) {
            err = fill_verdict(proof, set->records[i], &verdicts[count++]);
        }
    }
    if (err == ASSAY_OK) {
        err = weigh(verdicts, count, standing_out);
    }
    if (err != ASSAY_OK) {
        free(verdicts);
        return err;
    }
    *verdicts_out = verdicts;
    *count_out = count;
    return ASSAY_OK;
}

bool assay_proof_has_voice(const struct assay_proof *proof,
                           const struct assay_proof_verdict *verdict)
{
    const struct assay_record *record = verdict->item.record;
    bool waits = false;

    if (verdict->finding.is_current) {
        return true;
    }
    return assay_joint_has_voice(&verdict->finding) &&
           assay_record_about(record, ASSAY_REL_EDITED_FROM) == NULL &&
           assay_holding_waits(&proof->set.view, proof->validity, record,
                               &waits) == ASSAY_OK &&
           !waits;
}

static enum assay_err add_voices(const struct assay_proof *proof,
                                 const struct assay_joined *joined,
                                 size_t index, struct assay_buffer *voices)
{
    struct assay_proof_verdict *verdicts = NULL;
    struct assay_standing_result standing;
    size_t count = 0;
    enum assay_err err = assay_proof_verdicts_on(
        proof, &joined->claims[index].id, &verdicts, &count, &standing);

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        struct assay_voice voice =
            assay_joint_voice(&verdicts[i].finding, &verdicts[i].basis, index);

        if (assay_proof_has_voice(proof, &verdicts[i])) {
            err = assay_versions_is_concurrent(
                &proof->set.view, proof->validity, verdicts[i].item.record,
                &voice.is_concurrent);
            assay_buffer_add(
                voices,
                (struct assay_bytes){(const uint8_t *)&voice, sizeof(voice)});
        }
    }
    free(verdicts);
    return err == ASSAY_OK ? assay_buffer_err(voices) : err;
}

enum assay_err assay_proof_joint(const struct assay_proof *proof,
                                 struct assay_joined *joined_out,
                                 struct assay_joint *joint_out)
{
    const struct assay_asker asker = {.view = &proof->set.view,
                                      .validity = proof->validity,
                                      .desk = assay_proof_desk(proof)};
    struct assay_buffer voices = {0};
    struct assay_joined joined;
    enum assay_err err = assay_joining_find(&asker, &proof->claim->id, &joined);

    for (size_t i = 0; err == ASSAY_OK && i < joined.count; i++) {
        err = add_voices(proof, &joined, i, &voices);
    }
    if (err == ASSAY_OK) {
        err = assay_versions_drop_outdated(
            asker.view, asker.validity, &joined, (void *)voices.data,
            voices.len / sizeof(struct assay_voice));
    }
    if (err == ASSAY_OK) {
        *joined_out = joined;
        *joint_out =
            assay_joint_of((void *)voices.data,
                           voices.len / sizeof(struct assay_voice), &joined);
    }
    assay_buffer_clear(&voices);
    return err;
}
