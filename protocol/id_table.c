/* SPDX-License-Identifier: Apache-2.0 */
/* uthash asks for this before its first inclusion: it then says that memory
 * is exhausted by a handle without a table, where it would end the program. */
#define HASH_NONFATAL_OOM 1
#define HASH_FUNCTION(id, len, hash) ((hash) = hash_of(id))

#include "id_table.h"

/* An id is a hash already, so little mixing will do. */
static unsigned hash_of(const struct assay_id *id)
{
    uint64_t words[ASSAY_ID_SIZE / sizeof(uint64_t)];
    uint64_t hash = 0;

    memcpy(words, id->hash, sizeof(words));
    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        hash ^= words[i];
        hash = (hash ^ hash >> 32) * UINT64_C(0x9e3779b97f4a7c15);
    }
    return (unsigned)(hash >> 32);
}

/* NOLINTBEGIN(readability-function-size): uthash's macros nest deeply. */

struct assay_id_entry *assay_id_table_find(struct assay_id_entry *table,
                                           const struct assay_id *id)
{
    struct assay_id_entry *entry = NULL;

    HASH_FIND(hh, table, id, sizeof(*id), entry);
    return entry;
}

enum assay_err assay_id_table_add(struct assay_id_entry **table,
                                  struct assay_id_entry *entry)
{
    HASH_ADD(hh, *table, id, sizeof(entry->id), entry);
    UT_hash_table *buckets = entry->hh.tbl;
    [[maybe_unused]] int lacks_memory = 0;

    if (buckets == NULL) {
        return ASSAY_E_NOMEM;
    }
    /* uthash lets lists grow to ten entries and more, and in a large table each
     * step is a miss of the processor's cache. Without memory, they stay long.
     */
    if (buckets->num_items > buckets->num_buckets) {
        HASH_EXPAND_BUCKETS(hh, buckets, lacks_memory);
    }
    return ASSAY_OK;
}

void assay_id_table_remove(struct assay_id_entry **table,
                           struct assay_id_entry *entry)
{
    HASH_DEL(*table, entry);
}

struct assay_id_entry *assay_id_table_pop(struct assay_id_entry **table)
{
    struct assay_id_entry *entry = *table;

    if (entry != NULL) {
        HASH_DEL(*table, entry);
    }
    return entry;
}

/* NOLINTEND(readability-function-size) */
