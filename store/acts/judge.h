/* SPDX-License-Identifier: Apache-2.0 */
/*
 * judge.h - the parts of a new verdict that an edit needs, too. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_JUDGE_H
#define ASSAY_STORE_ACTS_JUDGE_H

#include "succession.h"

/* Refuses a basis that a new verdict can't rest on. */
void store_act_check_basis(struct store_act *act, const struct assay_id *basis);

/* Refuses a date that is after the publication. */
void store_act_check_date(struct store_act *act, struct assay_bytes published);

/* Notes in the outcome what a new verdict leaves standing beside it. */
void store_act_hint_at_rest(struct store_act *act,
                            const struct store_succession *succession,
                            const struct store_draft *draft);

/* The team's own word for a rating, or none. It borrows from the view. */
struct assay_bytes store_act_label(struct store_act *act,
                                   enum assay_rating rating);

/* Makes a verdict's body. Empty texts are left out. */
void store_verdict_write(struct assay_verdict verdict, struct store_body *body);

/* Signs a verdict, and publishes it if the act asks for that or finishes. One
 * that replaces a draft waits like that draft, which may have an hour. */
void store_act_put_verdict(struct store_act *act, struct store_draft *draft,
                           struct store_body *body);

#endif
