/* SPDX-License-Identifier: Apache-2.0 */
/*
 * word_vectors.h - what the table makes of each word of a text, and of all.
 *
 * A word's vector is the sum of its tokens' rows. Its direction is
 * standardised, which takes away what all words share, and it keeps its length,
 * which the makers have made shorter for commoner words. In a script without
 * spaces, each token is a word. The order of the words counts for nothing.
 */
#ifndef ASSAY_SEARCH_MODEL_WORD_VECTORS_H
#define ASSAY_SEARCH_MODEL_WORD_VECTORS_H

#include "tokens.h"
#include "vector.h"

struct search_word_vector {
    struct assay_bytes text; /* Until the reader's next text. */
    float length;
    float direction[SEARCH_TABLE_DIMENSIONS]; /* Its own length is 1. */
};

/* Set the table, and begin with zeros for the rest. If memory ran out, the list
 * of tokens has failed. */
struct search_word_reader {
    const struct search_table *table;
    struct assay_buffer letters;
    struct search_tokens tokens;
    size_t next;
};

/* Only the beginning of a long text counts, and no address in it. */
void search_word_reader_begin(struct search_word_reader *reader,
                              struct assay_bytes text);

/* False at the end. */
bool search_word_reader_next(struct search_word_reader *reader,
                             struct search_word_vector *word_out);

/* The sum of a text's words. */
void search_word_reader_sum(struct search_word_reader *reader,
                            struct assay_bytes text,
                            struct search_vector *vector_out);

/* Returns ASSAY_E_NOMEM if memory has run out. */
enum assay_err search_word_reader_end(struct search_word_reader *reader);

/* The cosine of two directions. */
float search_word_cosine(const float a[SEARCH_TABLE_DIMENSIONS],
                         const float b[SEARCH_TABLE_DIMENSIONS]);

#endif
