/* SPDX-License-Identifier: Apache-2.0 */
/*
 * workbook.h - the cells of .xlsx and .ods files, as texts. No formula is
 * calculated: a cell has the result that was saved with it.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_WORKBOOK_H
#define ASSAY_FORMATS_WORKBOOK_WORKBOOK_H

#include "../text/remark.h"
#include "protocol/bytes.h"
#include "protocol/err.h"

/* Excel's limits. */
#define FMT_WORKBOOK_ROWS_MAX 1048576
#define FMT_WORKBOOK_COLUMNS_MAX 16384

#define FMT_WORKBOOK_DAY_MAX sizeof("2025-10-09")

enum fmt_workbook_type {
    FMT_WORKBOOK_TEXT, /* Also "2025-10-09", "TRUE" and "#N/A". */
    FMT_WORKBOOK_NUMBER,
    FMT_WORKBOOK_UNCALCULATED /* A formula without a result; has no text. */
};

struct fmt_workbook_cell {
    const char *text;
    const char
        *links; /* The addresses behind the text, a line each; or NULL. */
    /* If some or all of the text is struck out, the rest of it; else NULL. */
    const char *unstruck;
    const char *unstruck_links; /* Behind that rest; or NULL. */
    uint32_t row;               /* From 1. */
    uint32_t last_row; /* Greater if the cell is merged with those below. */
    uint32_t column;   /* From 0. */
    enum fmt_workbook_type type;
    bool is_row_hidden; /* By hand, by a filter, or in a closed group. */
};

/* Valid during the call that gets it. */
struct fmt_workbook_sheet {
    const char *format; /* "Excel workbook"; static. */
    const char *name;
    bool is_hidden; /* Then its cells are not read. */
    bool is_from_1904;
    const struct fmt_workbook_cell *cells; /* Row by row; none is empty. */
    size_t count;
};

/* An error ends the reading. */
typedef enum assay_err (*fmt_workbook_sheet_fn)(
    void *context, const struct fmt_workbook_sheet *sheet);

/* Whether bytes begin like a ZIP file or a file of Microsoft Office. */
bool fmt_workbook_begins(struct assay_bytes bytes);

/* Gives each sheet to take. ASSAY_E_MALFORMED with the reason in remark, also
 * after some sheets; ASSAY_E_LIBRARY, ASSAY_E_NOMEM; the errors of take. */
ASSAY_MUST_CHECK
enum assay_err fmt_workbook_read(struct assay_bytes bytes,
                                 fmt_workbook_sheet_fn take, void *context,
                                 struct fmt_remark *remark);

/* fmt_workbook_read, or a function that does the same. */
typedef enum assay_err (*fmt_workbook_read_fn)(struct assay_bytes bytes,
                                               fmt_workbook_sheet_fn take,
                                               void *context,
                                               struct fmt_remark *remark);

/* The day that a spreadsheet stores as a number; false if there is none. */
bool fmt_workbook_day(const char *number, bool is_from_1904,
                      char day_out[FMT_WORKBOOK_DAY_MAX]);

#endif
