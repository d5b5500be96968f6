/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rows.h - the rows of tables in the text of a PDF.
 *
 * No PDF says that it has a table, so paragraphs.h marks the line ends at which
 * the layout is clear. A quote may go through whole rows. It misleads if it has
 * a figure and cuts a row, or if it joins a figure to a cell of another row.
 */
#ifndef ASSAY_FORMATS_PDF_ROWS_H
#define ASSAY_FORMATS_PDF_ROWS_H

#include "../quote/fold.h"

/* The next line is the row below. */
#define FMT_PDF_NEXT_ROW '\v'
/* The next line is in another row and another column. */
#define FMT_PDF_OTHER_CELL '\r'

/* A line end of a table, in a text that has line feeds for them. */
struct fmt_pdf_break {
    size_t pos;
    bool leaves_column;
};

/* Where the words of a text have digits. */
struct fmt_pdf_figures {
    size_t word_count;
    size_t plain_count; /* The words without a digit. */
    bool has_any;
    bool has_first;
    bool has_last;
};

struct fmt_pdf_figures fmt_pdf_figures_of(struct assay_bytes text);

bool fmt_pdf_ends_sentence(struct assay_bytes text);

/* Whether a quote joins a figure to the words of another row. */
bool fmt_pdf_rows_are_mixed(struct assay_bytes text,
                            const struct assay_buffer *breaks,
                            struct fmt_range quote);

/* Moves to the next run of so many short lines of a text that has each of the
 * words, whatever their order is. Up to version 0.5.0, quotes were taken from
 * the cells as they are drawn. Begin with zeros. False at the end. */
bool fmt_pdf_rows_next(struct assay_bytes text, struct assay_bytes words,
                       size_t line_count, struct fmt_range *rows);

#endif
