/* SPDX-License-Identifier: Apache-2.0 */
/*
 * succession.h - the verdicts that a team has on a check, as its next verdict
 * finds them. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_SUCCESSION_H
#define ASSAY_STORE_ACTS_SUCCESSION_H

#include "planner.h"

/* The rest of a verdict's room is for its sources. */
#define STORE_SUCCESSION_MAX 32

/* It borrows from the view. Clear it in any case, before the next write. */
struct store_succession {
    struct store_chain *chain;
    /* The verdicts and drafts that the next one replaces: on any wording, and
     * on another desk's claim that this one has replaced. */
    const struct store_verdict *open[STORE_SUCCESSION_MAX];
    size_t count;
    /* A current verdict on a claim that is only joined; or NULL. */
    const struct store_verdict *joined;
    /* The last version that readers had, if they have none now; or NULL. */
    const struct store_verdict *past;
};

bool store_succession_find(struct store_act *act, const struct assay_id *claim,
                           struct store_succession *succession_out);

void store_succession_clear(struct store_succession *succession);

/* Any verdict of the team on the check or a joined claim; or NULL. */
const struct store_verdict *
store_succession_verdict(const struct store_succession *succession,
                         const struct assay_id *id);

/* Whether no verdict on a later wording has replaced an open one. */
bool store_succession_is_latest(const struct store_verdict *verdict);

/* Whether readers have it as the team's verdict today. */
bool store_succession_is_public(const struct store_verdict *verdict);

#endif
