/* SPDX-License-Identifier: Apache-2.0 */
/*
 * word_fit.h - how well a text answers a question, word by word.
 *
 * The sum of a text's word vectors only says what it is about. So each word of
 * the question takes the nearest word of the text, in any language, and counts
 * the more, the rarer it is. A long text has more to choose from, and so gets
 * less. docs/engineers/performance.md has the method of the weights.
 */
#ifndef ASSAY_SEARCH_SIMILAR_WORD_FIT_H
#define ASSAY_SEARCH_SIMILAR_WORD_FIT_H

#include "../model/word_vectors.h"
#include "ranking.h"

/* Begin with zeros. Failures go to the index's sql.err. */
struct search_fit {
    struct search_word_reader reader;
    struct assay_buffer asked; /* The question's words. */
};

/* ranking is that of the same question. The table is borrowed. */
void search_fit_begin(struct search_fit *fit, const struct search_table *table,
                      const struct search_ranking *ranking,
                      struct assay_bytes question);

/* The higher, the better; only fits to one question can be compared. */
float search_fit_of(struct search_fit *fit, struct assay_bytes text);

void search_fit_end(struct search_fit *fit, struct search_index *index);

#endif
