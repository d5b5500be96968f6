/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tables.h - tells a table from prose, by the places of its lines and figures.
 *
 * A doubt is enough to end a paragraph, which costs a reader nothing. It is not
 * enough to call two lines a table, since quotes are refused on that ground.
 */
#ifndef ASSAY_FORMATS_PDF_TABLES_H
#define ASSAY_FORMATS_PDF_TABLES_H

#include "part.h"

/* Whether two lines may be rows of a table. Such lines are not joined. */
bool fmt_pdf_may_be_rows(struct fmt_pdf_part lines,
                         const struct fmt_pdf_line *line,
                         const struct fmt_pdf_line *next);

/* Whether the column that begins at top and the one before may be a table's. */
bool fmt_pdf_may_be_columns(struct fmt_pdf_part page, size_t top);

/* Whether two lines clearly are rows. */
bool fmt_pdf_are_of_table(struct fmt_pdf_part lines,
                          const struct fmt_pdf_line *line,
                          const struct fmt_pdf_line *next);

/* What ends the line before this one: a character of rows.h, or a line feed. */
uint8_t fmt_pdf_line_end(struct fmt_pdf_part page, size_t index);

#endif
