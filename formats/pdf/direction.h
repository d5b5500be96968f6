/* SPDX-License-Identifier: Apache-2.0 */
/*
 * direction.h - turns a line as it is seen, from left to right, into the order
 * in which it is read. A PDF has only the first, so this undoes Unicode's
 * bidirectional algorithm as far as that is possible.
 */
#ifndef ASSAY_FORMATS_PDF_DIRECTION_H
#define ASSAY_FORMATS_PDF_DIRECTION_H

#include "protocol/buffer.h"

/* What the words so far reveal about a PDF. Begin with zeros. */
struct fmt_pdf_habits {
    int64_t lean; /* The page's right-to-left letters, less the others. */
    bool has_marks_first; /* Vowel signs come left of their letter. */
    bool swaps_lam_alef; /* That ligature's two letters are in reading order. */
};

void fmt_pdf_habits_learn(struct fmt_pdf_habits *habits, const uint32_t *word,
                          size_t count);

bool fmt_pdf_has_rtl(const uint32_t *chars, size_t count);

/* With or without a hamza or madda. */
bool fmt_pdf_is_alef(uint32_t c);

/* Whether a character is a vowel sign of Hebrew or Arabic. */
bool fmt_pdf_is_rtl_mark(uint32_t code_point);

/* Adds a line to text as UTF-8, trimmed and with single spaces. Changes seen,
 * in which two spaces keep a number from what stands left of it. Returns
 * whether the line is read from the right. */
bool fmt_pdf_add_as_read(uint32_t *seen, size_t count,
                         const struct fmt_pdf_habits *habits,
                         struct assay_buffer *text);

#endif
