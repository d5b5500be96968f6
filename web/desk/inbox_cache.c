/* SPDX-License-Identifier: Apache-2.0 */
#include "inbox_cache.h"

#include "system/array.h"
#include "workflow/capture/fetch.h"

/* A search that took this long pauses for so many times its length. */
#define SLOW_MS 100
#define PAUSE_FACTOR 20

struct result {
    struct assay_id team;
    const struct web_inbox_source *source;
    uint64_t commits;
    uint64_t paused_until_ms;
    struct web_inbox inbox;
};

struct web_inbox_cache {
    pthread_mutex_t lock;
    struct result *results;
    size_t count;
};

static struct result *find(const struct web_inbox_cache *cache,
                           const struct result *wanted)
{
    for (size_t i = 0; i < cache->count; i++) {
        if (cache->results[i].source == wanted->source &&
            assay_id_equal(&cache->results[i].team, &wanted->team)) {
            return &cache->results[i];
        }
    }
    return NULL;
}

static enum assay_err append(struct web_inbox *to, const struct web_inbox *from)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < from->count; i++) {
        err = SYSTEM_ARRAY_PUSH(to->items, to->count, &from->items[i]);
    }
    return err;
}

/* ASSAY_E_NOT_FOUND if the source has to be asked. */
static enum assay_err append_cached(struct web_inbox_cache *cache,
                                    const struct result *wanted,
                                    struct web_inbox *inbox)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    (void)pthread_mutex_lock(&cache->lock);
    const struct result *cached = find(cache, wanted);

    if (cached != NULL && (cached->commits == wanted->commits ||
                           capture_fetch_now_ms() < cached->paused_until_ms)) {
        err = append(inbox, &cached->inbox);
    }
    (void)pthread_mutex_unlock(&cache->lock);
    return err;
}

/* Takes the result's items. */
static void keep(struct web_inbox_cache *cache, struct result *result)
{
    (void)pthread_mutex_lock(&cache->lock);
    struct result *old = find(cache, result);

    if (old != NULL) {
        free(old->inbox.items);
        *old = *result;
    } else if (SYSTEM_ARRAY_PUSH(cache->results, cache->count, result) !=
               ASSAY_OK) {
        free(result->inbox.items);
    }
    (void)pthread_mutex_unlock(&cache->lock);
}

static enum assay_err search(struct web_desk_call *call, struct result *result)
{
    const uint64_t began_ms = capture_fetch_now_ms();
    const enum assay_err err = result->source->add(call, &result->inbox);
    const uint64_t took_ms = capture_fetch_now_ms() - began_ms;

    if (result->source->caching == WEB_INBOX_MAY_LAG && took_ms >= SLOW_MS) {
        result->paused_until_ms = began_ms + took_ms * PAUSE_FACTOR;
    }
    return err;
}

struct web_inbox_cache *web_inbox_cache_new(void)
{
    struct web_inbox_cache *cache = calloc(1, sizeof(*cache));

    if (cache != NULL) {
        (void)pthread_mutex_init(&cache->lock, NULL);
    }
    return cache;
}

void web_inbox_cache_free(struct web_inbox_cache *cache)
{
    if (cache == NULL) {
        return;
    }
    for (size_t i = 0; i < cache->count; i++) {
        free(cache->results[i].inbox.items);
    }
    (void)pthread_mutex_destroy(&cache->lock);
    free(cache->results);
    free(cache);
}

enum assay_err web_inbox_cache_read(struct web_desk_call *call,
                                    const struct web_inbox_source *source,
                                    struct web_inbox *inbox)
{
    struct result result = {.team = call->me.team,
                            .source = source,
                            .commits = store_view_commits(call->unmasked)};

    if (source->caching == WEB_INBOX_UNCACHED) {
        return source->add(call, inbox);
    }
    enum assay_err err = append_cached(call->desk->inboxes, &result, inbox);

    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = search(call, &result);
    if (err == ASSAY_OK) {
        err = store_view_err(call->unmasked);
    }
    if (err == ASSAY_OK) {
        err = append(inbox, &result.inbox);
        keep(call->desk->inboxes, &result);
    } else {
        free(result.inbox.items);
    }
    return err;
}
