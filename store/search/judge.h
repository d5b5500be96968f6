/* SPDX-License-Identifier: Apache-2.0 */
/*
 * judge.h - decides from the asker's view whether a claim or a saved page is a
 * hit, and at which position.
 */
#ifndef ASSAY_STORE_SEARCH_JUDGE_H
#define ASSAY_STORE_SEARCH_JUDGE_H

#include "../words/address.h"
#include "hits.h"
#include "pattern.h"
#include "sieve.h"

/* Hits come by falling key, then by falling tie. A tie is an LSN; 0: no hit. */
struct store_position {
    uint64_t key;
    uint64_t tie;
};

/* The key of a match of words. */
#define STORE_MATCH_KEY(match, rank) ((uint64_t)(match) << 4 | (uint64_t)(rank))

/* The key of a match of an address; a saved page without a claim has 0. */
#define STORE_ADDRESS_KEY(field) ((uint64_t)(STORE_FIELD_SOURCE + 1 - (field)))

struct store_judge {
    struct store_sieve sieve;
    struct store_pattern pattern;
    char address[STORE_ADDRESS_KEY_SIZE]; /* Empty: none is asked for. */
    enum store_sort sort; /* BEST only with words or an address. */
};

/* Below, equal to or above zero; it fits qsort. */
int store_position_compare(const void *a, const void *b);

/*
 * These fill a hit that begins as zeros, and return its position. Clear the hit
 * either way. In the order by speaker, the key is left to the caller. With
 * by_text, a capture is matched by its page, else by its record.
 */
struct store_position store_judge_claim(struct store_judge *judge,
                                        const struct store_row *claim,
                                        struct store_hit *hit);
struct store_position store_judge_capture(struct store_judge *judge,
                                          struct store_row *capture,
                                          bool by_text, struct store_hit *hit);

/* Moves from a record to the claim or capture that it is about. False if there
 * is none in the view. */
bool store_judge_subject(struct store_judge *judge, struct store_row *row);

/* Adds the LSNs of the claims that quote a capture, or whose sources do. */
void store_judge_quoting(struct store_judge *judge,
                         const struct assay_id *capture,
                         struct assay_buffer *lsns);

#endif
