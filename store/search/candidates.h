/* SPDX-License-Identifier: Apache-2.0 */
/*
 * candidates.h - reads from the index, in order, every position at which a
 * query could have a hit.
 */
#ifndef ASSAY_STORE_SEARCH_CANDIDATES_H
#define ASSAY_STORE_SEARCH_CANDIDATES_H

#include "judge.h"

struct store_candidate {
    struct store_position position;
    /* A claim, a capture, or a record about a claim; 0 if the position is known
     * to have no hit. */
    uint64_t lsn;
};

struct store_candidates {
    struct store_judge *judge;
    struct store_position after; /* Only positions below this one. */
    /* False ends the walk. */
    bool (*visit)(void *context, const struct store_candidate *candidate);
    void *context;
};

void store_candidates_walk(const struct store_candidates *walk);

#endif
