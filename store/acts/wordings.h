/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wordings.h - giving a claim its next wording. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_WORDINGS_H
#define ASSAY_STORE_ACTS_WORDINGS_H

#include "planner.h"

/* A wording that is to replace the newest one. */
struct store_rewording {
    struct assay_id old;
    const struct assay_claim *claim;
    struct assay_bytes note;
    bool is_minor;
    const struct assay_id *set_aside; /* One more that it replaces; or NULL. */
};

/* Whether the member may reword a claim; else the act is refused. */
bool store_act_may_reword(struct store_act *act,
                          const struct store_item *claim);

/* Signs the wording and its links, publishes nothing, and returns its id. */
struct assay_id store_act_put_wording(struct store_act *act,
                                      const struct store_rewording *rewording);

/* As store_act_reword, but the claim's parts keep their speaker. */
void store_act_reword_alone(struct store_act *act, const struct assay_id *claim,
                            const struct assay_claim *wording,
                            struct assay_bytes note);

#endif
