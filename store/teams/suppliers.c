/* SPDX-License-Identifier: Apache-2.0 */
#include "suppliers.h"

#include "../memo.h"
#include "system/array.h"

#define MEMO "suppliers"

/* A peer that is away for a night has not parted. */
#define LIFE_S 86400

/* Comparisons are frequent, and a write syncs the disk. */
#define RENEW_S 3600

void store_suppliers_load(struct store_ledger *ledger, uint64_t now_s,
                          struct assay_buffer *suppliers)
{
    struct assay_buffer stored = {};
    const bool is_whole = store_memo_load(ledger, MEMO, &stored) &&
                          stored.len % sizeof(struct store_supplier) == 0;
    const struct store_supplier *all = system_array_items(&stored);

    for (size_t i = 0; is_whole && i < stored.len / sizeof(*all); i++) {
        if (all[i].time_s + LIFE_S > now_s) {
            SYSTEM_ARRAY_ADD(suppliers, all[i]);
        }
    }
    assay_buffer_clear(&stored);
}

void store_suppliers_note(struct store_ledger *ledger, uint64_t now_s,
                          const struct assay_key *node,
                          const struct assay_buffer *teams)
{
    const struct assay_id *ids =
        teams != nullptr ? system_array_items(teams) : nullptr;
    const size_t count = teams != nullptr ? teams->len / sizeof(*ids) : 0;
    struct assay_buffer before = {};
    struct assay_buffer after = {};
    size_t known_count = 0;
    bool has_changed = false;

    store_suppliers_load(ledger, now_s, &before);
    const struct store_supplier *all = system_array_items(&before);

    for (size_t i = 0; i < before.len / sizeof(*all); i++) {
        if (!assay_key_equal(&all[i].node, node)) {
            SYSTEM_ARRAY_ADD(&after, all[i]);
        } else if (system_array_has_id(ids, count, &all[i].team) &&
                   all[i].time_s + RENEW_S > now_s) {
            known_count++;
        } else {
            has_changed = true;
        }
    }
    for (size_t i = 0; i < count; i++) {
        const struct store_supplier supplier = {*node, ids[i], now_s};

        SYSTEM_ARRAY_ADD(&after, supplier);
    }
    if ((has_changed || known_count < count) && !after.has_failed) {
        store_memo_replace(ledger, MEMO, assay_buffer_bytes(&after));
    }
    assay_buffer_clear(&before);
    assay_buffer_clear(&after);
}
