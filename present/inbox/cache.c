/* SPDX-License-Identifier: Apache-2.0 */
#include "cache.h"

#include "system/array.h"
#include "workflow/capture/fetch.h"

#include <pthread.h>

/* A search that took this long pauses for so many times its length. */
#define SLOW_MS 100
#define PAUSE_FACTOR 20

struct result {
    struct assay_id team;
    const struct present_inbox_source *source;
    uint64_t commits;
    uint64_t paused_until_ms;
    struct present_inbox inbox;
};

struct present_inbox_cache {
    pthread_mutex_t lock;
    struct result *results;
    size_t count;
};

static struct result *find(const struct present_inbox_cache *cache,
                           const struct result *wanted)
{
    for (size_t i = 0; i < cache->count; i++) {
        if (cache->results[i].source == wanted->source &&
            assay_id_equal(&cache->results[i].team, &wanted->team)) {
            return &cache->results[i];
        }
    }
    return nullptr;
}

static enum assay_err append(struct present_inbox *to,
                             const struct present_inbox *from)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < from->count; i++) {
        err = SYSTEM_ARRAY_PUSH(to->items, to->count, &from->items[i]);
    }
    return err;
}

/* ASSAY_E_NOT_FOUND if the source has to be asked. */
static enum assay_err append_cached(struct present_inbox_cache *cache,
                                    const struct result *wanted,
                                    struct present_inbox *inbox)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    (void)pthread_mutex_lock(&cache->lock);
    const struct result *cached = find(cache, wanted);

    if (cached != nullptr &&
        (cached->commits == wanted->commits ||
         capture_fetch_now_ms() < cached->paused_until_ms)) {
        err = append(inbox, &cached->inbox);
    }
    (void)pthread_mutex_unlock(&cache->lock);
    return err;
}

/* Takes the result's items. */
static void keep(struct present_inbox_cache *cache, struct result *result)
{
    (void)pthread_mutex_lock(&cache->lock);
    struct result *old = find(cache, result);

    if (old != nullptr) {
        free(old->inbox.items);
        *old = *result;
    } else if (SYSTEM_ARRAY_PUSH(cache->results, cache->count, result) !=
               ASSAY_OK) {
        free(result->inbox.items);
    }
    (void)pthread_mutex_unlock(&cache->lock);
}

static enum assay_err search(struct result *result)
{
    const uint64_t began_ms = capture_fetch_now_ms();
    const enum assay_err err = result->source->add(&result->inbox);
    const uint64_t took_ms = capture_fetch_now_ms() - began_ms;

    if (result->source->caching == PRESENT_INBOX_MAY_LAG &&
        took_ms >= SLOW_MS) {
        result->paused_until_ms = began_ms + took_ms * PAUSE_FACTOR;
    }
    return err;
}

struct present_inbox_cache *present_inbox_cache_new(void)
{
    struct present_inbox_cache *cache = calloc(1, sizeof(*cache));

    if (cache != nullptr) {
        (void)pthread_mutex_init(&cache->lock, nullptr);
    }
    return cache;
}

void present_inbox_cache_free(struct present_inbox_cache *cache)
{
    if (cache == nullptr) {
        return;
    }
    for (size_t i = 0; i < cache->count; i++) {
        free(cache->results[i].inbox.items);
    }
    (void)pthread_mutex_destroy(&cache->lock);
    free(cache->results);
    free(cache);
}

enum assay_err
present_inbox_cache_read(struct present_inbox_cache *cache,
                         const struct present_inbox_source *source,
                         struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct result result = {.team = desk->team,
                            .inbox.desk = desk,
                            .source = source,
                            .commits = store_view_commits(desk->unmasked)};
    const bool is_kept =
        cache != nullptr && source->caching != PRESENT_INBOX_UNCACHED;
    enum assay_err err =
        is_kept ? append_cached(cache, &result, inbox) : ASSAY_E_NOT_FOUND;

    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = search(&result);
    if (err == ASSAY_OK) {
        err = result.inbox.has_failed ? ASSAY_E_NOMEM
                                      : store_view_err(desk->unmasked);
    }
    if (err == ASSAY_OK) {
        err = append(inbox, &result.inbox);
    }
    if (err == ASSAY_OK && is_kept) {
        keep(cache, &result);
    } else {
        free(result.inbox.items);
    }
    return err;
}
