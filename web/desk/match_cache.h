/* SPDX-License-Identifier: Apache-2.0 */
/*
 * match_cache.h - remembers what the search for each claim's match found.
 *
 * The app asks for matches after every write, which takes up to 200 searches.
 * A claim is matched only with older ones, so a search's outcome is kept until
 * a record changes that the search has read (store/inputs.h). Newer claims only
 * shift the ranking; for that, an outcome expires after some records. Only ids
 * are kept: what a member sees is always read from the ledger.
 *
 * Each call works on a copy of its desk's outcomes, and puts back those that it
 * has used. A failure only means that less is remembered.
 */
#ifndef ASSAY_WEB_DESK_MATCH_CACHE_H
#define ASSAY_WEB_DESK_MATCH_CACHE_H

#include "search/similar/matches.h"
#include "store/changes/changes.h"

struct web_match_cache;

/* Who asks, and a hash of whatever else decides the outcomes. */
struct web_match_key {
    struct assay_id team;
    uint8_t settings[ASSAY_HASH_SIZE];
};

/* One call's use of the cache. Set cache and key, and zeros. */
struct web_match_round {
    struct web_match_cache *cache;
    struct web_match_key key;
    struct store_checkpoint checkpoint;
    struct store_changes changes;
    struct assay_buffer earlier;
    struct assay_buffer kept;
};

/* NULL without memory. Any thread may use it. */
struct web_match_cache *web_match_cache_new(void);
void web_match_cache_free(struct web_match_cache *cache);

/* The view has no mask. */
void web_match_round_begin(struct web_match_round *round,
                           struct store_view *view);

struct search_match_outcome web_match_round_find(struct web_match_round *round,
                                                 const struct assay_id *claim);

/* inputs are those of the search, after store_inputs_end. */
void web_match_round_keep(struct web_match_round *round,
                          const struct assay_id *claim,
                          struct search_match_outcome outcome,
                          const struct store_inputs *inputs);

void web_match_round_end(struct web_match_round *round);

#endif
