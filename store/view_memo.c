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
    uint8_t value[];
};

/* The lowest view that shows the same records, and never any others. */
static struct store_view *keeper_of(struct store_view *view)
{
    while (view->base != NULL && !view->base->is_batch &&
           view->base->last_lsn == view->last_lsn) {
        view = view->base;
    }
    return view;
}

bool store_view_memo_get(struct store_view *view, const struct assay_id *id,
                         struct assay_buffer *out)
{
    const struct entry *entry =
        (struct entry *)assay_id_table_find(keeper_of(view)->memo, id);

    if (entry != NULL) {
        store_inputs_note(store_input_of_id(id));
        assay_buffer_add(out, (struct assay_bytes){entry->value, entry->len});
    }
    return entry != NULL;
}

void store_view_memo_put(struct store_view *view, const struct assay_id *id,
                         struct assay_bytes value)
{
    struct store_view *keeper = keeper_of(view);
    struct entry *entry =
        keeper->is_batch ? NULL : malloc(sizeof(*entry) + value.len);

    if (entry == NULL) {
        return;
    }
    if (keeper->memo_count == ENTRIES_MAX) {
        store_view_memo_clear(keeper);
    }
    *entry = (struct entry){.entry.id = *id, .len = value.len};
    if (value.len > 0) {
        memcpy(entry->value, value.data, value.len);
    }
    if (assay_id_table_add(&keeper->memo, &entry->entry) == ASSAY_OK) {
        keeper->memo_count++;
    } else {
        free(entry);
    }
}

void store_view_memo_clear(struct store_view *view)
{
    for (; view->memo_count > 0; view->memo_count--) {
        free(assay_id_table_pop(&view->memo));
    }
}
