/* SPDX-License-Identifier: Apache-2.0 */
/*
 * paragraphs.h - the text of a PDF as people read it: printed lines are joined
 * into paragraphs, also from one column to the next.
 */
#ifndef ASSAY_FORMATS_PDF_PARAGRAPHS_H
#define ASSAY_FORMATS_PDF_PARAGRAPHS_H

#include "protocol/buffer.h"

struct fmt_pdf_listing {
    struct assay_bytes words;  /* From `pdftotext -raw -bbox`. */
    struct assay_bytes glyphs; /* For ligatures.h; may be empty. */
    /* Leaves a row's cells in the order in which they are drawn. Quotes were
     * signed in that text up to version 0.5.0. */
    bool is_as_drawn;
};

/*
 * Adds the text of a listing: a line for each
 * paragraph, and a form feed before each page. A paragraph that goes on in the
 * next page ends with a space, and the running heads and page numbers between
 * its halves are left out. The lines of a table end with the characters of
 * rows.h in place of a line feed. Unless words is NULL, it gets each
 * struct fmt_pdf_word. ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK enum assay_err
fmt_pdf_paragraphs(struct fmt_pdf_listing listing, struct assay_buffer *text,
                   struct assay_buffer *words);

#endif
