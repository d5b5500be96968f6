/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rows.h - finds words in a table's row, whatever the order of its cells is. Up
 * to version 0.5.0, quotes were taken from the cells as they are drawn.
 */
#ifndef ASSAY_FORMATS_PDF_ROWS_H
#define ASSAY_FORMATS_PDF_ROWS_H

#include "../quote/fold.h"

/* Moves to the next run of so many short lines of a text that has each of the
 * words. Begin with zeros. False at the end. */
bool fmt_pdf_rows_next(struct assay_bytes text, struct assay_bytes words,
                       size_t line_count, struct fmt_range *rows);

#endif
