/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edited.h - what keeps the next version of a published record from going out.
 * An edit may wait for days, so this is asked when it is published. Not
 * installed.
 */
#ifndef ASSAY_STORE_PUBLISH_EDITED_H
#define ASSAY_STORE_PUBLISH_EDITED_H

#include "../public/visibility.h"
#include "plan.h"

/* Whether a published record is hidden, taken down or late, and its claim is
 * not. A new version would then bring its words back. */
bool store_edited_is_covered_alone(struct store_visibility *room,
                                   const struct assay_record *record);

/* Finds the last verdict that came with a draft, or names it. */
bool store_edited_last_verdict(struct store_view *view,
                               const struct assay_id *draft,
                               struct store_row *row_out);

/* Whether that verdict was withdrawn. */
bool store_edited_is_discarded(struct store_view *view,
                               const struct assay_id *draft);

/* The published source of which this one is a version; or NULL. */
const struct assay_id *
store_edited_published(struct store_view *view,
                       const struct assay_record *source);

/* Whether a source waits, and the edits that have signed or cited it were all
 * discarded. */
bool store_edited_drops_source(struct store_view *view,
                               const struct assay_record *source);

/* Whether a source is the next version of a published one, and goes out uncited
 * with a claim, or with the verdict of the edit that has signed it. */
bool store_edited_goes_with(struct store_view *view,
                            const struct assay_record *source,
                            const struct assay_record *subject);

/* Notes an obstacle in a team's plan. is_minor says whether the publication
 * calls itself a minor edit. */
ASSAY_MUST_CHECK
enum assay_err store_edited_check(struct store_view *view,
                                  const struct assay_id *team, bool is_minor,
                                  struct store_release *plan);

#endif
