/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sentence.h - a text as the words by which two texts can differ.
 */
#ifndef ASSAY_SEARCH_SIMILAR_SENTENCE_H
#define ASSAY_SEARCH_SIMILAR_SENTENCE_H

#include "../query/search.h"
#include "../words/stems.h"

struct search_token {
    uint64_t stem;     /* Hashes: of the stem, */
    uint64_t form;     /* and of the word as it stands. */
    char letters[24];  /* Folded; empty for a long word or a number. */
    unsigned kind;     /* An enum search_difference; 0 for a common word. */
    uint32_t currency; /* The sign beside a number; 0 without one. */
    bool begins_clause;
    bool denies; /* A negation such as "not", unlike "without" or "hoax". */
    struct search_mark mark;
};

/* Adds a struct search_token for each of the first count_max words. If
 * stemmers is NULL, each word is its own stem. */
void search_sentence_read(struct search_stemmers *stemmers,
                          struct assay_bytes lang, struct assay_bytes text,
                          size_t count_max, struct assay_buffer *tokens);

#endif
