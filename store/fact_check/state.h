/* SPDX-License-Identifier: Apache-2.0 */
/*
 * state.h - questions about the state of a check, which ../chain/summary.h
 * gives. Not installed.
 */
#ifndef ASSAY_STORE_FACT_CHECK_STATE_H
#define ASSAY_STORE_FACT_CHECK_STATE_H

#include "../chain/chain.h"

/* Whether a claim, or a part of it, has a rating today. */
bool store_state_is_rated(const struct store_chain *whole);

/* Whether readers get the check in this wording. */
bool store_state_is_shown(const struct store_chain *whole);

/* The wording to which a claim's id leads: the one that is shown, or the last
 * before it that is no draft. It may be the claim itself. */
const struct store_chain *store_state_leads_to(const struct store_chain *whole);

/* Whether a verdict on a joined claim stands beside the first claim's words: it
 * has a part and applies to them, or it contradicts a concurrent version there.
 */
bool store_state_shows(const struct store_chain *whole,
                       const struct store_chain *claim,
                       const struct store_verdict *verdict);

/* A claim, or its blacked-out copy if that has what is left of its words. */
static inline const struct store_chain *
store_state_readable(const struct store_chain *claim)
{
    return claim->claim.text.len > 0 ? claim : claim->restated;
}

/* The speaker of a joined claim from which a verdict is extended, unless the
 * first claim has the same. */
struct assay_bytes store_state_rated_speaker(const struct store_chain *whole,
                                             const struct store_chain *claim);

/* Whether it counts, but stands only beside its own statement: that of a joined
 * claim, or of a wording with another speaker or a typing error. */
bool store_state_is_related(const struct store_chain *whole,
                            const struct store_chain *claim,
                            const struct store_verdict *verdict);

/* Whether it is the desk's own check, and none of its verdicts counts. */
bool store_state_is_lost(const struct store_chain *whole);

/* Whether the state is "none" only because this ledger lacks the text of a
 * verdict, as after a repair. */
bool store_state_lacks_text(const struct store_chain *whole);

/* Whether a claim's own team has linked it as a part of another one. */
bool store_state_is_part(const struct store_chain *claim);

#endif
