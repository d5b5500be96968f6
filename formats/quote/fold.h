/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fold.h - text without the differences that readers can't see or type: kinds
 * of spaces, quotation marks and dashes, invisible characters, ligatures,
 * capitals, how accents are composed, the strokes of struck-out words, and the
 * height of digits that stand beside no number.
 *
 * Folding only helps to find a quote. Nothing folded is signed, so it may
 * change between versions.
 */
#ifndef ASSAY_FORMATS_QUOTE_FOLD_H
#define ASSAY_FORMATS_QUOTE_FOLD_H

#include "protocol/buffer.h"

/* Begin with zeros. If memory ran out, text has failed and is empty. */
struct fmt_folded {
    struct assay_bytes original; /* Borrowed. */
    struct assay_buffer text;
    struct assay_buffer origins; /* A uint32_t for each byte of text. */
    bool is_hyphenated;          /* Set it if line ends may split words. */
    /* Set it for what PDFs get wrong in some scripts: the vowel signs of Hebrew
     * and Arabic, the order of lam and alef, the Persian forms of yeh and kaf,
     * and spaces between the letters of India's scripts. */
    bool is_lenient;
    bool keeps_heights; /* Set it to keep all digits raised or lowered. */
    bool drops_heights; /* Set it to keep none, so that 10⁶ is 106. */
    bool skips_struck; /* Set it to leave out the letters that have a stroke. */
};

/* Bytes of a text, from begin up to end. */
struct fmt_range {
    size_t begin;
    size_t end;
};

/* Folds less than 4 GiB of UTF-8, in place of what folded holds. */
void fmt_fold(struct fmt_folded *folded, struct assay_bytes original);
void fmt_folded_clear(struct fmt_folded *folded);

/* Whether a position in the folded text is between two letters, and not
 * between a letter and its accent. */
bool fmt_folded_is_boundary(const struct fmt_folded *folded, size_t pos);

/* Where a span of the folded text, which is not empty, is in the original. */
struct fmt_range fmt_folded_origin(const struct fmt_folded *folded,
                                   struct fmt_range span);

/* Whether a text has a raised or lowered digit or sign. */
bool fmt_has_heights(struct assay_bytes text);

/* The end of the letter at pos, with its accents. */
size_t fmt_letter_end(struct assay_bytes text, size_t pos);

/* Whether a character is of a script that has no spaces between words. */
bool fmt_is_unspaced(uint32_t code_point);

#endif
