/* SPDX-License-Identifier: Apache-2.0 */
#include "changes.h"

#include "../rules/decisions.h"
#include "../rules/edits.h"
#include "../rules/names.h"
#include "../rules/publication.h"
#include "../rules/retraction.h"
#include "../rules/supersedes.h"
#include "proof_form.h"
#include "proof_write.h"
#include "wordings.h"

#include <stdlib.h>

struct search {
    const struct assay_proof *proof;
    const struct assay_log_view *logs;
    struct assay_validity *validity;
    struct assay_id team;
    /* The record, and then its minor edits. */
    const struct assay_record *versions[ASSAY_ORIGINALS_MAX];
    size_t version_count;
    struct assay_buffer *changes;
};

/* Without an authority unless the proof shows who has signed. */
static struct assay_validity_result judge(const struct assay_proof *proof,
                                          const struct assay_record *record)
{
    struct assay_validity_result result;

    if (record == NULL || assay_validity_of(assay_proof_validity(proof), record,
                                            &result) != ASSAY_OK) {
        return (struct assay_validity_result){.state = ASSAY_AUTHORITY_MISSING};
    }
    return result;
}

static bool is_public_word(const struct search *search,
                           const struct assay_record *record)
{
    const struct assay_validity_result by = judge(search->proof, record);

    return by.state == ASSAY_STANDS &&
           assay_id_equal(&by.authority->team, &search->team) &&
           assay_publication_was_public(search->logs, search->validity,
                                        record) == ASSAY_OK;
}

static void add(const struct search *search, enum assay_proved_level level,
                const struct assay_id *cause)
{
    const struct assay_proved_change change = {
        level, assay_proof_find(search->proof, cause)};

    if (change.cause != NULL) {
        assay_buffer_add(
            search->changes,
            (struct assay_bytes){(const uint8_t *)&change, sizeof(change)});
    }
}

static void add_version(struct search *search, const struct assay_id *id)
{
    const struct assay_record *version = assay_proof_find(search->proof, id);

    for (size_t i = 0; i < search->version_count; i++) {
        if (search->versions[i] == version) {
            return;
        }
    }
    if (search->version_count < ASSAY_ORIGINALS_MAX) {
        search->versions[search->version_count++] = version;
    }
}

/* A black-out is a change by its retraction, and not by its copy. */
static bool is_minor_edit(const struct search *search,
                          const struct assay_record *record)
{
    struct assay_publication publication;

    return assay_publication_find(search->logs, search->validity, record,
                                  &publication) == ASSAY_OK &&
           (publication.is_moved || publication.is_copy);
}

/* A record may have been withdrawn before, and a member record can only be
 * erased. */
static void find_erasures(const struct search *search,
                          const struct assay_record *version)
{
    const struct assay_authority *of = judge(search->proof, version).authority;
    struct assay_record retraction;
    uint64_t cursor = 0;

    while (search->logs->next_naming(search->logs->context, &version->id,
                                     ASSAY_KIND_RETRACT, &cursor,
                                     &retraction) == ASSAY_OK) {
        const struct assay_validity_result by =
            judge(search->proof, &retraction);
        bool reaches = false;

        if (assay_record_names(&retraction, ASSAY_REL_ERASES, &version->id) &&
            by.state == ASSAY_STANDS &&
            assay_may_erase(by.authority, version, of) &&
            assay_retraction_reaches(search->logs, search->validity,
                                     &retraction, version,
                                     &reaches) == ASSAY_OK &&
            reaches) {
            add(search, ASSAY_PROVED_REMOVED, &retraction.id);
        }
    }
}

/* Whether a minor edit of the team is the verdict that began to cite a source.
 */
static bool came_with_minor_edit(const struct search *search,
                                 const struct assay_id *source)
{
    struct assay_publication publication;
    struct assay_record verdict;
    uint64_t cursor = 0;

    while (search->logs->next_naming(search->logs->context, source,
                                     ASSAY_KIND_VERDICT, &cursor,
                                     &verdict) == ASSAY_OK) {
        if (!assay_record_names(&verdict, ASSAY_REL_CITES, source) ||
            !is_public_word(search, &verdict) ||
            assay_publication_find(search->logs, search->validity, &verdict,
                                   &publication) != ASSAY_OK ||
            !publication.is_minor_edit) {
            continue;
        }
        const struct assay_record *before =
            assay_proof_find(search->proof, &publication.moved_from);

        if (before != NULL &&
            !assay_record_names(before, ASSAY_REL_CITES, source)) {
            return true;
        }
    }
    return false;
}

/* Adds a source's next version if that came with a minor edit. */
static bool add_mended_source(struct search *search,
                              const struct assay_record *version)
{
    struct assay_record next;
    uint64_t cursor = 0;

    while (search->logs->next_naming(search->logs->context, &version->id,
                                     ASSAY_KIND_SOURCE, &cursor,
                                     &next) == ASSAY_OK) {
        if (assay_record_names(&next, ASSAY_REL_EDIT_OF, &version->id) &&
            is_public_word(search, &next) &&
            came_with_minor_edit(search, &next.id)) {
            add_version(search, &next.id);
            return true;
        }
    }
    return false;
}

/* Each edit of a source retracts the version before it. */
static void find_retraction(struct search *search,
                            const struct assay_record *version)
{
    const bool is_mended = version->payload.kind == ASSAY_KIND_SOURCE &&
                           add_mended_source(search, version);
    struct assay_record retraction;

    if (!is_mended &&
        assay_retraction_find(search->logs, search->validity, version,
                              judge(search->proof, version).authority,
                              &retraction) == ASSAY_OK) {
        add(search, ASSAY_PROVED_REPLACED, &retraction.id);
    }
}

/* 0 without a body. */
static enum assay_rating rating_of(const struct assay_record *record)
{
    struct assay_verdict verdict;

    return record->body.data != NULL &&
                   assay_verdict_read(record->body, &verdict, NULL) == ASSAY_OK
               ? verdict.rating
               : 0;
}

static void find_later_verdicts(struct search *search,
                                const struct assay_record *version)
{
    const enum assay_rating rating = rating_of(version);
    struct assay_superseder later = {.cursor = 0};

    while (assay_supersedes_next(search->logs, search->validity, version,
                                 &search->team, &later) == ASSAY_OK) {
        const bool keeps_rating =
            rating != 0 && rating == rating_of(&later.record);
        const bool is_minor = is_minor_edit(search, &later.record);

        if (!is_minor) {
            add(search,
                keeps_rating ? ASSAY_PROVED_AMENDED : ASSAY_PROVED_REPLACED,
                &later.record.id);
        }
        if (is_minor || keeps_rating) {
            add_version(search, &later.record.id);
        }
    }
}

static void find_later_wordings(struct search *search,
                                const struct assay_record *version)
{
    struct assay_record link;
    uint64_t cursor = 0;

    while (search->logs->next_naming(search->logs->context, &version->id,
                                     ASSAY_KIND_LINK, &cursor,
                                     &link) == ASSAY_OK) {
        const struct assay_id *on = assay_record_about(&link, ASSAY_REL_ON);
        const struct assay_record *wording =
            on != NULL ? assay_proof_find(search->proof, on) : NULL;

        if (!assay_record_names(&link, ASSAY_REL_REPLACES, &version->id) ||
            !is_public_word(search, &link) ||
            !is_public_word(search, wording)) {
            continue;
        }
        if (assay_record_about(wording, ASSAY_REL_MINOR_EDIT_OF) != NULL) {
            add_version(search, on);
        } else {
            add(search, ASSAY_PROVED_REPLACED, &link.id);
        }
    }
}

/* edits is NULL unless id is an earlier version of the first of them. */
static void find_takedowns_on(const struct search *search,
                              const struct assay_id *id,
                              const struct assay_edits *edits)
{
    struct assay_decision takedown = {.kind = ASSAY_KIND_TAKEDOWN, .on = *id};

    while (assay_decision_next(search->logs, search->validity, &takedown) ==
           ASSAY_OK) {
        if (assay_id_equal(&takedown.by->team, &search->team) &&
            (edits == NULL ||
             assay_edits_passes(search->logs, search->validity, edits,
                                &takedown.record) == ASSAY_OK)) {
            add(search, ASSAY_PROVED_TAKEN_DOWN, &takedown.record.id);
        }
    }
}

static void find_takedowns(const struct search *search,
                           const struct assay_record *version)
{
    struct assay_wordings wordings;
    struct assay_edits edits;

    assay_wordings_find(search->proof, &version->id, &wordings);
    for (size_t i = 0; i < wordings.count; i++) {
        find_takedowns_on(search, &wordings.ids[i], NULL);
    }
    if (!assay_edits_fit(version->payload.kind) ||
        assay_edits_find(search->logs, search->validity, version, &edits) !=
            ASSAY_OK) {
        return;
    }
    for (size_t i = 1; i < edits.count; i++) {
        find_takedowns_on(search, &edits.versions[i].id, &edits);
    }
}

/* A team's takedown of a claim covers its own words on it, whoever has entered
 * the claim. */
static void find_takedowns_of_subject(const struct search *search,
                                      const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);

    if (on != NULL) {
        find_takedowns_on(search, on, NULL);
    }
}

void assay_proof_changes(const struct assay_proof *proof,
                         const struct assay_record *record,
                         struct assay_buffer *changes)
{
    const struct assay_validity_result of = judge(proof, record);

    if (of.authority == NULL) {
        return;
    }
    struct search search = {.proof = proof,
                            .logs = assay_proof_view(proof),
                            .validity = assay_proof_validity(proof),
                            .team = of.authority->team,
                            .versions = {record},
                            .version_count = 1,
                            .changes = changes};

    if (of.state != ASSAY_STANDS) {
        add(&search, ASSAY_PROVED_REMOVED, &of.cut_by);
    }
    find_takedowns(&search, record);
    for (size_t i = 0; i < search.version_count; i++) {
        const struct assay_record *version = search.versions[i];

        find_erasures(&search, version);
        find_retraction(&search, version);
        find_takedowns_of_subject(&search, version);
        if (assay_edits_fit(version->payload.kind)) {
            find_takedowns_on(&search, &version->id, NULL);
        }
        if (version->payload.kind == ASSAY_KIND_VERDICT) {
            find_later_verdicts(&search, version);
        } else if (version->payload.kind == ASSAY_KIND_CLAIM) {
            find_later_wordings(&search, version);
        }
    }
}

bool assay_proof_undoes(const struct assay_proof *proof,
                        const struct assay_id *takedown)
{
    const struct assay_record *record = assay_proof_find(proof, takedown);
    const struct assay_authority *by = judge(proof, record).authority;
    struct assay_record retraction;

    return by != NULL && record->payload.kind == ASSAY_KIND_TAKEDOWN &&
           assay_retraction_find(assay_proof_view(proof),
                                 assay_proof_validity(proof), record, by,
                                 &retraction) == ASSAY_OK;
}

static bool is_team_of(const struct assay_proof *proof,
                       const struct assay_record *record,
                       const struct assay_record *subject)
{
    const struct assay_authority *by = judge(proof, record).authority;
    const struct assay_authority *of = judge(proof, subject).authority;

    return by != NULL && of != NULL && assay_id_equal(&by->team, &of->team);
}

/* A room's proof of a check may have many sources and files, with their words.
 * They say nothing about other records. */
static bool is_other_evidence(const struct assay_record *record,
                              const struct assay_record *subject)
{
    const uint64_t kind = record->payload.kind;

    return record->body.data != NULL && kind != subject->payload.kind &&
           (kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_CAPTURE);
}

enum assay_err assay_proof_strip(const struct assay_proof *proof,
                                 const struct assay_record *subject,
                                 size_t len_max, struct assay_buffer *file)
{
    struct assay_proof_writer writer;
    struct assay_bytes bytes;
    uint8_t *space = malloc(len_max);

    if (space == NULL) {
        return ASSAY_E_NOMEM;
    }
    assay_proof_write_begin(&writer, space, len_max, &subject->id);
    for (size_t i = 0; i < assay_proof_record_count(proof); i++) {
        struct assay_record record = *assay_proof_record(proof, i);

        if (is_team_of(proof, &record, subject) &&
            !is_other_evidence(&record, subject)) {
            record.body = ASSAY_BYTES_NONE;
            assay_proof_write_record(&writer, &record);
        }
    }
    for (size_t cursor = 0;
         assay_proof_next_item(proof, ASSAY_PROOF_PATH, &cursor, &bytes);) {
        assay_proof_write_word(&writer.out, ASSAY_PROOF_PATH);
        assay_cbor_write_raw(&writer.out, bytes);
    }
    enum assay_err err = assay_proof_write_end(&writer, &bytes);

    if (err == ASSAY_OK) {
        assay_buffer_add(file, bytes);
        err = assay_buffer_err(file);
    }
    free(space);
    return err;
}
