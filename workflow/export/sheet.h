/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sheet.h - a team's checks as CSV or as a workbook. With a row for each check,
 * both import again to the same checks. The other forms have no column that an
 * import would take for a claim, so no old version is signed again by mistake.
 */
#ifndef ASSAY_WORKFLOW_EXPORT_SHEET_H
#define ASSAY_WORKFLOW_EXPORT_SHEET_H

#include "selection.h"

/* What a row stands for. */
enum export_rows { EXPORT_CHECKS, EXPORT_CITATIONS, EXPORT_VERSIONS };

/* Begin with zeros, and set the first four. */
struct export_sheet {
    struct assay_buffer *out;
    bool is_workbook;
    enum export_rows rows;
    const char *room_url; /* Ends in a slash. NULL: each team's own room. */
    size_t row_count;
    bool lacks_room; /* A check's page is only a path. */
    size_t column_count;
    size_t column; /* Of the next cell of CSV. */
    struct export_workbook *workbook;
    struct assay_buffer cell;
};

/* Writes the header. Clear the sheet, also after a failure. For a workbook, the
 * errors of all three are those of workbook.h. */
ASSAY_MUST_CHECK enum assay_err export_sheet_begin(struct export_sheet *sheet);

/* Adds the current, published checks that are selected. The view's errors;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err export_sheet_add(struct export_sheet *sheet,
                                struct store_view *view,
                                const struct assay_id *team,
                                const struct export_selection *selection);

/* Completes the file in out. */
ASSAY_MUST_CHECK enum assay_err export_sheet_end(struct export_sheet *sheet);
void export_sheet_clear(struct export_sheet *sheet);

#endif
