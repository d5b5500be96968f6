/* SPDX-License-Identifier: Apache-2.0 */
/*
 * csv.h - a team's checks as CSV that imports again to the same checks.
 */
#ifndef ASSAY_WORKFLOW_EXPORT_CSV_H
#define ASSAY_WORKFLOW_EXPORT_CSV_H

#include "protocol/buffer.h"
#include "store/view.h"

void export_csv_header(struct assay_buffer *out);

/* Adds the current, published checks, and counts them. The view's errors;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err export_csv_team(struct store_view *view,
                               const struct assay_id *team,
                               struct assay_buffer *out, size_t *count);

#endif
