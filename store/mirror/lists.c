/* SPDX-License-Identifier: Apache-2.0 */
#include "lists.h"

/* The erasures are a list of their own, with the import marks. */
static bool has_tag(enum store_mirror_list list, enum store_local_tag tag)
{
    return (list == STORE_MIRROR_ERASURES) ==
           (tag == STORE_LOCAL_ERASED || tag == STORE_LOCAL_IMPORTED);
}

/* A mirror keeps import marks only to give them back. */
static enum store_carrier carrier_of(enum store_mirror_list list)
{
    return list == STORE_MIRROR_ERASURES ? STORE_BY_RECOVERY : STORE_BY_MIRROR;
}

static bool is_in(const struct store_mirror_entry *entry,
                  enum store_mirror_list list)
{
    return has_tag(list, entry->tag) &&
           store_contents_carries(
               carrier_of(list), entry->tag,
               (struct assay_bytes){entry->key, entry->key_len});
}

static enum assay_err step(struct store_view *view,
                           struct store_mirror_entry *entry)
{
    struct assay_bytes key;

    entry->key[entry->key_len] = 0; /* The least key behind this one. */
    const enum assay_err err = store_local_next(
        view, entry->tag,
        (struct assay_bytes){entry->key, entry->key_len + (entry->key_len > 0)},
        &key, &entry->value);

    if (err != ASSAY_OK) {
        return err;
    }
    if (key.len == 0 || key.len + 1 >= STORE_KEY_MAX) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(entry->key, key.data, key.len);
    entry->key_len = key.len;
    return ASSAY_OK;
}

enum assay_err store_mirror_entry_next(struct store_view *view,
                                       enum store_mirror_list list,
                                       struct store_mirror_entry *entry)
{
    for (;;) {
        const enum assay_err err =
            has_tag(list, entry->tag) ? step(view, entry) : ASSAY_E_NOT_FOUND;

        if (err == ASSAY_E_NOT_FOUND) {
            if (!store_contents_next_tag(carrier_of(list), &entry->tag)) {
                return err;
            }
            entry->key_len = 0;
        } else if (err != ASSAY_OK || is_in(entry, list)) {
            return err;
        }
    }
}

void store_mirror_entry_write_place(struct assay_cbor_writer *writer,
                                    const struct store_mirror_entry *entry)
{
    assay_cbor_write_uint(writer, entry->tag);
    assay_cbor_write_bytes(writer,
                           (struct assay_bytes){entry->key, entry->key_len});
}

void store_mirror_entry_read_place(struct assay_cbor_reader *reader,
                                   struct store_mirror_entry *entry_out)
{
    const uint64_t tag = assay_cbor_read_uint(reader);
    const struct assay_bytes key =
        assay_cbor_read_bytes(reader, STORE_KEY_MAX - 2);

    entry_out->tag =
        (enum store_local_tag)(tag <= STORE_LOCAL_MIRROR ? tag : 0);
    entry_out->key_len = key.len;
    if (key.len > 0) {
        memcpy(entry_out->key, key.data, key.len);
    }
}

bool store_mirror_entry_read(struct assay_cbor_reader *reader,
                             enum store_mirror_list list,
                             struct store_mirror_entry *entry_out)
{
    if (assay_cbor_peek(reader) == ASSAY_CBOR_NOTHING) {
        return false;
    }
    store_mirror_entry_read_place(reader, entry_out);
    entry_out->value = assay_cbor_read_bytes(reader, reader->input.len);
    if (entry_out->key_len == 0 || !is_in(entry_out, list)) {
        assay_cbor_fail(reader, ASSAY_E_MALFORMED, "an entry of another list");
    }
    return reader->err == ASSAY_OK;
}
