/* SPDX-License-Identifier: Apache-2.0 */
/*
 * postings.h - for each term, the wordings that have it.
 *
 * Wordings are numbered from 1; a claim whose wording changes gets a new
 * number. Each block of 16,384 numbers has its own lists, so that writing
 * touches only the end of the table. A posting has all that BM25 needs, so a
 * question is answered by adding up lists.
 */
#ifndef ASSAY_STORE_CATALOG_POSTINGS_H
#define ASSAY_STORE_CATALOG_POSTINGS_H

#include "catalog.h"
#include "wording.h"

#define STORE_POSTING_SIZE 3
#define STORE_BLOCK_BITS 14

struct store_posting {
    uint32_t index;  /* Of the wording, in its block. */
    uint32_t count;  /* Of the term in the wording; at most 4. */
    uint32_t length; /* Of the wording in the term's family; at most 255. */
};

static inline struct store_posting store_posting_read(const uint8_t *bytes)
{
    return (struct store_posting){(uint32_t)(bytes[0] & 0x3f) << 8 | bytes[1],
                                  (uint32_t)(bytes[0] >> 6) + 1, bytes[2]};
}

/* Sets a claim's wording; an empty one removes it. The postings wait in
 * pending, which begins as zeros. */
void store_postings_set(struct store_catalog *catalog, uint64_t claim,
                        const struct store_wording *wording,
                        struct assay_buffer *pending);

/* Writes what is pending, and clears it. */
void store_postings_flush(struct store_catalog *catalog,
                          struct assay_buffer *pending);

/* Removes the postings of wordings that were replaced or removed. */
void store_postings_prune(struct store_catalog *catalog);

/* A term's postings in a block, lent until the next call. */
struct assay_bytes store_postings_get(struct store_catalog *catalog,
                                      uint64_t block, uint64_t term);

/* The LSN of a wording's claim; 0 if the wording was replaced or removed. */
uint64_t store_postings_claim(struct store_catalog *catalog, uint64_t wording);

#endif
