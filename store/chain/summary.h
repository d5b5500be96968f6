/* SPDX-License-Identifier: Apache-2.0 */
/*
 * summary.h - says what a check amounts to: its wording, its state and the
 * verdict that leads. Chains from a ledger and from a proof both end here, and
 * the verifier has the same rules (RECORDS 9.10). Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_SUMMARY_H
#define ASSAY_STORE_CHAIN_SUMMARY_H

#include "chain.h"

#define STORE_STATE_BIT(state) (1U << (unsigned)(state))

/* A chain whose claims have their items, verdicts and losses. */
struct store_weighing {
    struct store_chain *whole;
    const struct assay_joined *joined; /* NULL for one claim alone. */
    struct assay_voice *voices;        /* They are changed. */
    size_t voice_count;
    const struct assay_id *desk; /* May be NULL. */
    const struct assay_joined_link *links;
    size_t link_count;
};

/* Notes in a voice why it doesn't give way to a verdict on a later wording: it
 * is a concurrent version, or the desk's verdict on another desk's claim. That
 * counts until another verdict supersedes it, since the other desk's links must
 * not choose between ours. Call it for each voice that is the desk's or
 * supersedes something. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_summary_hear(const struct assay_asker *asker,
                                  struct store_chain *claim,
                                  const struct store_item *verdict,
                                  struct assay_voice *voice);

/* Notes that readers have lost a verdict on a claim: it was retracted, taken
 * down or erased. Any other state notes nothing. */
void store_summary_note_loss(struct store_chain *claim, enum store_state loss,
                             bool is_desks);

/* Sets the joint standing, each verdict's part, the wordings and the summary.
 */
void store_summary_weigh(const struct store_weighing *weighing);

/* Sets the states. Call it last, since they depend on the parts. */
void store_summary_finish(struct store_chain *whole);

/* Of the wordings from a claim on, the last that is no draft; or the claim. */
const struct store_chain *
store_summary_last_published(const struct store_chain *claim);

#endif
