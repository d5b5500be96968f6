/* SPDX-License-Identifier: Apache-2.0 */
/*
 * phrase.h - whether typed words are a piece of a claim's text, and keep its
 * sense.
 */
#ifndef ASSAY_SEARCH_SIMILAR_PHRASE_H
#define ASSAY_SEARCH_SIMILAR_PHRASE_H

#include "protocol/kinds/claim.h"

enum search_phrase {
    SEARCH_PHRASE_ABSENT,     /* The claim lacks these words in a row. */
    SEARCH_PHRASE_OTHER_SIGN, /* It has -5% or 2.5% for 5%. */
    SEARCH_PHRASE_NEGATED,    /* It has a negation that they lack. */
    SEARCH_PHRASE_PIECE,
    SEARCH_PHRASE_WHOLE
};

/* ASSAY_E_NOMEM; ASSAY_E_LIBRARY if libstemmer can't be loaded. */
ASSAY_MUST_CHECK
enum assay_err search_phrase_find(struct assay_bytes typed,
                                  const struct assay_claim *claim,
                                  enum search_phrase *phrase_out);

#endif
