/* SPDX-License-Identifier: Apache-2.0 */
/*
 * word_filter.h - a Bloom filter of the words in each part of the full text.
 * Most posts have a word that no record has. One look-up here shows that, where
 * FTS5 needs several in each part.
 *
 * A word's hash chooses a bucket, and three bits in it. The same bucket of all
 * parts lies side by side in the table. A filter can't forget a word, so it is
 * made again once records have left its part.
 */
#ifndef ASSAY_SEARCH_INDEX_WORD_FILTER_H
#define ASSAY_SEARCH_INDEX_WORD_FILTER_H

#include "sql.h"

/* A set of parts is a uint64_t. In a huge index, several parts share a bit. */
#define SEARCH_PART_BIT(part) (UINT64_C(1) << (part) % 64)
#define SEARCH_ALL_PARTS UINT64_MAX

/* A word beside a claim's text, such as its speaker's name, is in both sets. */
enum search_word_set { SEARCH_ANYWHERE, SEARCH_BESIDE_CLAIM };

/* Words that are not written yet. Begins as zeros, and must be flushed. */
struct search_new_words {
    uint64_t part;
    struct search_word_bucket *buckets;
};

/* Adds words that are separated by spaces. Pairs of words are left out. */
void search_word_filter_add(struct search_sql *sql,
                            struct search_new_words *pending, uint64_t part,
                            enum search_word_set set, struct assay_bytes words);
void search_word_filter_flush(struct search_sql *sql,
                              struct search_new_words *pending);

/* Forgets all words of a part. */
void search_word_filter_empty(struct search_sql *sql, uint64_t part);

/* The parts that may have a word. */
uint64_t search_word_filter_parts(struct search_sql *sql,
                                  enum search_word_set set,
                                  struct assay_bytes word);

#endif
