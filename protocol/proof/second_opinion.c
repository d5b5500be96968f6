/* SPDX-License-Identifier: Apache-2.0 */
#include "second_opinion.h"

#include "../record/earlier.h"
#include "../rules/decisions.h"
#include "../rules/edits.h"
#include "../rules/publication.h"
#include "../rules/retraction.h"
#include "../rules/supersedes.h"
#include "proof_form.h"
#include "wordings.h"

struct pair {
    const struct assay_proof *first;
    const struct assay_proof *merged;
    struct assay_joined claims; /* Whose history the first proof tells. */
};

static enum assay_err find_claims(struct pair *pair)
{
    const struct assay_asker asker = {.view = assay_proof_view(pair->first),
                                      .validity =
                                          assay_proof_validity(pair->first)};

    return assay_joining_find(&asker, &assay_proof_claim(pair->first)->id,
                              &pair->claims);
}

static bool has_claim(const struct pair *pair, const struct assay_id *id)
{
    return id != NULL &&
           assay_joining_index(&pair->claims, id) < pair->claims.count;
}

/* Whether an item with that word names the id. */
static bool lists(const struct assay_proof *proof, const char *word,
                  const struct assay_id *wanted)
{
    struct assay_cbor_reader reader;
    struct assay_bytes value;

    for (size_t cursor = 0;
         assay_proof_next_item(proof, word, &cursor, &value);) {
        struct assay_id id = {{0}};

        assay_cbor_reader_init(&reader, value);
        assay_cbor_read_fixed(&reader, id.hash, ASSAY_ID_SIZE);
        if (assay_id_equal(&id, wanted)) {
            return true;
        }
    }
    return false;
}

/* False unless the proof has the record and its author. id may be NULL. */
static bool find_item(const struct assay_proof *proof,
                      const struct assay_id *id,
                      struct assay_proof_item *item_out)
{
    const struct assay_record *record =
        id == NULL ? NULL : assay_proof_find(proof, id);

    return record != NULL &&
           assay_proof_judge(proof, record, item_out) == ASSAY_OK &&
           item_out->validity.authority != NULL;
}

static bool find_subject(const struct assay_proof *proof,
                         const struct assay_record *record,
                         struct assay_proof_item *item_out)
{
    return find_item(proof, assay_record_about(record, ASSAY_REL_ON), item_out);
}

static bool is_same_team(const struct assay_proof_item *a,
                         const struct assay_proof_item *b)
{
    return assay_id_equal(&a->validity.authority->team,
                          &b->validity.authority->team);
}

/* Zeros after a failure. */
static struct assay_publication
publication_of(const struct assay_proof *proof,
               const struct assay_record *record)
{
    struct assay_publication publication;

    if (assay_publication_find(assay_proof_view(proof),
                               assay_proof_validity(proof), record,
                               &publication) != ASSAY_OK) {
        return (struct assay_publication){.was_public = false};
    }
    return publication;
}

/* Whether it is a verdict that the first room's readers have had, or would
 * have. */
static bool is_in_history(const struct pair *pair,
                          const struct assay_proof_item *item)
{
    return item->record->payload.kind == ASSAY_KIND_VERDICT &&
           has_claim(pair, assay_record_about(item->record, ASSAY_REL_ON)) &&
           publication_of(pair->merged, item->record).was_public &&
           assay_proof_counts_team(pair->first,
                                   &item->validity.authority->team);
}

static bool retracts(const struct pair *pair, const struct assay_record *record)
{
    struct assay_proof_item target;
    struct assay_proof_item shown;
    struct assay_record retraction;

    if (!find_subject(pair->merged, record, &target) ||
        target.record->payload.kind == ASSAY_KIND_DESK ||
        assay_retraction_find(assay_proof_view(pair->merged),
                              assay_proof_validity(pair->merged), target.record,
                              target.validity.authority,
                              &retraction) != ASSAY_OK ||
        !assay_id_equal(&retraction.id, &record->id)) {
        return false;
    }
    if (!find_subject(pair->first, record, &shown)) {
        return is_in_history(pair, &target);
    }
    return !shown.is_retracted ||
           (shown.is_blacked_out && !target.is_blacked_out);
}

static bool has_takedown(const struct assay_proof *proof,
                         const struct assay_id *id,
                         const struct assay_authority *of)
{
    struct assay_decision decision = {.kind = ASSAY_KIND_TAKEDOWN, .on = *id};

    while (assay_decision_next(assay_proof_view(proof),
                               assay_proof_validity(proof),
                               &decision) == ASSAY_OK) {
        if (assay_id_equal(&decision.by->team, &of->team)) {
            return true;
        }
    }
    return false;
}

/* Whether a takedown is on a version of which a record is an edit, and passes
 * on to it. */
static bool passes_to(const struct assay_proof *proof,
                      const struct assay_record *takedown,
                      const struct assay_record *record)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_validity *validity = assay_proof_validity(proof);
    struct assay_edits edits;

    return assay_edits_fit(record->payload.kind) &&
           assay_edits_find(view, validity, record, &edits) == ASSAY_OK &&
           assay_edits_passes(view, validity, &edits, takedown) == ASSAY_OK;
}

static bool is_down_as_edit(const struct assay_proof *proof,
                            const struct assay_proof_item *item)
{
    const struct assay_log_view *view = assay_proof_view(proof);
    struct assay_validity *validity = assay_proof_validity(proof);
    struct assay_edits edits;

    if (assay_edits_find(view, validity, item->record, &edits) != ASSAY_OK) {
        return false;
    }
    for (size_t i = 1; i < edits.count; i++) {
        struct assay_decision takedown = {.kind = ASSAY_KIND_TAKEDOWN,
                                          .on = edits.versions[i].id};

        while (assay_decision_next(view, validity, &takedown) == ASSAY_OK) {
            if (assay_id_equal(&takedown.by->team,
                               &item->validity.authority->team) &&
                assay_edits_passes(view, validity, &edits, &takedown.record) ==
                    ASSAY_OK) {
                return true;
            }
        }
    }
    return false;
}

/* Whether a record's own team has taken it down, or the claim that it is on.
 * Another team's takedown is worth no more than the room's word. */
static bool is_taken_down(const struct pair *pair,
                          const struct assay_record *record)
{
    struct assay_wordings wordings;
    struct assay_proof_item item;

    if (!find_item(pair->merged, &record->id, &item)) {
        return false;
    }
    assay_wordings_find(pair->merged, assay_record_about(record, ASSAY_REL_ON),
                        &wordings);
    for (size_t i = 0; i < wordings.count; i++) {
        if (has_takedown(pair->merged, &wordings.ids[i],
                         item.validity.authority)) {
            return true;
        }
    }
    return has_takedown(pair->merged, &record->id, item.validity.authority) ||
           is_down_as_edit(pair->merged, &item);
}

/* A link, or its new claim. */
static bool replaces(const struct pair *pair,
                     const struct assay_proof_item *item)
{
    struct assay_record retraction;

    return !item->is_retracted ||
           (assay_retraction_find(assay_proof_view(pair->merged),
                                  assay_proof_validity(pair->merged),
                                  item->record, item->validity.authority,
                                  &retraction) == ASSAY_OK &&
            assay_retraction_still_replaces(&retraction));
}

static bool rewords(const struct pair *pair,
                    const struct assay_proof_item *link)
{
    const struct assay_id *old_id =
        assay_record_about(link->record, ASSAY_REL_REPLACES);
    struct assay_proof_item old;
    struct assay_proof_item better;

    if (!has_claim(pair, old_id) || !find_item(pair->first, old_id, &old) ||
        old.record->body.data == NULL ||
        !find_subject(pair->merged, link->record, &better)) {
        return false;
    }
    const struct assay_publication publication =
        publication_of(pair->merged, better.record);
    const bool is_told =
        assay_proof_find(pair->first, &link->record->id) != NULL &&
        assay_proof_find(pair->first, &better.record->id) != NULL;
    return !is_told && is_same_team(link, &old) && replaces(pair, link) &&
           publication_of(pair->merged, link->record).was_public &&
           publication.was_public && !publication.is_copy &&
           replaces(pair, &better) && !is_taken_down(pair, link->record) &&
           assay_proof_counts_team(pair->first,
                                   &link->validity.authority->team);
}

/* The review of a mark's verdict, at the newest address of its article. */
static struct assay_review review_in(const struct assay_proof *proof,
                                     const struct assay_record *mark)
{
    const struct assay_review none = {.is_open = false};
    struct assay_proof_item item;

    if (!find_subject(proof, mark, &item)) {
        return none;
    }
    struct assay_record verdict = *item.record;
    const enum assay_err err = assay_review_follow_moves(
        assay_proof_view(proof), assay_proof_validity(proof), &verdict);

    return err == ASSAY_OK && find_item(proof, &verdict.id, &item) ? item.review
                                                                   : none;
}

static bool reviews(const struct pair *pair, const struct assay_record *mark)
{
    const struct assay_review review = review_in(pair->merged, mark);
    struct assay_proof_item shown;

    return find_subject(pair->first, mark, &shown) &&
           shown.record->body.data != NULL &&
           !review_in(pair->first, mark).is_open && review.is_open &&
           assay_id_equal(&review.mark, &mark->id);
}

static bool is_covered(const struct assay_wordings *wordings,
                       const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;

    if (assay_wordings_have(wordings, &record->id)) {
        return !assay_kind_is_authority(kind);
    }
    return (kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_SOURCE) &&
           assay_wordings_have(wordings,
                               assay_record_about(record, ASSAY_REL_ON));
}

/* Whether the first proof has words that their own team has taken down. */
static bool takes_down(const struct pair *pair,
                       const struct assay_proof_item *takedown)
{
    const struct assay_authority *by = NULL;
    struct assay_wordings wordings;
    struct assay_proof_item shown;

    if (assay_decision_author(assay_proof_view(pair->merged),
                              assay_proof_validity(pair->merged),
                              takedown->record, &by) != ASSAY_OK) {
        return false;
    }
    assay_wordings_find(pair->merged,
                        assay_record_about(takedown->record, ASSAY_REL_ON),
                        &wordings);
    for (size_t i = 0; i < assay_proof_record_count(pair->first); i++) {
        const struct assay_record *record = assay_proof_record(pair->first, i);

        if (record->body.data != NULL &&
            (is_covered(&wordings, record) ||
             passes_to(pair->merged, takedown->record, record)) &&
            find_item(pair->merged, &record->id, &shown) &&
            is_same_team(takedown, &shown)) {
            return true;
        }
    }
    return false;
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

/* Whether a record that stands in the first proof doesn't in the merged one. */
static bool has_fallen_record(const struct pair *pair)
{
    for (size_t i = 0; i < assay_proof_record_count(pair->first); i++) {
        const struct assay_id *id = &assay_proof_record(pair->first, i)->id;
        struct assay_proof_item item;

        if (find_item(pair->first, id, &item) &&
            item.validity.state == ASSAY_STANDS &&
            (!find_item(pair->merged, id, &item) ||
             item.validity.state != ASSAY_STANDS)) {
            return true;
        }
    }
    return false;
}

/* Whether a verdict has its effect in a proof: it counts, or at least takes
 * another one back. */
static bool has_effect(const struct assay_proof *proof,
                       const struct assay_id *id)
{
    const struct assay_record *verdict = assay_proof_find(proof, id);
    struct assay_finding finding;

    return verdict != NULL &&
           (verdict->body.data != NULL || assay_has_earlier(verdict)) &&
           assay_supersedes_read(assay_proof_view(proof),
                                 assay_proof_validity(proof), verdict,
                                 &finding) == ASSAY_OK &&
           finding.stands && finding.is_published && !finding.is_retracted;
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
    const struct assay_id *id;

    for (size_t at = 0; (id = assay_next_earlier(item->record, &at)) != NULL;) {
        if (is_verdict_of(first, assay_proof_find(first, id),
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

static bool is_declared(const struct pair *pair,
                        const struct assay_record *verdict)
{
    return lists(pair->first, ASSAY_PROOF_WITHHELD, &verdict->id) ||
           is_taken_down(pair, verdict);
}

/* RECORDS 14.5: "A takedown MUST excuse only missing words, never a missing
 * envelope." */
static bool is_excused(const struct pair *pair,
                       const struct assay_record *verdict)
{
    struct assay_proof_item shown;
    bool is_superseded = false;

    if (!find_item(pair->first, &verdict->id, &shown) ||
        shown.record->body.data != NULL ||
        !publication_of(pair->first, shown.record).was_public) {
        return false;
    }
    /* The room's own word does not excuse showing an error without its
     * correction. */
    return is_taken_down(pair, verdict) ||
           (is_declared(pair, verdict) && !corrects(pair->first, &shown)) ||
           (assay_review_is_superseded(assay_proof_view(pair->first),
                                       assay_proof_validity(pair->first),
                                       shown.record, shown.validity.authority,
                                       NULL, &is_superseded) == ASSAY_OK &&
            is_superseded);
}

/* Whether the first proof does not show that the claim's own team has published
 * a verdict. */
static bool is_buried(const struct pair *pair,
                      const struct assay_proof_item *verdict)
{
    const struct assay_record *shown =
        assay_proof_find(pair->first, &verdict->record->id);
    struct assay_proof_item claim;

    return (shown == NULL || !publication_of(pair->first, shown).was_public) &&
           is_in_history(pair, verdict) &&
           find_subject(pair->first, verdict->record, &claim) &&
           is_same_team(verdict, &claim);
}

/* Whether the first proof only has an older address of the article. */
static bool lacks_only_address(const struct pair *pair,
                               const struct assay_proof_item *item)
{
    const struct assay_publication publication =
        publication_of(pair->merged, item->record);

    return assay_proof_find(pair->first, &item->record->id) == NULL &&
           publication.is_moved && !publication.is_minor_edit &&
           corrects(pair->first, item) &&
           (!item->review.is_open ||
            assay_proof_find(pair->first, &item->review.mark) != NULL);
}

static bool lacks_verdict(const struct pair *pair,
                          const struct assay_proof_item *item)
{
    const struct assay_record *verdict = item->record;

    return has_effect(pair->merged, &verdict->id) &&
           (!has_effect(pair->first, &verdict->id) ||
            adds_words(pair, verdict)) &&
           !is_excused(pair, verdict) && !lacks_only_address(pair, item) &&
           (corrects(pair->first, item) || has_sibling(pair->first, item) ||
            is_buried(pair, item));
}

static bool is_erased_by_desk(const struct assay_proof *proof,
                              const struct assay_proof_item *item)
{
    struct assay_record retraction;

    return assay_retraction_find(assay_proof_view(proof),
                                 assay_proof_validity(proof), item->record,
                                 item->validity.authority,
                                 &retraction) == ASSAY_OK &&
           assay_record_names(&retraction, ASSAY_REL_ERASES, &item->record->id);
}

static bool is_withheld(const struct pair *pair,
                        const struct assay_proof_item *item)
{
    const struct assay_record *shown =
        assay_proof_find(pair->first, &item->record->id);

    return shown != NULL && shown->body.data == NULL && !item->is_blacked_out &&
           is_in_history(pair, item) &&
           (is_declared(pair, shown) || item->record->body.data != NULL) &&
           !lacks_verdict(pair, item);
}

static bool is_left_out(const struct pair *pair,
                        struct assay_omission *omission)
{
    const struct assay_proof_item *item = &omission->item;

    switch (item->record->payload.kind) {
    case ASSAY_KIND_RETRACT:
        omission->sort = assay_retraction_blacks_out(item->record)
                             ? ASSAY_OMITS_BLACKOUT
                             : ASSAY_OMITS_RETRACTION;
        return retracts(pair, item->record);
    case ASSAY_KIND_REVOKE:
    case ASSAY_KIND_ROTATE:
        omission->sort = ASSAY_OMITS_REVOCATION;
        omission->is_remark = !has_fallen_record(pair);
        return ends_grant(pair, item);
    case ASSAY_KIND_VERDICT:
        omission->sort = corrects(pair->first, item) ? ASSAY_OMITS_CORRECTION
                                                     : ASSAY_OMITS_VERDICT;
        if (publication_of(pair->merged, item->record).is_copy) {
            omission->sort = ASSAY_OMITS_BLACKOUT;
        }
        return lacks_verdict(pair, item);
    case ASSAY_KIND_LINK:
        omission->sort = ASSAY_OMITS_CORRECTION;
        return rewords(pair, item);
    case ASSAY_KIND_CHALLENGE:
        omission->sort = ASSAY_OMITS_REVIEW;
        return reviews(pair, item->record);
    case ASSAY_KIND_TAKEDOWN:
        omission->sort = ASSAY_OMITS_TAKEDOWN;
        return takes_down(pair, item);
    default:
        return false;
    }
}

enum assay_err assay_proof_omissions(const struct assay_proof *first,
                                     const struct assay_proof *merged,
                                     struct assay_buffer *omissions)
{
    struct pair pair = {.first = first, .merged = merged};
    enum assay_err err = find_claims(&pair);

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

enum assay_err assay_proof_withheld(const struct assay_proof *first,
                                    const struct assay_proof *merged,
                                    struct assay_buffer *withheld)
{
    struct pair pair = {.first = first, .merged = merged};
    enum assay_err err = find_claims(&pair);

    for (size_t i = 0; err == ASSAY_OK && i < assay_proof_record_count(merged);
         i++) {
        struct assay_withheld one = {.is_signed = false};

        err =
            assay_proof_judge(merged, assay_proof_record(merged, i), &one.item);
        if (err == ASSAY_OK && is_withheld(&pair, &one.item)) {
            one.is_signed = is_taken_down(&pair, one.item.record) ||
                            is_erased_by_desk(merged, &one.item);
            assay_buffer_add(withheld, (struct assay_bytes){
                                           (const uint8_t *)&one, sizeof(one)});
        }
    }
    return err == ASSAY_OK ? assay_buffer_err(withheld) : err;
}

bool assay_proof_counts_team(const struct assay_proof *proof,
                             const struct assay_id *team)
{
    return assay_proof_find(proof, team) != NULL &&
           !lists(proof, ASSAY_PROOF_UNCOUNTED, team);
}

const char *assay_omission_name(enum assay_omission_sort sort)
{
    static const char *const names[] = {[ASSAY_OMITS_RETRACTION] = "retraction",
                                        [ASSAY_OMITS_CORRECTION] = "correction",
                                        [ASSAY_OMITS_VERDICT] = "verdict",
                                        [ASSAY_OMITS_REVOCATION] = "revocation",
                                        [ASSAY_OMITS_REVIEW] = "review",
                                        [ASSAY_OMITS_TAKEDOWN] = "takedown",
                                        [ASSAY_OMITS_BLACKOUT] = "black-out"};

    return names[sort];
}
