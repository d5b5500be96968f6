/* SPDX-License-Identifier: Apache-2.0 */
/*
 * changed_sense.h - whether an edit of a text changes one of its denials or
 * numbers. These are the words of sentence.h, by which a search tells a claim
 * from its opposite, in their order.
 *
 * Such a word may have been mistyped, as in "milion", "nto" and "dont". A word
 * that the edit mends in this way counts as what it was meant to be. Only slips
 * that hardly give another word are known: "now" is no slip for "not".
 */
#ifndef ASSAY_SEARCH_SIMILAR_CHANGED_SENSE_H
#define ASSAY_SEARCH_SIMILAR_CHANGED_SENSE_H

#include "store/acts/begin.h"

/* For struct store_edit. True also if memory ran out. */
bool search_sense_has_changed(const struct store_edited_text *text);

#endif
