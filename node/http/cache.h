/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cache.h - the replies that were made lately, by address. For one thread.
 */
#ifndef ASSAY_NODE_HTTP_CACHE_H
#define ASSAY_NODE_HTTP_CACHE_H

#include "reply.h"

#define NODE_CACHE_SLOTS 4096

/* Room for the largest capture that a node fetches by default, and pages. */
#define NODE_CACHE_BYTES_MAX ((size_t)80 << 20)

/* Pages also depend on what has no version: the time, and the search index. */
#define NODE_CACHE_MS 2000

struct node_cache_key {
    uint64_t hash[2];
    uint64_t version; /* Of the room, before the reply was made. */
};

struct node_cache_slot {
    struct node_cache_key key;
    uint64_t until_ms;
    struct node_reply *reply;
};

/* Begins as zeros, with a random secret. */
struct node_cache {
    uint8_t secret[16];
    struct node_cache_slot slots[NODE_CACHE_SLOTS];
    size_t bytes;
    size_t next_evicted;
};

struct node_cache_key node_cache_key(const struct node_cache *cache,
                                     struct assay_bytes name, uint64_t version);

/* A reply that the caller then holds, or NULL. */
struct node_reply *node_cache_find(const struct node_cache *cache,
                                   const struct node_cache_key *key,
                                   uint64_t now_ms);

/* Holds a reply if it may be cached, and evicts others to make room. */
void node_cache_put(struct node_cache *cache, const struct node_cache_key *key,
                    struct node_reply *reply, uint64_t now_ms);

/* Frees what has expired; UINT64_MAX frees all. */
void node_cache_sweep(struct node_cache *cache, uint64_t now_ms);

#endif
