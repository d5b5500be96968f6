/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_roots.h"

#include "protocol/kinds/capture.h"
#include "protocol/rules/judged.h"
#include "protocol/rules/publication.h"
#include "protocol/rules/retraction.h"
#include "store/chain/page_notices.h"

static bool has(const struct cli_proof_roots *roots,
                const struct assay_record *record)
{
    for (size_t i = 0; i < roots->count; i++) {
        if (roots->list[i] == record) {
            return true;
        }
    }
    return false;
}

static bool is_live(const struct assay_proof *proof,
                    const struct assay_record *record)
{
    struct assay_proof_item item;

    return assay_proof_judge(proof, record, &item) == ASSAY_OK &&
           item.validity.state == ASSAY_STANDS && !item.is_retracted &&
           !item.is_malformed && record->body.data != NULL;
}

static void add(struct cli_proof_roots *roots,
                const struct assay_record *record, uint64_t kind,
                const struct assay_record *by)
{
    if (record != NULL && record->payload.kind == kind &&
        roots->count < CLI_PROOF_ROOTS_MAX && !has(roots, record)) {
        roots->by[roots->count] = by;
        roots->list[roots->count++] = record;
    }
}

static enum assay_err add_part(const struct assay_proof *proof,
                               const struct assay_id *link,
                               const struct assay_id *claim,
                               struct cli_proof_roots *parts)
{
    struct assay_joined joined;
    size_t at = 0;
    const enum assay_err err = cli_proof_joined(proof, claim, &joined);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    for (size_t step = 0; step < joined.count && at < joined.count &&
                          joined.claims[at].is_replaced;
         step++) {
        claim = &joined.claims[at].replaced_by;
        at = assay_joining_index(&joined, claim);
    }
    const struct assay_record *current = assay_proof_find(proof, claim);
    if (current != NULL && is_live(proof, current)) {
        add(parts, current, ASSAY_KIND_CLAIM, assay_proof_find(proof, link));
    }
    return ASSAY_OK;
}

static enum assay_err add_parts_of(const struct assay_proof *proof,
                                   const struct assay_joined *whole,
                                   const struct assay_id *claim,
                                   struct cli_proof_roots *parts)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_record link;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           view->next_naming(view->context, claim, ASSAY_KIND_LINK, &cursor,
                             &link) == ASSAY_OK) {
        const struct assay_id *part = assay_trace_part(&link, claim);

        if (part != NULL && assay_joining_index(whole, part) >= whole->count &&
            is_live(proof, &link)) {
            err = add_part(proof, &link.id, part, parts);
        }
    }
    return err;
}

static bool is_same_team(const struct assay_proof *proof,
                         const struct assay_record *first,
                         const struct assay_record *second)
{
    struct assay_proof_item a;
    struct assay_proof_item b;

    return assay_proof_judge(proof, first, &a) == ASSAY_OK &&
           assay_proof_judge(proof, second, &b) == ASSAY_OK &&
           a.validity.authority != NULL && b.validity.authority != NULL &&
           assay_id_equal(&a.validity.authority->team,
                          &b.validity.authority->team);
}

/* With a verdict, only the traces of its team and of the source's count. */
static void add_traced(const struct assay_proof *proof,
                       const struct assay_record *source,
                       const struct assay_record *verdict,
                       struct cli_proof_roots *bases)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_record trace;
    uint64_t cursor = 0;

    while (view->next_naming(view->context, &source->id, ASSAY_KIND_CARRY,
                             &cursor, &trace) == ASSAY_OK) {
        const struct assay_id *basis = assay_trace_basis(&trace);

        if (basis != NULL && assay_record_is_on(&trace, &source->id) &&
            is_live(proof, &trace) &&
            (verdict == NULL || is_same_team(proof, &trace, source) ||
             is_same_team(proof, &trace, verdict))) {
            add(bases, assay_proof_find(proof, basis), ASSAY_KIND_SOURCE,
                assay_proof_find(proof, &trace.id));
        }
    }
}

static const struct assay_record *find_named(const struct assay_proof *proof,
                                             const struct assay_record *record,
                                             enum assay_relation relation)
{
    const struct assay_id *id = assay_record_about(record, relation);

    return id != NULL ? assay_proof_find(proof, id) : NULL;
}

/* Adds what a verdict and its bases cite. */
static void add_cited(const struct assay_proof *proof,
                      const struct assay_record *verdict,
                      struct cli_proof_roots *sources)
{
    for (size_t step = 0; verdict != NULL && step <= ASSAY_BASIS_STEPS_MAX;
         step++) {
        const struct assay_payload *payload = &verdict->payload;

        for (size_t i = 0; i < payload->about_count; i++) {
            if (payload->about[i].relation == ASSAY_REL_CITES) {
                add(sources, assay_proof_find(proof, &payload->about[i].id),
                    ASSAY_KIND_SOURCE, NULL);
            }
        }
        verdict = find_named(proof, verdict, ASSAY_REL_RESTS_ON);
    }
}

static bool was_public(const struct assay_proof *proof,
                       const struct assay_record *record)
{
    struct assay_publication publication;

    return assay_publication_find(assay_proof_view(proof),
                                  assay_proof_validity(proof), record,
                                  &publication) != ASSAY_OK ||
           publication.was_public;
}

/* Finds the earlier version whose retraction a source has missed. */
static bool find_missed(const struct assay_proof *proof,
                        const struct assay_record *source,
                        struct assay_id *old_out)
{
    struct assay_validity *validity = assay_proof_validity(proof);
    struct assay_validity_result result;
    struct assay_record retraction;

    if (assay_validity_of(validity, source, &result) != ASSAY_OK ||
        result.authority == NULL ||
        assay_retraction_find(assay_proof_view(proof), validity, source,
                              result.authority, &retraction) != ASSAY_OK) {
        return false;
    }
    *old_out = *assay_record_about(&retraction, ASSAY_REL_ON);
    return !assay_id_equal(old_out, &source->id);
}

const struct assay_record *
cli_proof_successor(const struct assay_proof *proof,
                    const struct assay_proof_item *source)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    const struct assay_id *claim =
        assay_record_about(source->record, ASSAY_REL_ON);
    struct assay_record other = *source->record;
    struct assay_record edit;
    struct assay_source old;
    struct assay_id old_id;
    uint64_t cursor = 0;

    if (source->is_blacked_out &&
        assay_publication_follow(view, assay_proof_validity(proof), &other) ==
            ASSAY_OK) {
        return assay_proof_find(proof, &other.id);
    }
    if (source->is_retracted && find_missed(proof, source->record, &old_id)) {
        return assay_proof_find(proof, &old_id);
    }
    while (source->is_retracted &&
           view->next_naming(view->context, &source->record->id,
                             ASSAY_KIND_SOURCE, &cursor, &edit) == ASSAY_OK) {
        if (assay_record_names(&edit, ASSAY_REL_EDIT_OF, &source->record->id) &&
            is_same_team(proof, &edit, source->record) &&
            was_public(proof, &edit) && !find_missed(proof, &edit, &old_id)) {
            return assay_proof_find(proof, &edit.id);
        }
    }
    if (!source->is_retracted || claim == NULL || other.body.data == NULL ||
        assay_source_read(other.body, &old, NULL) != ASSAY_OK) {
        return NULL;
    }
    cursor = 0;
    while (view->next_naming(view->context, claim, ASSAY_KIND_SOURCE, &cursor,
                             &other) == ASSAY_OK) {
        if (assay_trace_is_same_evidence(&old, &other) &&
            is_live(proof, &other) &&
            is_same_team(proof, &other, source->record)) {
            return assay_proof_find(proof, &other.id);
        }
    }
    return NULL;
}

static bool is_later(const struct assay_record *a, const struct assay_record *b)
{
    if (assay_id_equal(assay_record_log(a), assay_record_log(b))) {
        return a->payload.seq > b->payload.seq;
    }
    return a->payload.time_s > b->payload.time_s;
}

bool cli_proof_has_later_version(const struct assay_proof *proof,
                                 const struct assay_record *record,
                                 const struct assay_source *source)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    const struct assay_id *claim = assay_record_about(record, ASSAY_REL_ON);
    struct assay_record other;
    struct assay_id old;
    uint64_t cursor = 0;

    while (claim != NULL &&
           view->next_naming(view->context, claim, ASSAY_KIND_SOURCE, &cursor,
                             &other) == ASSAY_OK) {
        if (is_later(&other, record) && is_same_team(proof, &other, record) &&
            assay_trace_may_be_same_evidence(source, &other) &&
            !find_missed(proof, &other, &old)) {
            return true;
        }
    }
    return false;
}

static bool has_withdrawn_page(const struct assay_proof *proof,
                               const struct assay_record *source)
{
    const struct assay_record *page =
        find_named(proof, source, ASSAY_REL_CAPTURE);
    struct assay_proof_item item;

    return page != NULL && page->body.data != NULL &&
           assay_proof_judge(proof, page, &item) == ASSAY_OK &&
           item.is_retracted && !item.is_blacked_out;
}

static bool has_page(const struct assay_proof *proof,
                     const struct assay_record *source,
                     const struct assay_page_notice *notice)
{
    const struct assay_record *copy =
        find_named(proof, source, ASSAY_REL_CAPTURE);
    struct assay_source said;
    struct assay_capture about;

    return is_live(proof, source) &&
           assay_source_read(source->body, &said, nullptr) == ASSAY_OK &&
           (store_page_notice_is_about(notice, said.place.url) ||
            (copy != nullptr && copy->body.data != nullptr &&
             assay_capture_read(copy->body, &about, nullptr) == ASSAY_OK &&
             store_page_notice_is_about(notice, about.url)));
}

static bool is_corrected(const struct assay_proof *proof,
                         const struct assay_record *notice)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_record next;
    uint64_t cursor = 0;

    while (view->next_naming(view->context, &notice->id, ASSAY_KIND_PAGE_NOTICE,
                             &cursor, &next) == ASSAY_OK) {
        if (assay_record_names(&next, ASSAY_REL_EDIT_OF, &notice->id) &&
            is_same_team(proof, &next, notice)) {
            return true;
        }
    }
    return false;
}

const struct assay_record *
cli_proof_next_page_notice(const struct assay_proof *proof,
                           const struct assay_record *source, size_t *index,
                           struct assay_page_notice *said_out)
{
    while (*index < assay_proof_record_count(proof)) {
        const struct assay_record *notice =
            assay_proof_record(proof, (*index)++);

        if (assay_page_notice_of(notice, said_out) && is_live(proof, notice) &&
            has_page(proof, source, said_out) && !is_corrected(proof, notice)) {
            return notice;
        }
    }
    return nullptr;
}

/* The record that has published a notice's event for the first time. */
static const struct assay_record *first_told(const struct assay_proof *proof,
                                             const struct assay_record *notice)
{
    const struct assay_record *earlier;
    struct assay_publication publication;
    struct assay_page_notice said;

    while ((earlier = find_named(proof, notice, ASSAY_REL_EDIT_OF)) !=
               nullptr &&
           (!assay_page_notice_of(earlier, &said) ||
            said.event == ASSAY_PAGE_RETRACTED)) {
        notice = earlier;
    }
    const struct assay_record *by =
        assay_publication_find(assay_proof_view(proof),
                               assay_proof_validity(proof), notice,
                               &publication) == ASSAY_OK
            ? assay_proof_find(proof, &publication.by)
            : nullptr;

    return by != nullptr ? by : notice;
}

static bool is_retracted_since(const struct assay_proof *proof,
                               const struct assay_record *source,
                               const struct assay_record *verdict)
{
    const struct assay_record *notice;
    struct assay_page_notice said;
    struct assay_id judged;
    size_t index = 0;

    while ((notice = cli_proof_next_page_notice(proof, source, &index,
                                                &said)) != nullptr) {
        if (said.event != ASSAY_PAGE_RETRACTED ||
            !is_same_team(proof, notice, verdict) ||
            assay_judged_find(assay_proof_view(proof),
                              assay_proof_validity(proof), verdict,
                              &judged) != ASSAY_OK) {
            continue;
        }
        const struct assay_record *origin = assay_proof_find(proof, &judged);

        if (is_later(first_told(proof, notice),
                     origin != nullptr ? origin : verdict)) {
            return true;
        }
    }
    return false;
}

/* For a source without a successor in the proof. */
static enum cli_proof_doubt doubt_of(const struct assay_proof *proof,
                                     const struct assay_joined *joined,
                                     const struct assay_proof_item *source)
{
    const struct assay_id *claim =
        assay_record_about(source->record, ASSAY_REL_ON);

    if (source->validity.state != ASSAY_STANDS ||
        has_withdrawn_page(proof, source->record)) {
        return CLI_PROOF_WITHDRAWN;
    }
    if (!source->is_retracted || claim == NULL) {
        return CLI_PROOF_NO_DOUBT;
    }
    return assay_joining_index(joined, claim) < joined->count
               ? CLI_PROOF_WITHDRAWN
               : CLI_PROOF_WITHDRAWN_OR_EDITED;
}

enum cli_proof_doubt cli_proof_doubt(const struct assay_proof *proof,
                                     const struct assay_joined *joined,
                                     const struct assay_record *verdict)
{
    struct cli_proof_roots sources = {.count = 0};
    enum cli_proof_doubt worst = CLI_PROOF_NO_DOUBT;
    struct assay_proof_item item;

    add_cited(proof, verdict, &sources);
    for (size_t i = 0; i < sources.count; i++) {
        if (assay_proof_judge(proof, sources.list[i], &item) != ASSAY_OK ||
            item.validity.authority == NULL) {
            continue;
        }
        const struct assay_record *successor =
            cli_proof_successor(proof, &item);
        if (successor != NULL) {
            add(&sources, successor, ASSAY_KIND_SOURCE, NULL);
            continue;
        }
        enum cli_proof_doubt doubt = doubt_of(proof, joined, &item);

        if (doubt == CLI_PROOF_NO_DOUBT &&
            is_retracted_since(proof, item.record, verdict)) {
            doubt = CLI_PROOF_PAGE_RETRACTED;
        }
        worst = doubt > worst ? doubt : worst;
        if (is_live(proof, item.record)) {
            add_traced(proof, item.record, verdict, &sources);
        }
    }
    return worst;
}

void cli_proof_traces(const struct assay_proof *proof,
                      const struct assay_record *source,
                      struct cli_proof_roots *bases)
{
    add_traced(proof, source, NULL, bases);
}

enum assay_err cli_proof_parts(const struct assay_proof *proof,
                               const struct assay_joined *whole,
                               struct cli_proof_roots *parts)
{
    struct assay_joined joined = *whole;
    enum assay_err err = ASSAY_OK;

    for (size_t next = 0; err == ASSAY_OK; next++) {
        for (size_t i = 0; err == ASSAY_OK && i < joined.count; i++) {
            err = add_parts_of(proof, whole, &joined.claims[i].id, parts);
        }
        if (err != ASSAY_OK || next == parts->count) {
            break;
        }
        err = cli_proof_joined(proof, &parts->list[next]->id, &joined);
    }
    return err;
}

struct assay_asker cli_proof_asker(const struct assay_proof *proof)
{
    return (struct assay_asker){.view = assay_proof_view(proof),
                                .validity = assay_proof_validity(proof),
                                .desk = assay_proof_desk(proof)};
}

enum assay_err cli_proof_joined(const struct assay_proof *proof,
                                const struct assay_id *claim,
                                struct assay_joined *joined_out)
{
    const struct assay_asker asker = cli_proof_asker(proof);

    return assay_joining_find(&asker, claim, joined_out);
}
