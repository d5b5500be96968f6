/* SPDX-License-Identifier: Apache-2.0 */
#include "posting_cache.h"

#include "protocol/check.h"

#include <pthread.h>
#include <stdlib.h>

#define SLOT_COUNT 65536

/* A term may have any of so many slots in a row. */
#define PLACES 4

struct slot {
    uint64_t term;
    uint64_t round;
    uint32_t begin;
    uint32_t len;
};

struct search_posting_cache {
    pthread_mutex_t lock;
    uint64_t version;
    uint64_t round; /* The slots of earlier rounds are free. */
    uint32_t size;
    uint32_t used;
    struct slot slots[SLOT_COUNT + PLACES];
    uint8_t bytes[];
};

/* The term's slot, or else the one that it may take. */
static struct slot *slot_of(struct search_posting_cache *cache, uint64_t term)
{
    struct slot *first = &cache->slots[term % SLOT_COUNT];

    for (size_t i = 0; i < PLACES; i++) {
        if (first[i].round != cache->round || first[i].term == term) {
            return &first[i];
        }
    }
    return first;
}

struct search_posting_cache *search_posting_cache_new(uint32_t size)
{
    struct search_posting_cache *cache = calloc(1, sizeof(*cache) + size);

    if (cache != NULL) {
        ASSAY_CHECK(pthread_mutex_init(&cache->lock, NULL) == 0);
        cache->round = 1;
        cache->size = size;
    }
    return cache;
}

void search_posting_cache_free(struct search_posting_cache *cache)
{
    if (cache != NULL) {
        ASSAY_CHECK(pthread_mutex_destroy(&cache->lock) == 0);
        free(cache);
    }
}

bool search_posting_cache_get(struct search_posting_cache *cache,
                              uint64_t version, uint64_t term,
                              struct assay_buffer *out)
{
    if (cache == NULL) {
        return false;
    }
    ASSAY_CHECK(pthread_mutex_lock(&cache->lock) == 0);
    const struct slot *slot = slot_of(cache, term);
    const bool is_there = cache->version == version &&
                          slot->round == cache->round && slot->term == term;

    if (is_there) {
        assay_buffer_add(
            out, (struct assay_bytes){cache->bytes + slot->begin, slot->len});
    }
    ASSAY_CHECK(pthread_mutex_unlock(&cache->lock) == 0);
    return is_there;
}

void search_posting_cache_put(struct search_posting_cache *cache,
                              uint64_t version, uint64_t term,
                              struct assay_bytes bytes)
{
    if (cache == NULL || bytes.len > cache->size) {
        return;
    }
    ASSAY_CHECK(pthread_mutex_lock(&cache->lock) == 0);
    if (cache->version != version || bytes.len > cache->size - cache->used) {
        cache->version = version;
        cache->round++;
        cache->used = 0;
    }
    *slot_of(cache, term) =
        (struct slot){term, cache->round, cache->used, (uint32_t)bytes.len};
    memcpy(cache->bytes + cache->used, bytes.data, bytes.len);
    cache->used += (uint32_t)bytes.len;
    ASSAY_CHECK(pthread_mutex_unlock(&cache->lock) == 0);
}
