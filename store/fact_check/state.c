/* SPDX-License-Identifier: Apache-2.0 */
#include "state.h"

#include "../chain/summary.h"
#include "../chain/version_list.h"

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
                       const struct store_verdict *verdict)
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
                            const struct store_verdict *verdict)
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
        const struct store_verdict *verdict = whole->versions[i].verdict;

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
        const struct store_link *link = &claim->links[i];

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
