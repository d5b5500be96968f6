/* SPDX-License-Identifier: Apache-2.0 */
/*
 * paragraphs.h - the text of a PDF as people read it: printed lines are joined
 * into paragraphs, also from one column to the next.
 */
#ifndef ASSAY_FORMATS_PDF_PARAGRAPHS_H
#define ASSAY_FORMATS_PDF_PARAGRAPHS_H

#include "protocol/buffer.h"

/*
 * Adds the text for a listing of `pdftotext -raw -bbox`: a line for each
 * paragraph, and a form feed before each page. A paragraph that goes on in the
 * next page ends with a space, and the running heads and page numbers between
 * its halves are left out. The lines of a table end with the characters of
 * rows.h in place of a line feed. glyphs is for ligatures.h, and may be empty.
 * ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK enum assay_err fmt_pdf_paragraphs(struct assay_bytes listing,
                                                   struct assay_bytes glyphs,
                                                   struct assay_buffer *text);

/* The same with a row's cells in the order in which they are drawn. Quotes were
 * signed in that text up to version 0.5.0. */
ASSAY_MUST_CHECK
enum assay_err fmt_pdf_paragraphs_as_drawn(struct assay_bytes listing,
                                           struct assay_bytes glyphs,
                                           struct assay_buffer *text);

#endif
