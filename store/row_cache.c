/* SPDX-License-Identifier: Apache-2.0 */
#include "row_cache.h"

#include "rows.h"

#include <stdlib.h>

/* Enough for the records of a usual check. */
#define SLOT_COUNT 32

struct store_row_cache {
    uint64_t lsns[SLOT_COUNT]; /* 0: the slot is empty. */
    bool is_hashed[SLOT_COUNT];
    bool has_good_body[SLOT_COUNT];
    struct store_row rows[SLOT_COUNT];
};

struct store_row_cache *store_row_cache_new(void)
{
    struct store_row_cache *cache = malloc(sizeof(*cache));

    store_row_cache_empty(cache);
    return cache;
}

void store_row_cache_empty(struct store_row_cache *cache)
{
    if (cache != NULL) {
        memset(cache->lsns, 0, sizeof(cache->lsns));
    }
}

bool store_row_cache_get(const struct store_row_cache *cache, uint64_t lsn,
                         const struct assay_id *id, struct store_row *row_out)
{
    if (cache == NULL || lsn == 0 || cache->lsns[lsn % SLOT_COUNT] != lsn) {
        return false;
    }
    const struct store_row *row = &cache->rows[lsn % SLOT_COUNT];
    const bool fits = id == NULL ? cache->is_hashed[lsn % SLOT_COUNT]
                                 : assay_id_equal(id, &row->record.id);

    if (fits) {
        store_row_copy(row, row_out);
    }
    return fits;
}

void store_row_cache_put(struct store_row_cache *cache,
                         const struct store_row *row, bool is_hashed)
{
    if (cache != NULL) {
        cache->lsns[row->lsn % SLOT_COUNT] = row->lsn;
        cache->is_hashed[row->lsn % SLOT_COUNT] = is_hashed;
        cache->has_good_body[row->lsn % SLOT_COUNT] = false;
        store_row_copy(row, &cache->rows[row->lsn % SLOT_COUNT]);
    }
}

bool store_row_cache_has_changed_body(struct store_row_cache *cache,
                                      const struct store_row *row)
{
    const size_t slot = row->lsn % SLOT_COUNT;

    if (cache == NULL || cache->lsns[slot] != row->lsn ||
        row->record.body.data == NULL) {
        return store_row_has_changed_body(row);
    }
    if (!cache->has_good_body[slot]) {
        cache->has_good_body[slot] = !store_row_has_changed_body(row);
    }
    return !cache->has_good_body[slot];
}

void store_row_copy(const struct store_row *row, struct store_row *row_out)
{
    const struct assay_payload *payload = &row->record.payload;
    const size_t about = offsetof(struct store_row, record.payload.about);
    const size_t rest = about + sizeof(payload->about);

    memcpy(row_out, row,
           about + payload->about_count * sizeof(payload->about[0]));
    memcpy((uint8_t *)row_out + rest, (const uint8_t *)row + rest,
           sizeof(*row) - rest);
}
