/* SPDX-License-Identifier: Apache-2.0 */
#include "cache.h"

#include <sodium.h>

static void evict(struct node_cache *cache, struct node_cache_slot *slot)
{
    if (slot->reply != NULL) {
        cache->bytes -= slot->reply->response.body.len;
        node_reply_release(slot->reply);
        slot->reply = NULL;
    }
}

struct node_cache_key node_cache_key(const struct node_cache *cache,
                                     struct assay_bytes name, uint64_t version)
{
    struct node_cache_key key = {.version = version};

    /* Without the secret, nobody finds two names with the same 128 bits. */
    (void)crypto_shorthash_siphashx24((uint8_t *)key.hash, name.data, name.len,
                                      cache->secret);
    return key;
}

struct node_reply *node_cache_find(const struct node_cache *cache,
                                   const struct node_cache_key *key,
                                   uint64_t now_ms)
{
    const struct node_cache_slot *slot =
        &cache->slots[key->hash[0] % NODE_CACHE_SLOTS];

    return slot->reply != NULL && now_ms < slot->until_ms &&
                   memcmp(&slot->key, key, sizeof(*key)) == 0
               ? node_reply_hold(slot->reply)
               : NULL;
}

void node_cache_put(struct node_cache *cache, const struct node_cache_key *key,
                    struct node_reply *reply, uint64_t now_ms)
{
    struct node_cache_slot *slot =
        &cache->slots[key->hash[0] % NODE_CACHE_SLOTS];
    const size_t len = reply->response.body.len;

    if (reply->tag[0] == '\0' || reply->response.file.is_open ||
        len > NODE_CACHE_BYTES_MAX) {
        return;
    }
    evict(cache, slot);
    while (cache->bytes + len > NODE_CACHE_BYTES_MAX) {
        evict(cache, &cache->slots[cache->next_evicted++ % NODE_CACHE_SLOTS]);
    }
    *slot = (struct node_cache_slot){*key, now_ms + NODE_CACHE_MS,
                                     node_reply_hold(reply)};
    cache->bytes += len;
}

void node_cache_sweep(struct node_cache *cache, uint64_t now_ms)
{
    for (size_t i = 0; i < NODE_CACHE_SLOTS; i++) {
        if (cache->slots[i].until_ms <= now_ms) {
            evict(cache, &cache->slots[i]);
        }
    }
}
