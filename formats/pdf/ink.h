/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ink.h - whether a word of a PDF stands, by the picture of its page.
 *
 * A PDF's text says nothing of what is drawn over it, or of its colour. In the
 * picture, a word that is covered, white or cut off has a stretch without any
 * edge, and a struck-out one has a thin line along the middle of its letters.
 * Underlines and the rules of tables lie outside of that middle.
 *
 * A short line looks like the bar of a "4" or an "e". So the page is also drawn
 * without its letters, where any line or bar is plain to see. Only a stroke in
 * a scan, or one that is typed with dashes, must be told from the letters.
 */
#ifndef ASSAY_FORMATS_PDF_INK_H
#define ASSAY_FORMATS_PDF_INK_H

#include "lines.h"

/* A part of a page in shades of grey. */
struct fmt_pdf_picture {
    struct assay_bytes pgm;    /* As `pdftoppm -gray` writes it. */
    struct assay_bytes ground; /* The same without letters. */
    float scale;               /* Pixels for each point. */
    int left;                  /* In pixels of the whole page. */
    int top;
};

enum fmt_pdf_ink { FMT_PDF_STANDS, FMT_PDF_STRUCK, FMT_PDF_BLANK };

enum fmt_pdf_ink fmt_pdf_ink_of(const struct fmt_pdf_picture *picture,
                                const struct fmt_pdf_word *word);

/* Whether another word, which is drawn later, takes the place of a word. */
bool fmt_pdf_is_overwritten(const struct fmt_pdf_word *word,
                            const struct fmt_pdf_word *later);

#endif
