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
 *   a claim     also its links to published claims
 *   a verdict   also its approvals, what its sources are traced to, and its
 *               claim with the links
 *
 * The first verdict of a check that cites nothing takes the sources that its
 * author has added, and so does a new claim without a verdict. An edit takes
 * its versions of published sources. All other sources stay.
 *
 * Never another verdict or another claim. The view's errors; ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err store_bundle_gather(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_record *subject,
                                   struct store_lsn_set *bundle);

/* The same for an edit that keeps the hour of a schedule, which may be NULL. It
 * takes no link and no uncited source that was added since. */
ASSAY_MUST_CHECK
enum assay_err store_bundle_gather_kept(struct store_view *view,
                                        const struct assay_id *team,
                                        const struct assay_record *subject,
                                        const struct store_schedule *kept,
                                        struct store_lsn_set *bundle);

#endif
