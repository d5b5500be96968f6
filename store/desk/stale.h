/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stale.h - a desk's verdicts that rest on a check which has since been
 * replaced or withdrawn. Not installed. Errors are the view's and
 * ASSAY_E_NOMEM.
 */
#ifndef ASSAY_STORE_DESK_STALE_H
#define ASSAY_STORE_DESK_STALE_H

#include "../view.h"

/* The next such verdict of these teams that they have not replaced or withdrawn
 * themselves, newest first. *cursor_lsn begins at 0. ASSAY_E_NOT_FOUND at the
 * end. A whole walk reads the envelope of every verdict. */
ASSAY_MUST_CHECK
enum assay_err store_stale_next(struct store_view *view,
                                const struct assay_id *teams, size_t team_count,
                                uint64_t *cursor_lsn,
                                struct store_row *row_out);

/* ASSAY_OK if a record after an LSN may have made a verdict stale, else
 * ASSAY_E_NOT_FOUND. Time is linear in those records. */
ASSAY_MUST_CHECK
enum assay_err store_stale_find_cause(struct store_view *view,
                                      uint64_t after_lsn);

#endif
