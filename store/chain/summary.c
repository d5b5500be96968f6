/* SPDX-License-Identifier: Apache-2.0 */
#include "summary.h"

#include "applying.h"
#include "protocol/rules/minor_edit.h"
#include "protocol/rules/same_words.h"
#include "protocol/rules/versions.h"

#include <stdlib.h>

/*
 * The work has four steps, and each reads only what the earlier ones have set:
 *
 * 1. The voices of all desks give the joint standing, and each verdict's part.
 * 2. Each claim gets its current wording, and the one that the desk shows.
 * 3. The verdicts that apply to the shown words (applying.h) give the summary's
 *    standing and lead.
 * 4. The state comes from the desk's own verdicts if it ever had one in the
 *    check, and otherwise from everybody's.
 */

#define RATED_BIT STORE_STATE_BIT(STORE_STATE_RATED)

static struct store_chain *chain_at(struct store_chain *whole, size_t index)
{
    return index == 0 ? whole : &whole->joined[index - 1];
}

static bool counts(enum assay_part part)
{
    return part == ASSAY_PART_CHECK || part == ASSAY_PART_REPEAT;
}

static unsigned states_of(enum assay_part part)
{
    if (part == ASSAY_PART_STALE) {
        return STORE_STATE_BIT(STORE_STATE_BASIS_CHANGED);
    }
    return counts(part) ? RATED_BIT : 0;
}

static void take_parts(const struct store_weighing *weighing)
{
    for (size_t at = 0; at < weighing->voice_count; at++) {
        const struct assay_voice *voice = &weighing->voices[at];
        struct store_chain *claim =
            chain_at(weighing->whole, voice->claim_index);

        for (size_t i = 0; i < claim->verdict_count; i++) {
            if (assay_id_equal(&claim->verdicts[i].item.id, &voice->id)) {
                claim->verdicts[i].part = voice->part;
                claim->verdicts[i].item.is_concurrent = voice->is_concurrent;
            }
        }
        if (weighing->desk != NULL &&
            assay_id_equal(&voice->team, weighing->desk)) {
            claim->desk_states |= states_of(voice->part);
        }
    }
}

static bool are_copies(const struct store_chain *a, const struct store_chain *b)
{
    return assay_id_equal(&a->item.publication.origin,
                          &b->item.publication.origin);
}

static bool has_same_text(const struct store_chain *a,
                          const struct store_chain *b)
{
    return assay_same_words(a->claim.text, b->claim.text);
}

static bool has_same_statement(const struct store_chain *a,
                               const struct store_chain *b)
{
    return has_same_text(a, b) &&
           assay_bytes_equal(a->claim.speaker, b->claim.speaker) &&
           assay_bytes_equal(a->claim.said, b->claim.said);
}

/* A text that is gone may have said anything, unless it has a blacked-out copy.
 */
static bool
is_same(const struct store_chain *whole, const struct store_chain *claim,
        const struct store_chain *other,
        bool (*fits)(const struct store_chain *a, const struct store_chain *b))
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *copy = store_chain_at(whole, i);

        if (are_copies(copy, claim) && (copy == other || fits(copy, other))) {
            return true;
        }
    }
    return false;
}

static bool is_outdated(const struct store_chain *whole,
                        const struct store_chain *claim)
{
    if (claim->is_replaced && claim->next == NULL) {
        return true;
    }
    return !is_same(whole, claim, store_summary_last_published(claim),
                    has_same_text);
}

static bool is_rated(const struct store_chain *claim)
{
    return (claim->desk_states & RATED_BIT) != 0;
}

/* The first wording from a claim on that the desk has rated; or NULL. */
static const struct store_chain *rated_from(const struct store_chain *whole,
                                            const struct store_chain *claim)
{
    const struct store_chain *at = claim;

    for (size_t step = 0; at != NULL && step <= whole->joined_count; step++) {
        if (is_rated(at) && at->current == claim->current) {
            return at;
        }
        at = at->next;
    }
    return NULL;
}

/* That, or else an earlier one. */
static const struct store_chain *rated_wording(const struct store_chain *whole,
                                               const struct store_chain *claim)
{
    const struct store_chain *rated = rated_from(whole, claim);

    for (size_t i = 0; rated == NULL && i <= whole->joined_count; i++) {
        const struct store_chain *other = store_chain_at(whole, i);

        if (is_rated(other) && other->current == claim->current) {
            rated = other;
        }
    }
    return rated;
}

static bool is_readable(const struct store_chain *claim)
{
    return claim->claim.text.len > 0 && !claim->item.is_retracted;
}

/* What is left to show of a wording that the desk would keep. */
static const struct store_chain *rest_of(const struct store_chain *whole,
                                         const struct store_chain *kept)
{
    for (size_t i = 0; !is_readable(kept) && i <= whole->joined_count; i++) {
        const struct store_chain *copy = store_chain_at(whole, i);

        if (are_copies(copy, kept) && is_readable(copy)) {
            return copy;
        }
    }
    return !is_readable(kept) && is_readable(kept->current) ? kept->current
                                                            : kept;
}

/* Whether only wordings that came after a claim are withdrawn. */
static bool is_withdrawn_after(const struct store_chain *claim)
{
    return is_readable(claim) && store_item_is_withdrawn(&claim->next->item) &&
           store_item_is_withdrawn(&claim->current->item);
}

/* RECORDS 9.10: "It follows another team's replacements only while the
 * statement stays the same." */
static const struct store_chain *shown_of(const struct store_weighing *weighing,
                                          const struct store_chain *claim)
{
    const struct store_chain *whole = weighing->whole;
    const struct store_chain *at = rated_wording(whole, claim);

    while (at != NULL && at != at->current) {
        const struct store_chain *next = at->next;

        if (!store_item_is_by(&at->item, weighing->desk) &&
            !next->item.is_waiting &&
            (!is_same(whole, at, next, has_same_statement) ||
             is_withdrawn_after(at) ||
             (is_rated(at) && rated_from(whole, next) != NULL))) {
            return rest_of(whole, at);
        }
        at = next;
    }
    return claim->current;
}

static bool is_reworded_since_link(const struct store_weighing *weighing)
{
    const struct store_chain *whole = weighing->whole;
    bool is_linked = false;

    if (whole->is_outdated ||
        store_item_is_by(&whole->current->item, weighing->desk)) {
        return false;
    }
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *wording = store_chain_at(whole, i);

        if (wording->current != whole->current) {
            continue;
        }
        if (!wording->is_outdated &&
            (wording->has_desk_link || is_rated(wording))) {
            return false;
        }
        is_linked |= wording->has_desk_link;
    }
    return is_linked;
}

static bool has_verdict_elsewhere(const struct store_chain *whole)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *claim = store_chain_at(whole, i);

        if (claim->has_verdict_elsewhere && claim->current == whole->current) {
            return true;
        }
    }
    return false;
}

/* A desk that has carried on in other words shows these at the old address. */
static void follow_verdict(struct store_chain *whole)
{
    if (!has_verdict_elsewhere(whole) || rated_wording(whole, whole) != NULL ||
        whole->summary.is_reworded_since_link) {
        return;
    }
    for (size_t i = 0; i < whole->joined_count; i++) {
        const struct store_chain *claim = &whole->joined[i];

        if (claim->is_own && is_rated(claim)) {
            whole->shown = claim->shown;
            return;
        }
    }
}

static bool is_last(const struct store_chain *claim)
{
    return claim == claim->current || claim->next->item.is_waiting;
}

/* The next wording must be done. */
static void take_restated(const struct store_chain *whole,
                          struct store_chain *claim)
{
    claim->restated = claim;
    claim->mended = claim;
    if (is_last(claim)) {
        return;
    }
    const struct store_chain *next = claim->next;
    const struct assay_authority *author = claim->item.validity.authority;
    const bool is_restated = is_same(whole, claim, next, has_same_statement);

    claim->restated = is_restated ? next->restated : claim;
    if (author == NULL || !store_item_is_by(&next->item, &author->team)) {
        claim->mended = is_restated ? next->restated : claim;
    } else if (is_restated ||
               assay_minor_is_wording_of(&next->item.row->record,
                                         &claim->item.row->record)) {
        claim->mended = next->mended;
    }
}

/* Each round does at least one more wording, from the last one back. */
static void find_restated(struct store_chain *whole)
{
    for (bool goes_on = true; goes_on;) {
        goes_on = false;
        for (size_t i = 0; i <= whole->joined_count; i++) {
            struct store_chain *claim = chain_at(whole, i);

            if (claim->restated == NULL &&
                (is_last(claim) || claim->next->restated != NULL)) {
                take_restated(whole, claim);
                goes_on = true;
            }
        }
    }
}

static void find_wordings(const struct store_weighing *weighing)
{
    struct store_chain *whole = weighing->whole;
    const struct assay_joined *joined = weighing->joined;

    for (size_t i = 0; joined != NULL && i < joined->count; i++) {
        struct store_chain *claim = chain_at(whole, i);

        claim->is_replaced = joined->claims[i].is_replaced;
        claim->replaced_by = joined->claims[i].replaced_by;
        claim->is_wording = joined->claims[i].is_wording;
        claim->has_desk_link = joined->claims[i].has_desk_link;
        claim->is_set_aside = joined->claims[i].is_set_aside;
        const size_t next = assay_joining_index(joined, &claim->replaced_by);

        if (claim->is_replaced && next < joined->count) {
            claim->next = chain_at(whole, next);
        }
    }
    for (size_t i = 0; i <= whole->joined_count; i++) {
        struct store_chain *claim = chain_at(whole, i);

        claim->joint = whole->joint;
        claim->is_own = joined == NULL || joined->claims[i].is_own;
        claim->current = chain_at(
            whole, joined != NULL ? assay_joining_current(joined, i) : 0);
        claim->is_outdated = is_outdated(whole, claim);
    }
    for (size_t i = 0; i <= whole->joined_count; i++) {
        chain_at(whole, i)->shown = shown_of(weighing, chain_at(whole, i));
    }
    find_restated(whole);
    whole->summary.is_reworded_since_link = is_reworded_since_link(weighing);
    follow_verdict(whole);
}

/* Whether the desk keeps a claim's statement, which another desk has reworded.
 */
static bool is_kept(const struct store_chain *whole,
                    const struct store_chain *claim,
                    const struct store_chain *shown)
{
    if (shown->is_replaced && shown->next == NULL) {
        return is_rated(claim) &&
               !store_item_is_by(&claim->item, &whole->summary.desk);
    }
    return shown != shown->current &&
           is_same(whole, claim, shown, has_same_statement);
}

/* Two wordings that replace the same one, or each other, may say different
 * things. */
static bool is_rival(const struct store_chain *whole,
                     const struct store_chain *claim)
{
    return claim->is_wording && is_readable(claim->current) &&
           is_readable(whole->current) &&
           !is_same(whole, claim, whole->shown, has_same_text);
}

/* Whether the ratings on a claim are not about the first claim's words. */
static bool has_other_words(const struct store_chain *whole,
                            const struct store_chain *claim)
{
    if (claim == whole && whole->shown->current != whole->current) {
        return true;
    }
    if (claim->current != whole->current) {
        return (claim->is_outdated && !is_kept(whole, claim, claim->shown)) ||
               (whole->summary.is_reworded_since_link && is_rated(claim)) ||
               is_rival(whole, claim);
    }
    if (is_kept(whole, whole, whole->shown)) {
        return claim != whole &&
               (!is_kept(whole, claim, whole->shown) ||
                (is_rated(claim) && claim->shown != whole->shown));
    }
    return claim->is_outdated || is_kept(whole, claim, claim->shown);
}

/* Whether a verdict on other words contradicts a concurrent version on today's.
 * Its desk has not chosen between them, so the other must not stand alone. */
static bool contradicts_version(const struct store_weighing *weighing,
                                const bool *is_left_out,
                                const struct assay_voice *voice)
{
    struct store_chain *whole = weighing->whole;

    for (size_t i = 0; voice->is_concurrent && i < weighing->voice_count; i++) {
        const struct assay_voice *other = &weighing->voices[i];

        if (other->is_concurrent && !is_left_out[other->claim_index] &&
            counts(other->part) && other->rating != voice->rating &&
            assay_id_equal(&other->team, &voice->team) &&
            chain_at(whole, other->claim_index)->current ==
                chain_at(whole, voice->claim_index)->current) {
            return true;
        }
    }
    return false;
}

/* With applying, also without the voices that don't apply. */
static struct assay_joint weigh_without(const struct store_weighing *weighing,
                                        const bool *is_left_out,
                                        struct store_applying *applying)
{
    struct assay_voice *voices = weighing->voices;
    size_t count = 0;

    for (size_t i = 0; i < weighing->voice_count; i++) {
        const struct assay_voice voice = voices[i];
        const struct store_chain *claim =
            chain_at(weighing->whole, voice.claim_index);

        if (applying != NULL &&
            !store_applying_has(applying, &voice.team, claim)) {
            continue;
        }
        if (!is_left_out[voice.claim_index] ||
            contradicts_version(weighing, is_left_out, &voice)) {
            voices[i] = voices[count];
            voices[count++] = voice;
        }
    }
    return assay_joint_of(voices, count, NULL);
}

static void find_applying(struct store_applying *applying,
                          struct store_chain *claim)
{
    const struct store_weighing *weighing = applying->weighing;

    claim->is_desks_too = claim->current == weighing->whole->current ||
                          (weighing->desk != NULL &&
                           store_applying_has(applying, weighing->desk, claim));
    for (size_t i = 0; i < claim->verdict_count; i++) {
        struct store_verdict *verdict = &claim->verdicts[i];
        const struct assay_authority *by = verdict->item.validity.authority;

        verdict->applies = claim->shares_ratings && by != NULL &&
                           store_applying_has(applying, &by->team, claim);
    }
}

static void weigh_shown_words(const struct store_weighing *weighing)
{
    struct store_chain *whole = weighing->whole;
    struct store_summary *summary = &whole->summary;
    struct store_applying applying = {.weighing = weighing};
    bool is_left_out[ASSAY_JOINED_ALL_MAX];

    for (size_t i = 0; i <= whole->joined_count; i++) {
        struct store_chain *claim = chain_at(whole, i);

        is_left_out[i] = has_other_words(whole, claim);
        claim->state = is_left_out[i] ? STORE_STATE_REPLACED : STORE_STATE_NONE;
        claim->shares_ratings = i == 0 || !(is_left_out[0] || is_left_out[i]);
        find_applying(&applying, claim);
    }
    summary->joint = weigh_without(weighing, is_left_out, NULL);
    summary->applied = whole->joined_count == 0
                           ? summary->joint
                           : weigh_without(weighing, is_left_out, &applying);
    summary->has_lent = summary->applied.standing == ASSAY_STANDING_NONE &&
                        summary->joint.standing != ASSAY_STANDING_NONE;
}

/* What is left of the desk's verdicts on the check's own claims. */
static unsigned desk_states_of(const struct store_chain *whole,
                               bool with_other_words)
{
    unsigned states = 0;

    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *claim = store_chain_at(whole, i);

        if (claim->is_own && claim->is_desks_too &&
            (with_other_words || claim->state != STORE_STATE_REPLACED)) {
            states |= claim->desk_states;
        }
    }
    return states;
}

/* False if the verdict contradicts the lead. */
static bool offer_lead(struct store_summary *summary,
                       const struct store_chain *claim,
                       const struct store_verdict *verdict)
{
    if (!counts(verdict->part) || !verdict->applies ||
        !store_item_is_by(&verdict->item, &summary->desk)) {
        return true;
    }
    if (summary->lead == NULL) {
        summary->lead = verdict;
        summary->lead_claim = claim;
    }
    return summary->lead->item.rating == verdict->item.rating;
}

/* A rating for words that another desk has replaced is no part of that desk's
 * new check. */
static bool is_desks_check(const struct store_chain *whole)
{
    const bool is_current = whole->shown == whole->current;

    if (whole->summary.is_reworded_since_link ||
        (!is_current && !is_kept(whole, whole, whole->shown))) {
        return false;
    }
    return desk_states_of(whole, true) != 0 ||
           (is_current && has_verdict_elsewhere(whole));
}

/* False if a concurrent version contradicts the lead, in whatever words. */
static bool agrees_with_lead(const struct store_chain *claim,
                             const struct store_summary *summary)
{
    for (size_t i = 0; i < claim->verdict_count; i++) {
        const struct store_verdict *verdict = &claim->verdicts[i];

        if (verdict->item.is_concurrent && counts(verdict->part) &&
            store_item_is_by(&verdict->item, &summary->desk) &&
            claim->current == summary->lead_claim->current &&
            verdict->item.rating != summary->lead->item.rating) {
            return false;
        }
    }
    return true;
}

static void find_lead(struct store_chain *whole)
{
    struct store_summary *summary = &whole->summary;
    bool is_one_rating = true;

    summary->is_own = is_desks_check(whole);
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *claim = store_chain_at(whole, at);
        const bool may_lead = claim->is_own || !summary->is_own;

        for (size_t i = 0; may_lead && i < claim->verdict_count; i++) {
            is_one_rating &= offer_lead(summary, claim, &claim->verdicts[i]);
        }
    }
    for (size_t at = 0;
         summary->lead != NULL && summary->lead->item.is_concurrent &&
         at <= whole->joined_count;
         at++) {
        is_one_rating &= agrees_with_lead(store_chain_at(whole, at), summary);
    }
    if (!is_one_rating) {
        summary->lead = NULL;
    }
}

static enum store_state first_of(unsigned states)
{
    enum store_state state = STORE_STATE_RATED;

    while (state < STORE_STATE_NONE && (states & STORE_STATE_BIT(state)) == 0) {
        state++;
    }
    return state;
}

static enum store_state own_state_of(const struct store_chain *whole)
{
    const unsigned today = desk_states_of(whole, false);
    const enum store_state ever = first_of(desk_states_of(whole, true));

    if (today != 0) {
        return first_of(today);
    }
    return ever == STORE_STATE_RATED || ever == STORE_STATE_NONE
               ? STORE_STATE_REWORDED
               : ever;
}

static unsigned losses_of(const struct store_chain *claim)
{
    unsigned states = 0;

    states |= claim->has_retracted ? STORE_STATE_BIT(STORE_STATE_RETRACTED) : 0;
    states |= claim->has_withheld ? STORE_STATE_BIT(STORE_STATE_TAKEN_DOWN) : 0;
    states |= claim->has_erased ? STORE_STATE_BIT(STORE_STATE_ERASED) : 0;
    states |=
        claim->has_rated_parts ? STORE_STATE_BIT(STORE_STATE_IN_PARTS) : 0;
    for (size_t i = 0; i < claim->source_count; i++) {
        if (claim->sources[i].is_check) {
            states |= STORE_STATE_BIT(STORE_STATE_ELSEWHERE);
        }
    }
    return states;
}

static bool is_wording_rated(const struct store_chain *whole)
{
    for (size_t at = 0; at <= whole->joined_count; at++) {
        const struct store_chain *claim = store_chain_at(whole, at);

        for (size_t i = 0; i < claim->verdict_count; i++) {
            if (claim->current == whole->current &&
                counts(claim->verdicts[i].part)) {
                return true;
            }
        }
    }
    return false;
}

/* If an earlier text is rated, today's may have lost a verdict of its own. */
static bool has_stale_verdict(const struct store_chain *claim)
{
    for (size_t i = 0; i < claim->verdict_count; i++) {
        if (claim->verdicts[i].part == ASSAY_PART_STALE) {
            return true;
        }
    }
    return false;
}

static enum store_state joint_state_of(const struct store_chain *whole,
                                       const struct store_chain *claim)
{
    unsigned states = 0;

    if (whole->summary.applied.standing != ASSAY_STANDING_NONE) {
        return STORE_STATE_RATED;
    }
    const bool is_earlier_rated = is_wording_rated(whole);

    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *other = store_chain_at(whole, i);

        if (other->current != whole->current) {
            states |= losses_of(other) & STORE_STATE_BIT(STORE_STATE_ELSEWHERE);
        } else if (!is_earlier_rated || !other->is_outdated) {
            states |= losses_of(other);
        }
    }
    if (is_earlier_rated) {
        return first_of(states) <= STORE_STATE_ERASED ? first_of(states)
                                                      : STORE_STATE_REWORDED;
    }
    if (claim->item.body == STORE_BODY_ERASED) {
        states |= STORE_STATE_BIT(STORE_STATE_ERASED);
    }
    if (states == 0 && has_stale_verdict(whole)) {
        return STORE_STATE_BASIS_CHANGED;
    }
    return states == 0 && whole->has_unjoined ? STORE_STATE_REWORDED
                                              : first_of(states);
}

static enum store_state state_of(const struct store_chain *whole,
                                 const struct store_chain *claim)
{
    if (claim->state == STORE_STATE_REPLACED) {
        return STORE_STATE_REPLACED;
    }
    if (store_item_is_withdrawn(&claim->item) ||
        store_item_is_withdrawn(&claim->shown->item)) {
        return STORE_STATE_WITHDRAWN;
    }
    return whole->summary.is_own ? own_state_of(whole)
                                 : joint_state_of(whole, claim);
}

enum assay_err store_summary_hear(const struct assay_asker *asker,
                                  struct store_chain *claim,
                                  const struct store_item *verdict,
                                  struct assay_voice *voice)
{
    bool is_superseded = false;
    enum assay_err err = assay_versions_is_concurrent(
        asker->view, asker->validity, &verdict->row->record,
        &voice->is_concurrent);

    if (err != ASSAY_OK || !store_item_is_by(verdict, asker->desk) ||
        store_item_is_by(&claim->item, asker->desk)) {
        return err;
    }
    err = assay_review_is_superseded(
        asker->view, asker->validity, &verdict->row->record,
        verdict->validity.authority, NULL, &is_superseded);

    voice->never_gives_way = !is_superseded;
    if (is_superseded) {
        voice->part = ASSAY_PART_NONE;
        claim->has_verdict_elsewhere = true;
    }
    return err;
}

void store_summary_note_loss(struct store_chain *claim, enum store_state loss,
                             bool is_desks)
{
    claim->has_retracted |= loss == STORE_STATE_RETRACTED;
    claim->has_withheld |= loss == STORE_STATE_TAKEN_DOWN;
    claim->has_erased |= loss == STORE_STATE_ERASED;
    if (is_desks && loss != STORE_STATE_NONE) {
        claim->desk_states |= STORE_STATE_BIT(loss);
    }
}

void store_summary_weigh(const struct store_weighing *weighing)
{
    struct store_chain *whole = weighing->whole;

    whole->has_too_many_joined =
        weighing->joined != NULL && weighing->joined->has_too_many;
    whole->joint = assay_joint_of(weighing->voices, weighing->voice_count,
                                  weighing->joined);
    if (weighing->desk != NULL) {
        whole->summary.desk = *weighing->desk;
    }
    take_parts(weighing);
    find_wordings(weighing);
    weigh_shown_words(weighing);
    if (weighing->desk != NULL) {
        find_lead(whole);
    }
}

void store_summary_finish(struct store_chain *whole)
{
    for (size_t i = 0; i <= whole->joined_count; i++) {
        chain_at(whole, i)->state = state_of(whole, chain_at(whole, i));
    }
    if (whole->state != STORE_STATE_RATED) {
        whole->summary.lead = NULL;
    }
}

const struct store_chain *
store_summary_last_published(const struct store_chain *claim)
{
    const struct store_chain *last = claim;

    for (const struct store_chain *at = claim; at != claim->current;) {
        at = at->next;
        last = at->item.is_waiting ? last : at;
    }
    return last;
}
