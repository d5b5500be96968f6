/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cache.h - the replies that were made lately, by address. A reply stays until
 * something that it was made from changes. For one thread.
 */
#ifndef ASSAY_NODE_HTTP_CACHE_H
#define ASSAY_NODE_HTTP_CACHE_H

#include "reply.h"
#include "store/changes/changes.h"

#define NODE_CACHE_SLOTS 32768

/* Room for the largest capture that a node fetches by default, and pages. */
#define NODE_CACHE_BYTES_MAX ((size_t)80 << 20)

/* Saved files, the search index and the keys change without a commit. Few
 * replies depend on the last. */
#define NODE_CACHE_BRIEF_MS 2000
#define NODE_CACHE_MS 10000

#define NODE_CACHE_INPUTS 65536

struct node_cache_key {
    uint64_t hash[2];
    uint64_t round; /* Of the cache, before the reply was made. */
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
    uint64_t commits; /* Of the ledger, at the checkpoint. */
    struct store_checkpoint checkpoint;
    uint64_t round;       /* How often it has been told of changes. */
    uint64_t all_changed; /* The last such round, */
    uint64_t changed[NODE_CACHE_INPUTS]; /* and that of each input. */
};

/* Learns what was written since the last call. The thread must hold no view. */
void node_cache_follow(struct node_cache *cache, struct store_ledger *ledger);

/* The part of that which needs no ledger. */
void node_cache_tell(struct node_cache *cache,
                     const struct store_changes *changes);

struct node_cache_key node_cache_key(const struct node_cache *cache,
                                     struct assay_bytes name);

/* A reply that the caller then holds, or NULL. */
struct node_reply *node_cache_find(struct node_cache *cache,
                                   const struct node_cache_key *key,
                                   uint64_t now_ms);

/* Whether a reply may be cached. */
bool node_cache_takes(const struct node_reply *reply);

/* Holds a reply if it may be cached, and evicts others to make room. */
void node_cache_put(struct node_cache *cache, const struct node_cache_key *key,
                    struct node_reply *reply, uint64_t now_ms);

/* Frees what has expired; UINT64_MAX frees all. */
void node_cache_sweep(struct node_cache *cache, uint64_t now_ms);

#endif
