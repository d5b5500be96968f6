/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claim_words.h - writes a claim's text. Quotation marks mean that the speaker
 * said these words, so nothing else in this program puts a claim between them.
 */
#ifndef ASSAY_CLI_RENDER_CLAIM_WORDS_H
#define ASSAY_CLI_RENDER_CLAIM_WORDS_H

#include "../terminal/term.h"
#include "search/query/search.h"

struct cli_claim_words {
    struct search_snippet words; /* Often only its text. */
    bool is_verbatim;            /* Its text is the speaker's quote. */
    const char *label;           /* Before the desk's own words; or NULL. */
    enum cli_style style;
    bool keeps_lines;  /* Of a text without marks. */
    size_t line_count; /* For cli_brief_shows; 0 for no limit. */
};

void cli_claim_put(struct cli_term *term, const struct cli_claim_words *claim);

/* Adds a text with the words marked that a search has found. */
void cli_snippet_put(struct cli_term *term, enum cli_style style,
                     const struct search_snippet *snippet);

#endif
