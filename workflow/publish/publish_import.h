/* SPDX-License-Identifier: Apache-2.0 */
/*
 * publish_import.h - publishes all checks of an import, all but the signatures.
 */
#ifndef ASSAY_WORKFLOW_PUBLISH_PUBLISH_IMPORT_H
#define ASSAY_WORKFLOW_PUBLISH_PUBLISH_IMPORT_H

#include "protocol/buffer.h"
#include "store/publish/plan.h"

/* Plans to publish the checks that were not withdrawn, here or at their source
 * (gone_articles.h), with their claims and sources. Unlike store_release_plan,
 * it leaves colleagues' drafts on a claim alone. to_approve gets the id of each
 * verdict that needs the member's sign-off, the last first. */
ASSAY_MUST_CHECK enum assay_err publish_import(struct store_view *view,
                                               const struct assay_authority *by,
                                               const struct assay_id *import,
                                               struct store_release *plan,
                                               struct assay_buffer *to_approve);

#endif
