/* SPDX-License-Identifier: Apache-2.0 */
#include "view_memo.h"

#include "inputs.h"
#include "internal.h"
#include "protocol/id_table.h"

#include <stdlib.h>

/* A view that reads a whole ledger starts anew at this many. */
#define ENTRIES_MAX 16384

struct entry {
    struct assay_id_entry entry;
    size_t len;
    uint64_t value[];
};

struct store_view *store_view_lowest(struct store_view *view)
{
    while (view->base != NULL && view->base->last_lsn == view->last_lsn) {
        view = view->base;
    }
    return view;
}

bool store_view_memo_get(struct store_view *view, enum store_memo_sort sort,
                         const struct assay_id *id,
                         struct assay_bytes *value_out)
{
    const struct entry *entry = (struct entry *)assay_id_table_find(
        store_view_lowest(view)->memos[sort].entries, id);

    if (entry != NULL) {
        store_inputs_note(store_input_of_id(id));
        *value_out =
            (struct assay_bytes){(const uint8_t *)entry->value, entry->len};
    }
    return entry != NULL;
}

void store_view_memo_put(struct store_view *view, enum store_memo_sort sort,
                         const struct assay_id *id, struct assay_bytes value)
{
    struct store_view *keeper = store_view_lowest(view);
    struct store_memo_table *table = &keeper->memos[sort];
    struct entry *entry =
        keeper->is_batch ? NULL : malloc(sizeof(*entry) + value.len);

    if (entry == NULL) {
        return;
    }
    if (table->count == ENTRIES_MAX) {
        store_view_memo_clear(keeper, sort);
    }
    *entry = (struct entry){.entry.id = *id, .len = value.len};
    if (value.len > 0) {
        memcpy(entry->value, value.data, value.len);
    }
    if (assay_id_table_add(&table->entries, &entry->entry) == ASSAY_OK) {
        table->count++;
    } else {
        free(entry);
    }
}

void store_view_memo_clear(struct store_view *view, enum store_memo_sort sort)
{
    struct store_memo_table *table = &view->memos[sort];

    for (; table->count > 0; table->count--) {
        free(assay_id_table_pop(&table->entries));
    }
}
