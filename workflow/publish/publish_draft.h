/* SPDX-License-Identifier: Apache-2.0 */
/*
 * publish_draft.h - publishes a draft, all but the signature. The command line
 * and the desk app both ask here.
 */
#ifndef ASSAY_WORKFLOW_PUBLISH_PUBLISH_DRAFT_H
#define ASSAY_WORKFLOW_PUBLISH_PUBLISH_DRAFT_H

#include "plan.h"
#include "protocol/cbor.h"
#include "store/write/author.h"

/* Plans for a member to publish a draft and what goes with it (bundle.h). */
ASSAY_MUST_CHECK enum assay_err publish_draft(struct store_view *view,
                                              const struct assay_authority *by,
                                              const struct assay_id *id,
                                              struct publish_plan *plan);

/* The same if the member's sign-off, which the view has, is the last that a
 * draft verdict needs. Else the plan has no records. */
ASSAY_MUST_CHECK enum assay_err
publish_after_signoff(struct store_view *view, const struct assay_authority *by,
                      const struct assay_id *verdict,
                      struct publish_plan *plan);

/* Fills in what a publish record releases: the plan's records from *next on, as
 * many as fit. Advances *next. */
ASSAY_MUST_CHECK enum assay_err
publish_next_record(struct store_view *view, const struct publish_plan *plan,
                    size_t *next, struct store_draft *record);

/* Writes the body of a schedule, which stores the view's records after an LSN
 * when the hour has come. ASSAY_E_LIMIT if they are too many. */
ASSAY_MUST_CHECK enum assay_err
publish_write_schedule(struct store_view *view, uint64_t lsn, uint64_t at_s,
                       struct assay_cbor_writer *writer);

#endif
