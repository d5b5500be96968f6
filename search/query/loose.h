/* SPDX-License-Identifier: Apache-2.0 */
/*
 * loose.h - the typed words of a pattern in their other forms and with typing
 * errors: as an expression for FTS5, and matched against a claim.
 */
#ifndef ASSAY_SEARCH_QUERY_LOOSE_H
#define ASSAY_SEARCH_QUERY_LOOSE_H

#include "../index/index.h"
#include "../words/chinese.h"
#include "../words/forms.h"
#include "pattern.h"

/* Words, or letters of scripts without spaces. Each has many alternatives in
 * the index; a longer text is a question for similar claims. */
#define SEARCH_LOOSE_MAX 24

/* Added to a claim's rank, each is a key below those of exact matches. */
enum search_looseness { SEARCH_LOOSE_TYPO = 0, SEARCH_LOOSE_FORM = 4 };

/* Begin with zeros, and set the first two. It owns nothing. */
struct search_loose {
    struct search_pattern *pattern;
    bool allows_typos;
    bool is_read;
    size_t count;
    struct search_word words[SEARCH_LOOSE_MAX];
    /* Each word as typed, and in the ways of writing Chinese. */
    char spellings[1 + SEARCH_WRITINGS][SEARCH_LOOSE_MAX][SEARCH_WORD_MAX + 1];
    /* Without spaces: so many letters up to this one must be side by side. */
    size_t widths[SEARCH_LOOSE_MAX];
    struct search_keys keys[SEARCH_LOOSE_MAX]; /* In one claim's language. */
};

/* Adds an expression for all claims that could match so. False, with nothing
 * added, if none can. */
bool search_loose_express(struct search_loose *loose,
                          struct search_index *index,
                          enum search_looseness looseness,
                          struct assay_buffer *out);

/* Whether the fields of a claim match, and how. It ignores unwanted words. */
bool search_loose_match(struct search_loose *loose, struct search_index *index,
                        const struct search_fields *fields,
                        enum search_looseness *looseness_out,
                        struct search_snippet *snippet_out);

/* Fills an empty buffer with an expression for the forms of a sample, as in
 * pattern.h. Words that may be mistyped at this looseness are not in it. */
void search_loose_express_sample(struct search_loose *loose,
                                 struct search_index *index,
                                 enum search_looseness looseness, size_t size,
                                 struct assay_buffer *out);

/* Whether the words are few and long enough to guess at typing errors. */
bool search_loose_may_have_typos(struct search_loose *loose);

#endif
