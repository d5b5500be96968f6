/* SPDX-License-Identifier: Apache-2.0 */
#include "list.h"

#include "../internal.h"
#include "../local.h"

#include <stdlib.h>

void store_erasures_clear(struct store_erasures *list)
{
    free(list->data);
    *list = (struct store_erasures){NULL, 0, 0};
}

enum assay_err store_erasures_add(struct store_erasures *list,
                                  const struct store_erased *entry)
{
    struct assay_cbor_writer writer;

    if (list->len > STORE_ERASURES_SIZE_MAX) {
        return ASSAY_E_LIMIT;
    }
    if (list->cap - list->len < STORE_ERASED_MAX) {
        const size_t cap = 2 * list->cap + STORE_ERASED_MAX;
        uint8_t *grown = realloc(list->data, cap);

        if (grown == NULL) {
            return ASSAY_E_NOMEM;
        }
        list->data = grown;
        list->cap = cap;
    }
    assay_cbor_writer_init(&writer, list->data + list->len, STORE_ERASED_MAX);
    store_erased_write(&writer, entry);
    list->len += writer.len;
    return ASSAY_OK;
}

enum assay_err store_erasures_add_note(struct store_erasures *list,
                                       const struct assay_id *id,
                                       const struct store_erasure *note)
{
    const struct store_erased entry = {
        .id = *id,
        .order = note->has_by ? STORE_ORDER_NONE : STORE_ORDER_ERASE,
        .at_s = note->at_s,
        .reason = note->reason,
        .has_by = note->has_by,
        .by = note->by};

    return store_erasures_add(list, &entry);
}

bool store_erasures_next(const struct store_erasures *list, size_t *at,
                         struct store_erased *entry_out)
{
    struct assay_cbor_reader reader;

    if (*at >= list->len) {
        return false;
    }
    assay_cbor_reader_init(
        &reader, (struct assay_bytes){list->data + *at, list->len - *at});
    store_erased_read(&reader, entry_out);
    *at += reader.pos;
    return reader.err == ASSAY_OK;
}

enum assay_err store_erasures_of_view(struct store_erasures *list,
                                      struct store_view *view)
{
    struct store_erased entry = {.order = STORE_ORDER_NONE};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_erased_next(view, &entry);
        if (err == ASSAY_OK) {
            err = store_erasures_add(list, &entry);
        }
    }
    return assay_allow_not_found(err);
}
