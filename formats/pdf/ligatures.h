/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ligatures.h - Arabic letters that share a glyph. A PDF lists them in reading
 * order, amid letters that it lists from the left, and pdftotext doesn't show
 * which they are. pdftohtml does, if every gap counts as a space.
 */
#ifndef ASSAY_FORMATS_PDF_LIGATURES_H
#define ASSAY_FORMATS_PDF_LIGATURES_H

#include "protocol/buffer.h"

/* Whether UTF-8 text has characters of the basic Arabic alphabet. */
bool fmt_pdf_has_arabic(struct assay_bytes text);

/*
 * Takes a page off glyphs, the output of `pdftohtml -xml -wbt -1000`, and turns
 * its ligatures in chars, the page's characters as pdftotext lists them. Where
 * the two programs disagree, nothing changes. A turned lam becomes its isolated
 * form, so that no guess turns it again. False without memory.
 */
bool fmt_pdf_turn_ligatures(struct assay_bytes *glyphs, uint32_t *chars,
                            size_t count, bool has_marks_first);

#endif
