/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bundle.h - the waiting records that are published together. Not installed.
 */
#ifndef ASSAY_STORE_PUBLISH_BUNDLE_H
#define ASSAY_STORE_PUBLISH_BUNDLE_H

#include "../desk/schedule.h"
#include "../lsn_set.h"
#include "../view.h"

/*
 * Adds what a team publishes with a record, as far as it is the team's own,
 * waits and is not dropped:
 *
 *   any record  itself, what it cites and quotes, and the parts of those pages
 *   a claim     also its links to published claims, and the sources on it
 *               and on its earlier wordings
 *   a verdict   also its approvals, and all that goes with its claim
 *
 * Never another verdict or another claim. The view's errors; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err store_bundle_gather(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_record *subject,
                                   struct store_lsn_set *bundle);

/* The schedule whose hour an edit keeps. */
struct store_kept_hour {
    struct store_schedule schedule;
    uint64_t edit_lsn; /* The edit has written the records after it. */
};

/* The same, but without the sources, links and traces that were added after
 * that schedule, unless the subject cites them. kept may be NULL. */
ASSAY_MUST_CHECK
enum assay_err store_bundle_gather_kept(struct store_view *view,
                                        const struct assay_id *team,
                                        const struct assay_record *subject,
                                        const struct store_kept_hour *kept,
                                        struct store_lsn_set *bundle);

#endif
