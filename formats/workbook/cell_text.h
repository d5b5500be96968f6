/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cell_text.h - collects a cell's text as its fonts show it: with raised and
 * lowered digits, and once more without the runs that are struck out.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_CELL_TEXT_H
#define ASSAY_FORMATS_WORKBOOK_CELL_TEXT_H

#include "book.h"
#include "protocol/reading/lines.h"

/* Starts as zeros. */
struct fmt_cell_text {
    struct assay_buffer whole;
    struct assay_buffer unstruck;
    bool has_struck; /* More than white space was left out. */
    bool is_at_gap;  /* The last piece was left out. */
    bool has_space_in_gap;
};

/* Takes the next piece, with the marks of its font (enum assay_mark). One space
 * stays between the words around a gap. */
void fmt_cell_text_add(struct fmt_book *book, struct fmt_cell_text *text,
                       struct assay_bytes piece, unsigned marks);

/* Begins the next cell. */
void fmt_cell_text_reset(struct fmt_cell_text *text);
void fmt_cell_text_clear(struct fmt_cell_text *text);

#endif
