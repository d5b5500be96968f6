/* SPDX-License-Identifier: Apache-2.0 */
/*
 * difference.h - tells when two sentences are the same but for a number, a name
 * or a negation. Such a pair ranks first, and may well need another verdict.
 */
#ifndef ASSAY_STORE_SIMILAR_DIFFERENCE_H
#define ASSAY_STORE_SIMILAR_DIFFERENCE_H

#include "../search/search.h"
#include "../words/stems.h"

/* Compares a text with the claim in a snippet, and marks there what differs.
 * Returns bits of enum store_difference; 0 if nothing differs, or more does. */
unsigned store_difference_find(struct store_stemmers *stemmers,
                               struct assay_bytes lang, struct assay_bytes text,
                               struct store_snippet *claim);

#endif
