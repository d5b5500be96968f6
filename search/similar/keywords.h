/* SPDX-License-Identifier: Apache-2.0 */
/*
 * keywords.h - how many of a few typed words a claim has. People name a claim
 * in words of which some are not in it, such as "story" or "statistic".
 */
#ifndef ASSAY_SEARCH_SIMILAR_KEYWORDS_H
#define ASSAY_SEARCH_SIMILAR_KEYWORDS_H

#include "protocol/record/record.h"

struct search_keywords {
    size_t count; /* Without the commonest words. */
    size_t found;
};

/* Looks in the claim's text, speaker, topics and quotes. Other forms of a word
 * count, and so do the words that an abbreviation in capitals stands for.
 * ASSAY_E_LIBRARY if libstemmer can't be loaded. */
ASSAY_MUST_CHECK
enum assay_err search_keywords_count(struct assay_bytes typed,
                                     const struct assay_record *claim,
                                     struct search_keywords *keywords_out);

#endif
