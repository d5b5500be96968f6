/* SPDX-License-Identifier: Apache-2.0 */
/*
 * merge.h - lays the fields that a member has changed over the newest version.
 * Not installed.
 *
 * from is the version that the member began with, wanted is what they made of
 * it, and newest becomes the result. A field that both have changed, and not in
 * the same way, refuses the act as a conflict. Each function returns whether
 * newest has changed.
 */
#ifndef ASSAY_STORE_ACTS_MERGE_H
#define ASSAY_STORE_ACTS_MERGE_H

#include "planner.h"

bool store_merge_claim(struct store_act *act, const struct assay_claim *from,
                       const struct assay_claim *wanted,
                       struct assay_claim *newest);

/* The change, which says why, is no field here. */
bool store_merge_verdict(struct store_act *act,
                         const struct assay_verdict *from,
                         const struct assay_verdict *wanted,
                         struct assay_verdict *newest);

bool store_merge_source(struct store_act *act, const struct assay_source *from,
                        const struct assay_source *wanted,
                        struct assay_source *newest);

/* Whether any field differs. */
bool store_claims_differ(const struct assay_claim *a,
                         const struct assay_claim *b);
bool store_verdicts_differ(const struct assay_verdict *a,
                           const struct assay_verdict *b);

#endif
