/* SPDX-License-Identifier: Apache-2.0 */
/*
 * plan.h - what publishing would release, or why it is refused. Errors are the
 * view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_STORE_PUBLISH_PLAN_H
#define ASSAY_STORE_PUBLISH_PLAN_H

#include "../desk/schedule.h"
#include "../desk/stage.h"
#include "../lsn_set.h"
#include "../refusal.h"

/* Begin with zeros, and clear records in any case. */
struct store_release {
    uint64_t fresh_lsn; /* The caller has written the records after it; or 0. */
    const struct store_schedule *kept; /* See bundle.h; or NULL. */

    enum store_refusal reason; /* The first obstacle, */
    struct assay_id culprit;   /* and the record that has it. */
    uint64_t culprit_kind;
    const char *field; /* The field at fault, or NULL; static. */

    /* These hold whatever the reason is. */
    struct store_lsn_set records;
    bool is_incomplete;    /* A text or a record is missing. */
    struct assay_id check; /* What a schedule is on: as a rule, a claim. */
    struct store_schedule schedule;   /* Zeros if there is none. */
    struct store_approvals approvals; /* Of a verdict. */
};

/* Notes an obstacle if it is there, and is the first. */
static inline void store_release_refuse_if(struct store_release *plan,
                                           bool is_there,
                                           enum store_refusal reason,
                                           const struct assay_record *record)
{
    if (is_there && plan->reason == STORE_ALLOWED) {
        plan->reason = reason;
        plan->culprit = record->id;
        plan->culprit_kind = record->payload.kind;
    }
}

#endif
