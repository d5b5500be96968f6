/* SPDX-License-Identifier: Apache-2.0 */
/*
 * keywords.h - how a few typed words fit a claim. People name a claim in words
 * of which some are not in it, such as "story" or "statistic". Such a word is
 * only lacking. The words conflict with the claim if they deny it, or if they
 * have a number or name in place of one of its own.
 */
#ifndef ASSAY_SEARCH_SIMILAR_KEYWORDS_H
#define ASSAY_SEARCH_SIMILAR_KEYWORDS_H

#include "../query/search.h"

#define SEARCH_LACKING_MAX 8

/* The words borrow from the typed text or the claim. */
struct search_keywords {
    size_t count; /* Without the commonest words. */
    size_t found;
    struct assay_bytes
        lacking[SEARCH_LACKING_MAX]; /* The first of the others. */
    size_t lacking_count;

    /* The first conflict: a negation, a number or a name; or 0. */
    enum search_difference conflict;
    struct assay_bytes typed_word; /* None if only the claim has a negation. */
    struct assay_bytes claim_word; /* Only such a negation. */
};

/* Looks in the claim's text, speaker, topics and quotes. Other forms of a word
 * count, and so do the words that an abbreviation in capitals stands for.
 * ASSAY_E_NOMEM; ASSAY_E_LIBRARY if libstemmer can't be loaded. */
ASSAY_MUST_CHECK
enum assay_err search_keywords_count(struct assay_bytes typed,
                                     const struct assay_record *claim,
                                     struct search_keywords *keywords_out);

/* Whether a similar claim may be the one that the words name: it has more than
 * half of them, and differs in no number, name or "not". */
bool search_keywords_may_name(const struct search_keywords *keywords,
                              const struct search_hit *hit);

#endif
