/* SPDX-License-Identifier: Apache-2.0 */
#include "cache.h"

#include "system/array.h"

#include <sodium.h>

/* All connections wait while new records are read. */
#define RECORDS_MAX 512

static size_t size_of(const struct node_reply *reply)
{
    return reply->response.body.len + reply->response.origins.cap +
           reply->inputs.cap;
}

static void evict(struct node_cache *cache, struct node_cache_slot *slot)
{
    if (slot->reply != NULL) {
        cache->bytes -= size_of(slot->reply);
        node_reply_release(slot->reply);
        slot->reply = NULL;
    }
}

void node_cache_follow(struct node_cache *cache, struct store_ledger *ledger)
{
    struct store_changes changes = {0};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK && store_view_commits(view) == cache->commits) {
        store_view_end(view);
        return;
    }
    if (err == ASSAY_OK) {
        err = store_changes_since(view, &cache->checkpoint, RECORDS_MAX,
                                  &changes);
    }
    cache->commits = err == ASSAY_OK ? store_view_commits(view) : 0;
    changes.is_all |= err != ASSAY_OK;
    store_view_end(view);
    node_cache_tell(cache, &changes);
    assay_buffer_clear(&changes.inputs);
}

void node_cache_tell(struct node_cache *cache,
                     const struct store_changes *changes)
{
    const uint32_t *inputs = system_array_items(&changes->inputs);

    cache->round++;
    if (changes->is_all) {
        cache->all_changed = cache->round;
    }
    cache->changed[STORE_INPUT_INDEX] = cache->round;
    for (size_t i = 0; i < changes->inputs.len / sizeof(*inputs); i++) {
        cache->changed[inputs[i] % NODE_CACHE_INPUTS] = cache->round;
    }
}

struct node_cache_key node_cache_key(const struct node_cache *cache,
                                     struct assay_bytes name)
{
    struct node_cache_key key = {.round = cache->round};

    /* Without the secret, nobody finds two names with the same 128 bits. */
    (void)crypto_shorthash_siphashx24((uint8_t *)key.hash, name.data, name.len,
                                      cache->secret);
    return key;
}

/* Whether a slot is good for a request that came in a round. */
static bool is_current(const struct node_cache *cache,
                       struct node_cache_slot *slot, uint64_t round)
{
    const uint32_t *inputs = system_array_items(&slot->reply->inputs);

    if (slot->key.round >= round) {
        return true;
    }
    if (cache->all_changed > slot->key.round) {
        return false;
    }
    for (size_t i = 0; i < slot->reply->inputs.len / sizeof(*inputs); i++) {
        if (cache->changed[inputs[i] % NODE_CACHE_INPUTS] > slot->key.round) {
            return false;
        }
    }
    slot->key.round = cache->round;
    return true;
}

struct node_reply *node_cache_find(struct node_cache *cache,
                                   const struct node_cache_key *key,
                                   uint64_t now_ms)
{
    struct node_cache_slot *slot =
        &cache->slots[key->hash[0] % NODE_CACHE_SLOTS];

    return slot->reply != NULL && now_ms < slot->until_ms &&
                   memcmp(slot->key.hash, key->hash, sizeof(key->hash)) == 0 &&
                   is_current(cache, slot, key->round)
               ? node_reply_hold(slot->reply)
               : NULL;
}

static uint64_t life_ms(const struct node_reply *reply)
{
    const uint32_t *inputs = system_array_items(&reply->inputs);

    for (size_t i = 0; i < reply->inputs.len / sizeof(*inputs); i++) {
        if (inputs[i] >= STORE_INPUT_INDEX && inputs[i] < STORE_INPUT_HASHES) {
            return NODE_CACHE_BRIEF_MS;
        }
    }
    return NODE_CACHE_MS;
}

bool node_cache_takes(const struct node_reply *reply)
{
    return reply->tag[0] != '\0' && !reply->response.file.is_open &&
           !reply->inputs.has_failed && size_of(reply) <= NODE_CACHE_BYTES_MAX;
}

void node_cache_put(struct node_cache *cache, const struct node_cache_key *key,
                    struct node_reply *reply, uint64_t now_ms)
{
    struct node_cache_slot *slot =
        &cache->slots[key->hash[0] % NODE_CACHE_SLOTS];
    const size_t size = size_of(reply);

    if (!node_cache_takes(reply)) {
        return;
    }
    evict(cache, slot);
    while (cache->bytes + size > NODE_CACHE_BYTES_MAX) {
        evict(cache, &cache->slots[cache->next_evicted++ % NODE_CACHE_SLOTS]);
    }
    *slot = (struct node_cache_slot){*key, now_ms + life_ms(reply),
                                     node_reply_hold(reply)};
    cache->bytes += size;
}

void node_cache_sweep(struct node_cache *cache, uint64_t now_ms)
{
    for (size_t i = 0; i < NODE_CACHE_SLOTS; i++) {
        if (cache->slots[i].until_ms <= now_ms) {
            evict(cache, &cache->slots[i]);
        }
    }
}
