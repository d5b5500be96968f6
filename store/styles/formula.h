/* SPDX-License-Identifier: Apache-2.0 */
/*
 * formula.h - where the flat text of MathML says something else than the
 * formula, as 10+20/2 does for (10+20)/2. Not installed.
 */
#ifndef ASSAY_STORE_STYLES_FORMULA_H
#define ASSAY_STORE_STYLES_FORMULA_H

#include "protocol/reading/tokenizer.h"

enum store_shape {
    STORE_SHAPE_NONE, /* Outside of formulas. */
    STORE_SHAPE_ROW,
    STORE_SHAPE_FRACTION,
    STORE_SHAPE_ROOT,
    STORE_SHAPE_POWER,
    STORE_SHAPE_INDEXED_POWER,
    STORE_SHAPE_STACK /* No flat text tells how its children are placed. */
};

/* An open element. Zeros stand for the page. */
struct store_formula_part {
    enum store_shape shape;
    size_t begin; /* In the page's text. */
    size_t child_count;
};

/* Notes an element that opens within the part before it, where the page's text
 * has a length. */
void store_formula_open(struct store_formula_part *part,
                        const struct assay_html_token *tag,
                        struct assay_bytes classes, size_t text_len);

/* Whether some characters in the innermost part would mislead if they just
 * followed the text so far. The parts around it stand before it. */
bool store_formula_misleads(const struct store_formula_part *part,
                            struct assay_bytes text,
                            const struct assay_bytes *characters);

/* Whether raised characters after a text are a number's exponent, as the n of
 * 2ⁿ is. Other letters are ordinals or the marks of footnotes. */
bool store_formula_is_power(struct assay_bytes text,
                            const struct assay_bytes *raised);

#endif
