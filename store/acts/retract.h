/* SPDX-License-Identifier: Apache-2.0 */
/*
 * retract.h - signs the retractions of a withdrawal whose reach is settled.
 * withdraw.c settles it for a member. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_RETRACT_H
#define ASSAY_STORE_ACTS_RETRACT_H

#include "planner.h"

struct store_retracting {
    struct store_act *act;
    struct store_withdrawal request;
    bool still_replaces; /* A claim's earlier wording doesn't come back. */
    bool has_parts;      /* The act has retracted some of the claim's. */

    /* The rest is retract.c's. */
    bool is_whole_check;
    bool takes_reasons; /* Also of the records that are erased already. */
    size_t count;       /* Of the retractions so far. */
};

/* Finds a record, and refuses the act unless the member may retract it. */
bool store_act_find_retractable(struct store_act *act,
                                const struct assay_id *id,
                                struct store_target *target_out);

/* Retracts the request's record, and what its reach takes along. */
void store_retracting_begin(struct store_retracting *retracting);

/* Retracts the other published versions of that verdict's check. The act is
 * refused for a colleague's that the member may not retract, if needs_all. */
void store_retracting_add_versions(struct store_retracting *retracting,
                                   bool needs_all);

/* Refuses the act if all was retracted before. */
void store_retracting_end(const struct store_retracting *retracting);

/* Begins and ends. */
void store_act_retract(struct store_retracting retracting);

#endif
