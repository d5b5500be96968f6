/* SPDX-License-Identifier: Apache-2.0 */
/*
 * difference.h - tells when two sentences are the same but for a number, a name
 * or a negation. Such a pair ranks first, and may well need another verdict.
 */
#ifndef ASSAY_SEARCH_SIMILAR_DIFFERENCE_H
#define ASSAY_SEARCH_SIMILAR_DIFFERENCE_H

#include "../query/search.h"
#include "../words/stems.h"

/* Compares a text with the claim in a snippet, and marks there what differs.
 * Returns bits of enum search_difference; 0 if nothing differs, or more
 * does. */
unsigned search_difference_find(struct search_stemmers *stemmers,
                                struct assay_bytes lang,
                                struct assay_bytes text,
                                struct search_snippet *claim);

#endif
