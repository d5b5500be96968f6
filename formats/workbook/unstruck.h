/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unstruck.h - collects a cell's text without the runs that are struck out.
 */
#ifndef ASSAY_FORMATS_WORKBOOK_UNSTRUCK_H
#define ASSAY_FORMATS_WORKBOOK_UNSTRUCK_H

#include "book.h"

/* Starts as zeros. The owner clears text. */
struct fmt_unstruck {
    struct assay_buffer text;
    bool has_struck; /* More than white space was left out. */
    bool is_at_gap;  /* The last piece was left out. */
    bool has_space_in_gap;
};

/* Takes the next piece. One space stays between the words around a gap. */
void fmt_unstruck_add(struct fmt_book *book, struct fmt_unstruck *rest,
                      struct assay_bytes piece, bool is_struck);

/* Begins the next cell. */
void fmt_unstruck_reset(struct fmt_unstruck *rest);

#endif
