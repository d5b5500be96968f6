/* SPDX-License-Identifier: Apache-2.0 */
/*
 * posting_cache.h - what a server's searches have read about their terms. Posts
 * share most of their terms, and SQLite takes longer to find a term's lists
 * than it takes to add them up.
 *
 * All threads share one cache, and get copies from it. It is for one version of
 * the postings, and is emptied when that changes or when it is full. A cache
 * that is NULL keeps nothing.
 */
#ifndef ASSAY_SEARCH_INDEX_POSTING_CACHE_H
#define ASSAY_SEARCH_INDEX_POSTING_CACHE_H

#include "protocol/buffer.h"

struct search_posting_cache;

/* It holds up to size bytes. NULL if memory is short. */
struct search_posting_cache *search_posting_cache_new(uint32_t size);
void search_posting_cache_free(struct search_posting_cache *cache);

/* Adds a term's bytes to out. False if the cache has none. */
bool search_posting_cache_get(struct search_posting_cache *cache,
                              uint64_t version, uint64_t term,
                              struct assay_buffer *out);

void search_posting_cache_put(struct search_posting_cache *cache,
                              uint64_t version, uint64_t term,
                              struct assay_bytes bytes);

#endif
