/* SPDX-License-Identifier: Apache-2.0 */
/*
 * release.h - plans the publication of a draft: what goes out with it, or
 * what stands in its way. Not installed.
 */
#ifndef ASSAY_STORE_PUBLISH_RELEASE_H
#define ASSAY_STORE_PUBLISH_RELEASE_H

#include "../write/author.h"
#include "plan.h"
#include "protocol/cbor.h"

/* Plans for a member to publish a draft and what goes with it (bundle.h). */
ASSAY_MUST_CHECK enum assay_err
store_release_plan(struct store_view *view, const struct assay_authority *by,
                   const struct assay_id *id, struct store_release *plan);

/* The same if the member's sign-off, which the view has, is the last that a
 * draft verdict needs. Else the plan has no records. */
ASSAY_MUST_CHECK enum assay_err store_release_after_signoff(
    struct store_view *view, const struct assay_authority *by,
    const struct assay_id *verdict, struct store_release *plan);

/* Notes as an obstacle that one of a plan's records is stale (stale_draft.h).
 */
ASSAY_MUST_CHECK enum assay_err
store_release_check_stale(struct store_view *view, const struct assay_id *team,
                          struct store_release *plan);

/* Fills in what a publish record releases: the plan's records from *next on, as
 * many as fit. Advances *next. */
ASSAY_MUST_CHECK enum assay_err
store_release_next_record(struct store_view *view,
                          const struct store_release *plan, size_t *next,
                          struct store_draft *record);

/* Writes the body of a schedule, which stores the view's records after an LSN
 * when the hour has come. ASSAY_E_LIMIT if they are too many. */
ASSAY_MUST_CHECK enum assay_err
store_release_write_schedule(struct store_view *view, uint64_t lsn,
                             uint64_t at_s, struct assay_cbor_writer *writer);

#endif
