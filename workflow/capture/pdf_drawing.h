/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pdf_drawing.h - whether a reader of a PDF sees some words of its text.
 * Poppler draws their lines, and formats/pdf/ink.h looks at each word.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_PDF_DRAWING_H
#define ASSAY_WORKFLOW_CAPTURE_PDF_DRAWING_H

#include "pdf_text.h"

/* pdf has the text of the file. True if the words of that part stand, or
 * if the text has no pages. The errors are those of
 * system_sandbox_run. */
ASSAY_MUST_CHECK
enum assay_err capture_pdf_shows(const struct capture_pdf *pdf,
                                 struct assay_bytes file, struct fmt_range part,
                                 bool *shows_out);

#endif
