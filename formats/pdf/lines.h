/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lines.h - the printed lines of a PDF, from the words and places that
 * `pdftotext -raw -bbox` lists. Lines keep the order in which they are drawn,
 * which follows the columns; within a line, the text is in reading order.
 */
#ifndef ASSAY_FORMATS_PDF_LINES_H
#define ASSAY_FORMATS_PDF_LINES_H

#include "../quote/fold.h"

/* In points, from the page's top left corner. */
struct fmt_pdf_box {
    float left;
    float top;
    float right;
    float bottom;
};

/* A word with a letter or digit, as it is printed. */
struct fmt_pdf_word {
    struct fmt_pdf_box box;
    size_t page; /* From 1. */
    /* What stands between the spaces around it; in a line that is reordered,
     * the whole line. */
    struct fmt_range in_line;
    struct fmt_range in_text; /* Of paragraphs.h; empty if that omits it. */
    uint64_t letters;         /* A bit for each character, by its code. */
    bool has_dash; /* Or another sign that may be drawn as a long line. */
    /* A line may run through all of it: its script joins letters, or each of
     * them has a bar, as in "44". */
    bool is_joined;
    bool is_number; /* And has no "4", so none of its digits has a bar. */
    bool is_sideways;
};

struct fmt_pdf_line {
    size_t begin; /* In the text of all lines. Never empty. */
    size_t len;
    struct fmt_range words; /* Their indexes, if they are listed. */
    struct fmt_pdf_box box;
    float height;      /* Of its highest word. */
    float gap_width;   /* Of its widest gap between words. */
    float gap_right;   /* Where that gap ends. */
    size_t page;       /* From 1. */
    bool is_rtl;       /* It is read from the right. */
    bool is_row;       /* It has a gap as between the cells of a table. */
    bool is_uneven;    /* A gap within a sentence is wider than its spaces. */
    bool is_aligned;   /* A figure stands right below one of the line before. */
    bool is_near_edge; /* In the top or bottom margin. */
};

/* Begin with zeros. */
struct fmt_pdf_lines {
    struct assay_buffer text; /* UTF-8, without control characters. */
    struct assay_buffer list; /* Of struct fmt_pdf_line. */
    size_t page_count;
    bool keeps_order; /* Set it to leave a row's cells as they are drawn. */
    struct assay_buffer *words; /* Gets each struct fmt_pdf_word; or NULL. */
};

struct fmt_pdf_box fmt_pdf_box_around(struct fmt_pdf_box a,
                                      struct fmt_pdf_box b);

/* glyphs is for ligatures.h, and may be empty. ASSAY_E_NOMEM. Clear lines in
 * any case. */
ASSAY_MUST_CHECK enum assay_err fmt_pdf_lines_read(struct assay_bytes listing,
                                                   struct assay_bytes glyphs,
                                                   struct fmt_pdf_lines *lines);
void fmt_pdf_lines_clear(struct fmt_pdf_lines *lines);

#endif
