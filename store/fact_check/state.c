/* SPDX-License-Identifier: Apache-2.0 */
#include "state.h"

#include "../chain/summary.h"
#include "../chain/version_list.h"

const char *store_state_name(enum store_state state)
{
    static const char *const names[] = {
        "replaced",      "withdrawn", "rated",      "reworded",
        "basis-changed", "retracted", "taken-down", "erased",
        "in-parts",      "elsewhere", "none"};

    return names[state];
}

bool store_state_is_rated(const struct store_chain *whole)
{
    return whole->state == STORE_STATE_RATED ||
           whole->state == STORE_STATE_IN_PARTS;
}

bool store_state_is_shown(const struct store_chain *whole)
{
    return whole->shown == whole && whole->state != STORE_STATE_REPLACED;
}

const struct store_chain *store_state_leads_to(const struct store_chain *whole)
{
    return whole->shown->item.is_waiting ? store_summary_last_published(whole)
                                         : whole->shown;
}

bool store_state_shows(const struct store_chain *whole,
                       const struct store_chain *claim,
                       const struct store_chain_verdict *verdict)
{
    const enum assay_standing standing = whole->summary.applied.standing;

    return verdict->part != ASSAY_PART_NONE &&
           (verdict->applies ||
            (verdict->item.is_concurrent && claim->current == whole->current &&
             whole->state == STORE_STATE_RATED && whole->summary.lead == NULL &&
             standing >= ASSAY_STANDING_CLOSE));
}

struct assay_bytes store_state_rated_speaker(const struct store_chain *whole,
                                             const struct store_chain *claim)
{
    const struct assay_bytes speaker = claim->shown->claim.speaker;

    return claim->current == whole->current ||
                   assay_bytes_equal(speaker, whole->claim.speaker)
               ? ASSAY_BYTES_NONE
               : speaker;
}

bool store_state_is_related(const struct store_chain *whole,
                            const struct store_chain *claim,
                            const struct store_chain_verdict *verdict)
{
    const bool has_lapsed = whole->summary.is_reworded_since_link &&
                            claim->current != whole->current &&
                            !claim->is_outdated;

    return (verdict->part == ASSAY_PART_CHECK ||
            verdict->part == ASSAY_PART_REPEAT) &&
           (claim->shares_ratings || claim->mended == whole->mended ||
            has_lapsed) &&
           !store_state_shows(whole, claim, verdict);
}

static bool goes_before(const struct store_chain *shown,
                        const struct store_item *a, const struct store_item *b)
{
    const bool is_on_shown =
        assay_record_is_on(&a->row->record, &shown->item.id);

    if (is_on_shown != assay_record_is_on(&b->row->record, &shown->item.id)) {
        return is_on_shown;
    }
    return assay_id_compare(&a->id, &b->id) < 0;
}

bool store_state_is_doubled(const struct store_chain *whole,
                            const struct store_item *verdict)
{
    bool is_concurrent = false;
    bool has_better = false;

    for (size_t i = 0; i < whole->version_count; i++) {
        const struct store_version *version = &whole->versions[i];
        const struct store_item *other = &version->verdict->item;

        if (other->is_concurrent && version->verdict->part != ASSAY_PART_NONE &&
            version->wording->current == whole->current &&
            other->rating == verdict->rating &&
            store_version_is_by(version, &verdict->validity.authority->team)) {
            is_concurrent |= assay_id_equal(&other->id, &verdict->id);
            has_better |= goes_before(whole->shown, other, verdict);
        }
    }
    return is_concurrent && has_better;
}

/* Whether the words are outdated, or the verdict's own team has replaced them,
 * as it does for another speaker. */
static bool is_left_behind(const struct store_chain *claim,
                           const struct store_item *verdict)
{
    const struct assay_authority *author = claim->item.validity.authority;

    return claim->is_outdated ||
           (claim != claim->current && author != NULL &&
            verdict->validity.authority != NULL &&
            assay_id_equal(&author->team, &verdict->validity.authority->team));
}

bool store_state_keeps_rating(const struct store_chain *whole,
                              const struct store_chain *shown,
                              const struct store_chain_verdict *verdict)
{
    /* The retracted verdict may be on a wording that is blacked out. */
    bool is_taken_back = is_left_behind(whole, &verdict->item) &&
                         shown->state == STORE_STATE_RETRACTED &&
                         verdict->part == ASSAY_PART_NONE;

    if (!verdict->is_current || verdict->item.is_concurrent ||
        verdict->item.validity.authority == NULL ||
        (verdict->part != ASSAY_PART_NONE && !whole->is_outdated)) {
        return verdict->is_current;
    }
    for (const struct store_chain *at = whole; at != whole->current;) {
        at = at->next;
        for (size_t i = 0; i < at->verdict_count; i++) {
            const struct store_chain_verdict *later = &at->verdicts[i];

            if (!later->is_published ||
                later->item.validity.authority == NULL ||
                !assay_id_equal(&later->item.validity.authority->team,
                                &verdict->item.validity.authority->team)) {
                continue;
            }
            if (later->part != ASSAY_PART_NONE &&
                later->item.rating == verdict->item.rating) {
                return true;
            }
            is_taken_back = true;
        }
    }
    return !is_taken_back;
}

bool store_state_is_lost(const struct store_chain *whole)
{
    return whole->summary.is_own && whole->state > STORE_STATE_RATED;
}

bool store_state_lacks_text(const struct store_chain *whole)
{
    for (size_t i = 0;
         whole->state == STORE_STATE_NONE && i <= whole->joined_count; i++) {
        const struct store_chain *claim = store_chain_at(whole, i);

        if (claim->has_awaited && claim->current == whole->current) {
            return true;
        }
    }
    for (size_t i = 0;
         whole->state == STORE_STATE_NONE && i < whole->version_count; i++) {
        const struct store_chain_verdict *verdict = whole->versions[i].verdict;

        if (verdict->is_accepted && verdict->item.publication.was_public &&
            verdict->item.body == STORE_BODY_MISSING) {
            return true;
        }
    }
    return false;
}

bool store_state_is_part(const struct store_chain *claim)
{
    const struct assay_authority *author = claim->item.validity.authority;

    for (size_t i = 0; author != NULL && i < claim->link_count; i++) {
        const struct store_chain_link *link = &claim->links[i];

        if (link->relation == ASSAY_REL_PART_OF && link->is_outward &&
            link->item.validity.state == ASSAY_STANDS &&
            !link->item.is_retracted &&
            assay_id_equal(&link->item.validity.authority->team,
                           &author->team)) {
            return true;
        }
    }
    return false;
}
