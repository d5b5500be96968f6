/* SPDX-License-Identifier: Apache-2.0 */
/*
 * terms.h - what two texts are compared by: the stems of their words, and
 * pieces of four letters, which survive typos and words that run together.
 */
#ifndef ASSAY_SEARCH_WORDS_TERMS_H
#define ASSAY_SEARCH_WORDS_TERMS_H

#include "stems.h"

/* A term is a hash of this many bits. Its lowest bit is its family. */
#define SEARCH_TERM_BITS 40
#define SEARCH_TERM_FAMILY(hash) ((size_t)((hash) & 1))

enum search_family { SEARCH_STEMS, SEARCH_PIECES, SEARCH_FAMILIES };

struct search_term {
    uint64_t hash;
    uint64_t count;
};

/* Begin with zeros; clear the buffer at the end. */
struct search_terms {
    struct assay_buffer buffer;     /* It has failed if memory ran out. */
    const struct search_term *list; /* By hash. */
    size_t count;
    size_t lengths[SEARCH_FAMILIES]; /* With repetitions. */
    bool skips_pieces;               /* The caller may set it. */
    bool is_cut;                     /* The text may have more words. */
};

/* Replaces the terms with those of the first 300 words of a text. languages has
 * a bit for each language by whose rules the words are stemmed. */
void search_terms_of(struct search_terms *terms,
                     struct search_stemmers *stemmers, uint64_t languages,
                     struct assay_bytes text);

/* The same, and makes new terms of the text's first bytes, which a space
 * follows. */
void search_terms_with_head(struct search_terms *terms,
                            struct search_stemmers *stemmers,
                            uint64_t languages, struct assay_bytes text,
                            size_t head_len, struct search_terms *head_out);

/* How often a term occurs. */
uint64_t search_terms_count(const struct search_terms *terms, uint64_t hash);

/* The places of a term in two lists. Begins as zeros. */
struct search_shared {
    size_t in_a;
    size_t in_b;
    size_t next_a;
    size_t next_b;
};

/* Moves to the next term that both have; false at the end. */
bool search_terms_next_shared(const struct search_terms *a,
                              const struct search_terms *b,
                              struct search_shared *shared);

/* Whether a word is one of the commonest English ones, which give no terms. */
bool search_terms_skip(const struct search_word *word);

/* Whether a new word of a hashtag begins at an offset above 0. */
bool search_terms_tag_parts_at(struct assay_bytes tag, size_t pos);

#endif
