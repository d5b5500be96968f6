/* SPDX-License-Identifier: Apache-2.0 */
/*
 * old_words.h - what a correction must not leave standing unless the member
 * says so: the headline of another rating, and the old speaker on the parts of
 * a split claim. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_OLD_WORDS_H
#define ASSAY_STORE_ACTS_OLD_WORDS_H

#include "../publish/plan.h"
#include "planner.h"

/* If the rating changes direction under the headline of a version that the
 * draft replaces, takes that headline out of the verdict, unless it is kept. */
void store_act_settle_headline(struct store_act *act,
                               const struct store_draft *draft,
                               struct assay_verdict *verdict);

/* Comes before an edit, and gives its new speaker and its note to the parts
 * that are not kept. With rewords, published verdicts are not signed again. */
void store_act_correct_parts(struct store_act *act,
                             const struct store_edit *edit, bool rewords);

/* Whether a part has the speaker that its whole would lose for this one. */
bool store_act_would_leave_speaker(struct store_act *act,
                                   const struct assay_id *whole,
                                   struct assay_bytes speaker);

/* Refuses to publish a new speaker while a part's correction still waits. */
void store_act_check_parts(struct store_act *act,
                           const struct store_release *plan);

#endif
