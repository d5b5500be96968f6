/* SPDX-License-Identifier: Apache-2.0 */
#include "wordings.h"

#include "protocol/rules/minor_edit.h"

/* A blacked-out copy stands for its original. */
static const struct store_chain *original_of(const struct store_chain *whole,
                                             const struct store_chain *claim)
{
    for (size_t i = 0;
         claim->item.publication.is_copy && i <= whole->joined_count; i++) {
        const struct store_chain *other = store_chain_at(whole, i);

        if (assay_id_equal(&other->item.id, &claim->item.publication.origin)) {
            return other;
        }
    }
    return claim;
}

/* The wording of which a claim is a minor edit; or NULL. */
static const struct store_chain *mended_by(const struct store_chain *whole,
                                           const struct store_chain *claim)
{
    const struct assay_record *record =
        &original_of(whole, claim)->item.row->record;

    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *old = store_chain_at(whole, i);

        if (old->current == claim->current &&
            assay_minor_is_wording_of(record, &old->item.row->record)) {
            return old;
        }
    }
    return NULL;
}

bool store_wordings_is_minor_edit(const struct store_chain *whole,
                                  const struct store_chain *claim)
{
    return mended_by(whole, claim) != NULL;
}

const struct store_chain *
store_wordings_unmended(const struct store_chain *whole,
                        const struct store_chain *claim)
{
    const struct store_chain *earlier;

    while ((earlier = mended_by(whole, claim)) != NULL) {
        claim = earlier;
    }
    return claim;
}

bool store_wordings_have_changed(const struct store_chain *whole)
{
    return !assay_id_equal(
        &store_wordings_first(whole, whole)->item.publication.origin,
        &store_wordings_unmended(whole, whole->current)
             ->item.publication.origin);
}

bool store_wordings_is_left_behind(const struct store_chain *whole)
{
    return whole->state == STORE_STATE_REWORDED && whole->summary.is_own &&
           whole->has_verdict_elsewhere;
}

/* After a move or a restore, records have arrived in another order. */
static bool is_older(const struct store_row *a, const struct store_row *b)
{
    if (a->record.payload.time_s != b->record.payload.time_s) {
        return a->record.payload.time_s < b->record.payload.time_s;
    }
    return a->lsn < b->lsn;
}

static bool is_same_team(const struct store_chain *a,
                         const struct store_chain *b)
{
    const struct assay_authority *first = a->item.validity.authority;
    const struct assay_authority *second = b->item.validity.authority;

    return first == NULL || second == NULL ||
           assay_id_equal(&first->team, &second->team);
}

const struct store_chain *store_wordings_first(const struct store_chain *whole,
                                               const struct store_chain *claim)
{
    const struct store_chain *current = claim->current;
    const struct store_chain *first = current;

    for (size_t i = 0; i <= whole->joined_count; i++) {
        const struct store_chain *other = store_chain_at(whole, i);

        if (other->is_replaced && !other->item.is_waiting &&
            !other->is_set_aside && other->current == current &&
            other->shown == claim->shown && is_same_team(other, claim->shown) &&
            (first == current || is_older(other->item.row, first->item.row))) {
            first = other;
        }
    }
    return first;
}

bool store_wordings_have(const struct store_chain *whole,
                         const struct store_chain *claim)
{
    return claim->current == whole->current;
}
