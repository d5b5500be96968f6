/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verbatim.h - decides where a post has the very words that were checked. Only
 * there may a rating stand. That is so in three cases:
 *
 * - A desk has quoted the words from this very text.
 * - Whole sentences are a claim's text, or one of its quotes.
 * - A signed quote is part of a sentence, and the saved copy has that whole
 *   sentence. Other words around the quote could deny it.
 *
 * elsewhere.h has what the last two need besides.
 */
#ifndef ASSAY_SEARCH_MARKS_VERBATIM_H
#define ASSAY_SEARCH_MARKS_VERBATIM_H

#include "marking.h"

/* Marks the claim where it touches one sentence of the present post. */
void search_verbatim_near(struct search_marking *marking,
                          const struct search_candidate *candidate,
                          size_t sentence);

/* Marks the claim's signed quotes anywhere in the present post. */
void search_verbatim_quotes(struct search_marking *marking,
                            const struct search_candidate *candidate);

#endif
