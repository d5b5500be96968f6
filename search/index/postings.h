/* SPDX-License-Identifier: Apache-2.0 */
/*
 * postings.h - for each term, the wordings that have it.
 *
 * Wordings are numbered from 1; a claim whose wording changes gets a new
 * number. Each block of 16,384 numbers has its own lists, so that writing
 * changes only short rows. A term's lists of 16 blocks lie side by side, so
 * that reading takes few look-ups. A posting has all that BM25 needs, so a
 * question is answered by adding up lists.
 */
#ifndef ASSAY_SEARCH_INDEX_POSTINGS_H
#define ASSAY_SEARCH_INDEX_POSTINGS_H

#include "index.h"
#include "wording.h"

#define SEARCH_POSTING_SIZE 3
#define SEARCH_BLOCK_BITS 14
#define SEARCH_BLOCK_SIZE (UINT64_C(1) << SEARCH_BLOCK_BITS)

#define SEARCH_POSTING_COUNTS 4
#define SEARCH_POSTING_LENGTHS 256

/* How often a wording has a term, from 1 on, and its length in the term's
 * family. */
#define SEARCH_POSTING_SHAPE(count, length)                                    \
    ((length) * SEARCH_POSTING_COUNTS + (count) - 1)

struct search_posting {
    size_t index; /* Of the wording, in its block. */
    size_t shape;
};

static inline struct search_posting search_posting_read(const uint8_t *bytes)
{
    const uint16_t low = (uint16_t)(bytes[0] | bytes[1] << 8);
    const uint16_t high = (uint16_t)(bytes[1] | bytes[2] << 8);

    return (struct search_posting){low % SEARCH_BLOCK_SIZE,
                                   (size_t)high >> (SEARCH_BLOCK_BITS - 8)};
}

/* Sets a claim's wording; an empty one removes it. The postings wait in
 * pending, which begins as zeros. */
void search_postings_set(struct search_index *index, uint64_t claim,
                         const struct search_wording *wording,
                         struct assay_buffer *pending);

/* Writes what is pending, and clears it. */
void search_postings_flush(struct search_index *index,
                           struct assay_buffer *pending);

/* Removes the postings of wordings that were replaced or removed. */
void search_postings_prune(struct search_index *index);

/* Goes through a term's lists. Set index and term, and zeros. */
struct search_lists {
    struct search_index *index;
    uint64_t term;
    uint64_t block;
    struct assay_bytes list; /* Lent until the next call. */
    struct search_statement *rows;
    uint64_t next_group;
};

/* Moves to the next block that has the term; false at the end. */
bool search_lists_next(struct search_lists *lists);

/* Once the first block is full, only pruning changes its lists. So a connection
 * can remember how many postings a term has there. It recalls 0 for a term that
 * it doesn't know. */
void search_postings_remember(struct search_index *index, uint64_t term,
                              size_t count);
size_t search_postings_recall(struct search_index *index, uint64_t term);

/* The LSN of a wording's claim; 0 if the wording was replaced or removed. */
uint64_t search_postings_claim(struct search_index *index, uint64_t wording);

#endif
