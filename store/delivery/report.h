/* SPDX-License-Identifier: Apache-2.0 */
/*
 * report.h - which desks have a desk's corrections and removals. It is for the
 * desk alone, and never public. Errors are the view's and ASSAY_E_NOMEM. Not
 * installed.
 */
#ifndef ASSAY_STORE_DELIVERY_REPORT_H
#define ASSAY_STORE_DELIVERY_REPORT_H

#include "answers.h"

/* After so long, a desk that lacks a record is worth a person's attention. */
#define STORE_DELIVERY_OVERDUE_S 3600

struct store_delivery_question {
    struct store_ledger *ledger;
    struct store_view *view;
    const struct assay_id *desk;
    uint64_t now_s;
};

struct store_desk_delivery {
    struct assay_id team;
    enum store_answer answer; /* HAS only if it has all that is reported. */
    uint64_t heard_s;         /* 0: never. */
};

struct store_delivery {
    /* Those that lack something come first, then the unknown ones. There are
     * none if there is nothing to report. */
    struct store_desk_delivery *desks;
    size_t count;
    size_t lacking_count; /* With those that were not reached. */
    size_t has_count;
    struct store_tracked *tracked; /* What is reported, the oldest first. */
    size_t tracked_count;
    enum store_tracked_sort sort; /* Of the newest act. */
    bool is_asking;               /* The week has not ended. */
    bool is_running;              /* The ledger's node. */
};

/* Reports on the check of a claim, in all its wordings. Clear the report also
 * after a failure. */
ASSAY_MUST_CHECK
enum assay_err
store_delivery_of_check(const struct store_delivery_question *question,
                        const struct assay_id *claim,
                        struct store_delivery *delivery_out);

/* The same for all that is overdue: a desk lacks it, or it is not known to have
 * left this node. */
ASSAY_MUST_CHECK
enum assay_err
store_delivery_overdue(const struct store_delivery_question *question,
                       struct store_delivery *delivery_out);

/* Whether a check has got a tracked record at the question's time or later, and
 * there are desks to ask. False after an error. */
bool store_delivery_has_new(const struct store_delivery_question *question,
                            struct assay_id *claim_out);

/* Lists the reported checks by their current wordings, the newest first, and
 * returns how many there are. */
size_t store_delivery_checks(struct store_view *view,
                             const struct store_delivery *delivery,
                             struct assay_id claims_out[STORE_TRACKED_MAX]);

void store_delivery_clear(struct store_delivery *delivery);

#endif
