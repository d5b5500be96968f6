/* SPDX-License-Identifier: Apache-2.0 */
/*
 * undecided.h - finds where a missing body may change which verdict is current.
 *
 * Whether a record is supervised depends on hold, which is in the bodies of the
 * team's founding and profile records (docs/engineers/records.md section 12.7).
 * Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_UNDECIDED_H
#define ASSAY_STORE_TEAMS_UNDECIDED_H

#include "../view.h"

/* A verdict, claim or link that may or may not have been replaced or withdrawn,
 * or may or may not replace another. */
struct store_undecided {
    struct assay_id claim;   /* The record itself, or what it is on. */
    struct assay_id missing; /* The founding or profile record. */
};

typedef void (*store_undecided_fn)(void *context,
                                   const struct store_undecided *undecided);

/* Visits them all, some more than once. Unless a founding or profile record
 * lacks its body, only the records of these two kinds are read. */
ASSAY_MUST_CHECK
enum assay_err store_undecided_each(struct store_view *view,
                                    store_undecided_fn visit, void *context);

#endif
