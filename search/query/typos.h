/* SPDX-License-Identifier: Apache-2.0 */
/*
 * typos.h - words that differ by one typing error: behind the first letter, one
 * letter is missing, added, wrong, or exchanged with the next.
 */
#ifndef ASSAY_SEARCH_QUERY_TYPOS_H
#define ASSAY_SEARCH_QUERY_TYPOS_H

#include "../index/index.h"
#include "../words/words.h"

/* In a number or a short word, one error makes another that was not meant. */
bool search_typos_are_likely(const struct search_word *typed);

/* Whether one error makes typed of meant. */
bool search_typos_explain(const struct search_word *typed,
                          const struct search_word *meant);

/* Adds " OR word" for each such word that the index could have. */
void search_typos_express(struct search_index *index,
                          const struct search_word *typed,
                          struct assay_buffer *out);

#endif
