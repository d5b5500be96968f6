/* SPDX-License-Identifier: Apache-2.0 */
/*
 * candidates.h - reads from the index, in order, every position at which a
 * query could have a hit.
 */
#ifndef ASSAY_SEARCH_QUERY_CANDIDATES_H
#define ASSAY_SEARCH_QUERY_CANDIDATES_H

#include "matcher.h"

struct search_candidate {
    struct search_position position;
    /* A claim, a capture, or a record about a claim; 0 if the position is known
     * to have no hit. */
    uint64_t lsn;
};

struct search_candidates {
    struct search_matcher *matcher;
    struct search_position after; /* Only positions below this one. */
    /* False ends the walk. */
    bool (*visit)(void *context, const struct search_candidate *candidate);
    /* Asked when all other candidates for the words have come. */
    bool (*wants_typos)(void *context);
    void *context;
};

void search_candidates_walk(const struct search_candidates *walk);

#endif
