/* SPDX-License-Identifier: Apache-2.0 */
#include "match_cache.h"

#include "system/array.h"

#include <pthread.h>

/* An outcome expires when the ledger has grown by this share, or by so many
 * records. */
#define GROWTH_SHARE 20
#define RECORDS_MAX 5000

/* A search that has read more is not kept. */
#define INPUTS_MAX 4096

/* In a buffer, each entry is followed by its inputs. */
struct entry {
    struct assay_id claim;
    struct search_match_outcome outcome;
    uint64_t until_lsn;
    size_t inputs_len;
};

struct desk {
    struct web_match_key key;
    struct store_checkpoint checkpoint;
    struct assay_buffer entries;
};

struct web_match_cache {
    pthread_mutex_t lock;
    struct desk *desks;
    size_t count;
};

static struct desk *find_desk(const struct web_match_round *round)
{
    for (size_t i = 0; i < round->cache->count; i++) {
        if (assay_id_equal(&round->cache->desks[i].key.team,
                           &round->key.team)) {
            return &round->cache->desks[i];
        }
    }
    return NULL;
}

static bool has_changed(const struct web_match_round *round, uint32_t input)
{
    const struct assay_buffer *changed = &round->changes.inputs;

    return bsearch(&input, changed->data, changed->len / sizeof(input),
                   sizeof(input), store_inputs_compare) != NULL;
}

/* Every search notes STORE_INPUT_ANY, for the claims that may still come. */
static bool is_current(const struct web_match_round *round,
                       const struct entry *entry, const uint8_t *inputs)
{
    uint32_t input = 0;

    for (size_t at = 0; at < entry->inputs_len; at += sizeof(input)) {
        memcpy(&input, inputs + at, sizeof(input));
        if (input != STORE_INPUT_ANY && has_changed(round, input)) {
            return false;
        }
    }
    return round->checkpoint.last_lsn <= entry->until_lsn;
}

static void add_entry(struct web_match_round *round, const struct entry *entry,
                      const uint8_t *inputs)
{
    SYSTEM_ARRAY_ADD(&round->kept, *entry);
    assay_buffer_add(&round->kept,
                     (struct assay_bytes){inputs, entry->inputs_len});
}

struct web_match_cache *web_match_cache_new(void)
{
    struct web_match_cache *cache = calloc(1, sizeof(*cache));

    if (cache != NULL) {
        (void)pthread_mutex_init(&cache->lock, NULL);
    }
    return cache;
}

void web_match_cache_free(struct web_match_cache *cache)
{
    if (cache == NULL) {
        return;
    }
    for (size_t i = 0; i < cache->count; i++) {
        assay_buffer_clear(&cache->desks[i].entries);
    }
    (void)pthread_mutex_destroy(&cache->lock);
    free(cache->desks);
    free(cache);
}

void web_match_round_begin(struct web_match_round *round,
                           struct store_view *view)
{
    (void)pthread_mutex_lock(&round->cache->lock);
    const struct desk *desk = find_desk(round);

    if (desk != NULL &&
        memcmp(desk->key.settings, round->key.settings, ASSAY_HASH_SIZE) == 0) {
        round->checkpoint = desk->checkpoint;
        assay_buffer_add(&round->earlier, assay_buffer_bytes(&desk->entries));
    }
    (void)pthread_mutex_unlock(&round->cache->lock);
    const enum assay_err err = store_changes_since(
        view, &round->checkpoint, RECORDS_MAX, &round->changes);

    (void)system_array_unique(&round->changes.inputs, sizeof(uint32_t),
                              store_inputs_compare);
    round->kept.has_failed = err != ASSAY_OK;
    /* A late body may be that of an old claim, which no search could find. */
    if (err != ASSAY_OK || round->changes.is_all ||
        has_changed(round, STORE_INPUT_BODILESS)) {
        assay_buffer_clear(&round->earlier);
    }
}

struct search_match_outcome web_match_round_find(struct web_match_round *round,
                                                 const struct assay_id *claim)
{
    struct entry entry;

    for (size_t at = 0; at < round->earlier.len;
         at += sizeof(entry) + entry.inputs_len) {
        const uint8_t *inputs = round->earlier.data + at + sizeof(entry);

        memcpy(&entry, round->earlier.data + at, sizeof(entry));
        if (assay_id_equal(&entry.claim, claim) &&
            is_current(round, &entry, inputs)) {
            add_entry(round, &entry, inputs);
            return entry.outcome;
        }
    }
    return (struct search_match_outcome){.is_known = false};
}

void web_match_round_keep(struct web_match_round *round,
                          const struct assay_id *claim,
                          struct search_match_outcome outcome,
                          const struct store_inputs *inputs)
{
    const uint64_t lsn = round->checkpoint.last_lsn;
    const uint64_t growth = lsn / GROWTH_SHARE;
    const struct entry entry = {
        *claim, outcome, lsn + (growth < RECORDS_MAX ? growth : RECORDS_MAX),
        inputs->list.len};
    const size_t count = inputs->list.len / sizeof(uint32_t);

    /* A single input may stand for too many. */
    if (!inputs->list.has_failed && count > 1 && count <= INPUTS_MAX) {
        add_entry(round, &entry, inputs->list.data);
    }
}

void web_match_round_end(struct web_match_round *round)
{
    struct web_match_cache *cache = round->cache;

    if (round->kept.has_failed) {
        assay_buffer_clear(&round->kept);
    }
    const struct desk now = {round->key, round->checkpoint, round->kept};

    (void)pthread_mutex_lock(&cache->lock);
    struct desk *desk = find_desk(round);

    if (desk != NULL) {
        assay_buffer_clear(&desk->entries);
        *desk = now;
    } else if (SYSTEM_ARRAY_PUSH(cache->desks, cache->count, &now) !=
               ASSAY_OK) {
        assay_buffer_clear(&round->kept);
    }
    (void)pthread_mutex_unlock(&cache->lock);
    assay_buffer_clear(&round->earlier);
    assay_buffer_clear(&round->changes.inputs);
}
