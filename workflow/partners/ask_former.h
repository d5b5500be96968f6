/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ask_former.h - asks a former partner's room whether it has corrected or
 * removed any record that is still in use here (PROTOCOL 5.9). The answers are
 * proofs, so they bring no records and no trust: store/transfer/proofs.h only
 * withholds.
 *
 * The room's list of changes tells which claims to ask about. That list is not
 * signed, and a cache may be behind it, so all claims are asked about once a
 * day. A memo has the place in the list; without it, all are asked about, too.
 *
 * The thread must have no view. Errors are the ledger's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_ASK_FORMER_H
#define ASSAY_WORKFLOW_PARTNERS_ASK_FORMER_H

#include "store/teams/former.h"
#include "store/watch.h"

/* Fills an empty array with the ledger's former partners and allies and,
 * if there are any, the other teams that it doesn't follow; else those of them
 * that have parted from a followed one. Forgets what is noted of the rest. A
 * member's laptop has none. (find_former.c) */
ASSAY_MUST_CHECK
enum assay_err partners_former_find(struct store_ledger *ledger, uint64_t now_s,
                                    struct assay_buffer *formers);

struct partners_asking {
    struct store_ledger *ledger;
    uint64_t now_s;
    const struct store_watch *watch;
    const struct assay_buffer *formers; /* All that were found. */
    /* Out: */
    bool has_asked;
    bool has_failed;     /* Its room was to be asked, and gave no answer. */
    size_t change_count; /* Of records that are withheld, or shown again. */
};

/* Asks unless that is turned off, needs a yes or is needless, and notes the
 * outcome. ASSAY_E_STOPPED from the watch. */
ASSAY_MUST_CHECK
enum assay_err partners_former_ask(struct partners_asking *asking,
                                   const struct store_former *former);

#endif
