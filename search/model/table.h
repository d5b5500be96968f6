/* SPDX-License-Identifier: Apache-2.0 */
/*
 * table.h - the standard model: a row of numbers for each token, in one file
 * that is mapped into memory (docs/engineers/store.md).
 *
 * Reading all of the file would take longer than a search. So a table that was
 * checked gets one of two fixed times of modification, which any write ends,
 * and only a table with another time is checked again.
 */
#ifndef ASSAY_SEARCH_MODEL_TABLE_H
#define ASSAY_SEARCH_MODEL_TABLE_H

#include "protocol/bytes.h"
#include "protocol/err.h"

/* In the model's folder. */
#define SEARCH_TABLE_FILE "table"

#define SEARCH_TABLE_MAGIC "assay table 1\n"
#define SEARCH_TABLE_DIMENSIONS 256

/* A row's numbers are from -7 to 7, plus this. */
#define SEARCH_TABLE_ZERO 8

/* The file has this head, the slots and the rows, as this machine has them in
 * memory. */
struct search_table_head {
    char magic[16];
    uint8_t checksum[8]; /* Of all that follows it. */
    uint32_t token_count;
    uint32_t slot_count;    /* A power of two, and more than the tokens. */
    uint32_t first_len_max; /* Of a token that begins a word, */
    uint32_t inner_len_max; /* and of any other. */
    float unknown_score;
    /* Of each dimension, among the rows at length 1. */
    float means[SEARCH_TABLE_DIMENSIONS];
    float inverse_deviations[SEARCH_TABLE_DIMENSIONS];
};

/* A token is known by the hash of its text.  */
struct search_table_slot {
    uint32_t hash;  /* The upper half. */
    uint32_t token; /* 0 in an empty slot. */
    float score;    /* The logarithm of its frequency. */
};

/* The lower four bits of each byte are the first half of the numbers. */
struct search_table_row {
    float scale;
    uint8_t numbers[SEARCH_TABLE_DIMENSIONS / 2];
};

/* Zeros are a closed table. */
struct search_table {
    struct search_table_head *head; /* Mapped only for reading. */
    const struct search_table_slot *slots;
    const struct search_table_row *rows;
    size_t size;
};

/* With checks, it is read to its end in any case. ASSAY_E_NOT_FOUND,
 * ASSAY_E_CORRUPT if it is damaged or cut, the errors of files. */
ASSAY_MUST_CHECK
enum assay_err search_table_open(int folder, bool checks,
                                 struct search_table *table_out);
void search_table_close(struct search_table *table);

/* The bytes of the file that begins with a head. */
size_t search_table_size(const struct search_table_head *head);

void search_table_checksum(const struct search_table_head *head,
                           uint8_t checksum_out[8]);

/* FNV-1a, so that a text's hash is a step from that of its beginning. */
#define SEARCH_TABLE_HASH_SEED UINT64_C(14695981039346656037)

static inline uint64_t search_table_hash(uint64_t hash, uint8_t byte)
{
    return (hash ^ byte) * UINT64_C(1099511628211);
}

/* The index of the slot that has a hash, or else of the empty one for it. */
size_t search_table_find(const struct search_table *table, uint64_t hash);

/* Adds a token's row to a sum. */
void search_table_add(const struct search_table *table, uint32_t token,
                      float sum[restrict SEARCH_TABLE_DIMENSIONS]);

#endif
