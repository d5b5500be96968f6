/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Whether another round is worth it, and whether it has to wait for its turn.
 */
#include "reconcile_internal.h"

/* Whether nothing came of the rounds so far, or too many of them went by. */
static bool is_hopeless(struct assay_reconcile *reconcile)
{
    if (reconcile->rounds > 0) {
        bool is_barren =
            reconcile->new_count == 0 && reconcile->peer_root.new_count == 0;

        reconcile->barren = is_barren ? reconcile->barren + 1 : 0;
    }
    return reconcile->barren == ASSAY_RECONCILE_BARREN_MAX ||
           reconcile->rounds == ASSAY_RECONCILE_ROUNDS_MAX;
}

/* PROTOCOL 4.11: "A round in which a side got 128 or more new records MUST NOT
 * count towards the 16 rounds of an exchange" */
static bool was_fruitful(struct assay_reconcile *reconcile)
{
    if (!reconcile->has_portions || reconcile->rounds == 0) {
        return false;
    }
    /* A peer that claims more than it was sent could go on for ever. */
    if (reconcile->peer_root.new_count >= ASSAY_RECONCILE_FRUITFUL_MIN &&
        reconcile->sent_count >=
            reconcile->claimed_count + ASSAY_RECONCILE_FRUITFUL_MIN) {
        reconcile->claimed_count += ASSAY_RECONCILE_FRUITFUL_MIN;
        return true;
    }
    return reconcile->new_count >= ASSAY_RECONCILE_FRUITFUL_MIN;
}

/* A peer that doesn't count its records is most likely ahead when it is new. */
static bool needs_turn(const struct assay_reconcile *reconcile)
{
    if (!reconcile->has_portions) {
        return reconcile->stats.ended_count == 0;
    }
    return reconcile->peer_root.record_count >
           reconcile->root.shared_count + ASSAY_RECONCILE_AHEAD_MAX;
}

bool assay_reconcile_rounds_begin(struct assay_reconcile *reconcile)
{
    if (was_fruitful(reconcile)) {
        reconcile->barren = 0;
    } else if (is_hopeless(reconcile)) {
        return false;
    } else {
        reconcile->rounds++;
    }
    reconcile->turn =
        needs_turn(reconcile) ? ASSAY_TURN_WANTED : ASSAY_TURN_NONE;
    reconcile->stats.round_count++;
    reconcile->new_count = 0;
    return true;
}

enum assay_turn assay_reconcile_turn(const struct assay_reconcile *reconcile)
{
    return reconcile->turn;
}

void assay_reconcile_give_turn(struct assay_reconcile *reconcile)
{
    if (reconcile->turn == ASSAY_TURN_WANTED) {
        reconcile->turn = ASSAY_TURN_TAKEN;
    }
}

void assay_reconcile_set_portion(struct assay_reconcile *reconcile,
                                 uint64_t portion)
{
    reconcile->portion = portion;
}
