/* SPDX-License-Identifier: Apache-2.0 */
/*
 * difference.h - lays a claim on the passage of a text that fits it best, and
 * marks the words in which the two differ. That needs no knowledge of their
 * language. If they are the same but for a few words, the claim may well need
 * another verdict.
 */
#ifndef ASSAY_SEARCH_SIMILAR_DIFFERENCE_H
#define ASSAY_SEARCH_SIMILAR_DIFFERENCE_H

#include "../query/search.h"
#include "../words/stems.h"

struct search_comparison {
    unsigned differences; /* 0 if nothing differs, or much does. */
    bool is_doubtful; /* Those, a negation or a replaced word speak against the
                         same claim. */
    bool is_literal;  /* The text has the claim word for word. */
    struct search_snippet claim;
    struct search_snippet asked; /* Only the passage. */
};

/* A text that claims are compared with. The caller sets text and zeros, and
 * clears tokens at the end. */
struct search_compared_text {
    struct assay_bytes text;
    struct assay_bytes lang; /* The last claim's, in which it was read. */
    struct assay_buffer tokens;
};

/* The snippets borrow from the texts. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err search_difference_find(struct search_stemmers *stemmers,
                                      struct search_compared_text *asked,
                                      const struct assay_claim *claim,
                                      struct search_comparison *comparison_out);

/* Gives a hit the differences and the marks. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err
search_difference_show(const struct search_comparison *comparison,
                       struct search_hit *hit);

/* "number", "name", "negation", "word" or "order"; static, stable. */
const char *search_difference_name(enum search_difference difference);

#endif
