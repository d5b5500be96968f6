/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ask_former.h - makes sure that a team's corrections and removals arrive while
 * its words are in use here, though no tie brings its log (PROTOCOL 5.9).
 *
 * If a peer supplies that log (former_paths.h), nothing is needed. Otherwise
 * the first room that hears from the team is asked about each record. The
 * answers are proofs, so they bring no records and no trust:
 * store/transfer/proofs.h only withholds. Without such a room, pages say since
 * when they are behind.
 *
 * The room's list of changes tells which claims to ask about. That list is not
 * signed, and a cache may be behind it, so all claims are asked about once a
 * day. A memo has the place in the list; without it, all are asked about, too.
 *
 * The thread must have no view. Errors are the ledger's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_WORKFLOW_PARTNERS_ASK_FORMER_H
#define ASSAY_WORKFLOW_PARTNERS_ASK_FORMER_H

#include "former_paths.h"
#include "store/watch.h"

/* Finds the teams, and forgets what is noted of all others.  Clear the result
 * in any case. (find_former.c) */
ASSAY_MUST_CHECK
enum assay_err partners_former_find(struct store_ledger *ledger, uint64_t now_s,
                                    struct partners_formers *found);

void partners_formers_clear(struct partners_formers *found);

struct partners_asking {
    struct store_ledger *ledger;
    uint64_t now_s;
    const struct store_watch *watch;
    const struct partners_formers *found;
    struct assay_buffer dead; /* The rooms that have failed; clear it. */
    /* Out: */
    bool is_off;         /* Asking is turned off, or waits for a yes. */
    bool has_asked;      /* About its records, or would have with a room. */
    bool is_behind;      /* Its corrections can't be had. */
    size_t change_count; /* Of records that are withheld, or shown again. */
};

/* Asks unless that is turned off, needs a yes or is needless, and notes the
 * outcome. ASSAY_E_STOPPED from the watch. */
ASSAY_MUST_CHECK
enum assay_err partners_former_ask(struct partners_asking *asking,
                                   const struct store_former *former);

#endif
