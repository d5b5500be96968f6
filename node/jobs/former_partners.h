/* SPDX-License-Identifier: Apache-2.0 */
/*
 * former_partners.h - asks the rooms of former partners and allies for their
 * corrections (workflow/partners/ask_former.h). It asks at the node's start and
 * after a parting, and then after pauses that double up to half an hour.
 */
#ifndef ASSAY_NODE_JOBS_FORMER_PARTNERS_H
#define ASSAY_NODE_JOBS_FORMER_PARTNERS_H

#include "job.h"
#include "store/teams/former.h"

struct node_former_partners {
    struct store_former_settings settings;
    bool has_begun;
    struct assay_buffer turns; /* For each team, when it is asked next. */
    struct assay_buffer paths; /* What the last run has found. */
};

void node_former_partners_prepare(void *state,
                                  const struct node_job_shared *shared);
void node_former_partners_run(struct node_job_run *run);
void node_former_partners_finish(struct node_job_run *run);

#endif
