/* SPDX-License-Identifier: Apache-2.0 */
/*
 * finish.h - approves and publishes all that waits on a claim and its parts,
 * and lets several such acts share a batch. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_FINISH_H
#define ASSAY_STORE_ACTS_FINISH_H

#include "planner.h"

struct store_finishing {
    bool approves; /* Else it only publishes what has its sign-offs. */
    struct assay_bytes note; /* Of each approval. */
    uint64_t unstored_count; /* New schedules that go into the same write. */
};

/* What store_act_approve does with a claim. It passes over the verdicts that
 * wait for somebody else. */
void store_act_approve_whole(struct store_act *act,
                             const struct assay_id *whole,
                             struct assay_bytes note);

/* The same for one of many checks, which the member has not named. It refuses
 * if any verdict can't go on, if the check is taken down or hidden, or if a
 * draft is reserved. With at_s, it moves a schedule that is set. A claim never
 * goes out without a verdict. */
void store_act_finish(struct store_act *act, const struct assay_id *claim,
                      const struct store_finishing *how);

/* These two end an act without its batch, so that another can begin there. The
 * first does all that store_act_end does before the commit. The second drops
 * the act's records and its refusal. Both may put a new batch into the act, or
 * none after an error. */
void store_act_complete(struct store_act *act);
void store_act_take_back(struct store_act *act);

#endif
