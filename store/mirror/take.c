/* SPDX-License-Identifier: Apache-2.0 */
#include "take.h"

#include "../teams/mirrored.h"
#include "../write/batch_end.h"
#include "../write/batch_internal.h"
#include "../write/erase_list.h"

static struct assay_bytes key_of(const struct store_mirror_entry *entry)
{
    return (struct assay_bytes){entry->key, entry->key_len};
}

static enum assay_err replace_choices(struct store_view *view,
                                      struct assay_bytes entries)
{
    struct store_mirror_entry entry = {.key_len = 0};
    struct assay_cbor_reader reader;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_mirror_entry_next(view, STORE_MIRROR_CHOICES,
                                          &entry)) == ASSAY_OK) {
        err = store_local_del(view, entry.tag, key_of(&entry));
    }
    err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    assay_cbor_reader_init(&reader, entries);
    while (err == ASSAY_OK &&
           store_mirror_entry_read(&reader, STORE_MIRROR_CHOICES, &entry)) {
        err = store_local_put(view, entry.tag, key_of(&entry), entry.value);
    }
    return err == ASSAY_OK ? reader.err : err;
}

enum assay_err store_mirror_take_choices(struct store_ledger *ledger,
                                         struct assay_bytes entries,
                                         struct assay_bytes teams,
                                         struct store_restored_shift shift)
{
    struct store_cursor_base base = {.erasures = 0};
    struct store_batch *batch = NULL;
    enum assay_err err = store_batch_begin(ledger, 0, &batch);

    err = err == ASSAY_OK ? replace_choices(&batch->view, entries) : err;
    err = err == ASSAY_OK ? store_mirrored_set_teams(&batch->view, teams) : err;
    err = err == ASSAY_OK ? store_mirrored_base(&batch->view, &base) : err;
    base.shift = shift;
    err = err == ASSAY_OK ? store_mirrored_set_base(&batch->view, &base) : err;
    return store_batch_end(batch, err);
}

enum assay_err store_mirror_take_erasures(struct store_ledger *ledger,
                                          struct assay_bytes entries,
                                          uint64_t now_s)
{
    struct store_mirror_entry entry;
    struct assay_cbor_reader reader;
    struct store_erased erased;
    struct store_batch *batch = NULL;
    enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    assay_cbor_reader_init(&reader, entries);
    while (err == ASSAY_OK &&
           store_mirror_entry_read(&reader, STORE_MIRROR_ERASURES, &entry)) {
        if (entry.tag == STORE_LOCAL_IMPORTED) {
            err = store_local_put(&batch->view, entry.tag, key_of(&entry),
                                  entry.value);
            continue;
        }
        err = store_erased_parse(entry.value, &erased);
        err = err == ASSAY_OK ? store_erase_list_take(batch, &erased) : err;
    }
    return store_batch_end(batch, err == ASSAY_OK ? reader.err : err);
}

enum assay_err store_mirror_take_erasure_count(struct store_ledger *ledger,
                                               uint64_t count)
{
    struct store_cursor_base base = {.erasures = 0};
    struct store_batch *batch = NULL;
    enum assay_err err = store_batch_begin(ledger, 0, &batch);

    err = err == ASSAY_OK ? store_mirrored_base(&batch->view, &base) : err;
    base.erasures = count;
    err = err == ASSAY_OK ? store_mirrored_set_base(&batch->view, &base) : err;
    return store_batch_end(batch, err);
}

static enum assay_err read_row(struct assay_cbor_reader *reader,
                               struct store_row *row_out)
{
    row_out->lsn = assay_cbor_read_uint(reader);
    row_out->received_s = assay_cbor_read_uint(reader);
    const struct assay_bytes envelope =
        assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);
    const struct assay_bytes body =
        assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);

    if (reader->err != ASSAY_OK) {
        return reader->err;
    }
    /* Indexes have six bytes for an LSN, and a row five for the time. */
    if (row_out->lsn >> 48 != 0 || row_out->received_s >> 40 != 0) {
        return ASSAY_E_LIMIT;
    }
    return assay_record_open(envelope, body.len > 0 ? body : ASSAY_BYTES_NONE,
                             &row_out->record, NULL);
}

static enum assay_err put_row(struct store_batch *batch,
                              const struct store_row *row,
                              uint64_t *capture_lsn)
{
    const bool is_new = row->lsn > batch->meta.last_lsn;
    bool has_new_body = false;
    uint64_t lsn = 0;

    if (is_new) {
        batch->meta.last_lsn = row->lsn - 1;
        batch->now_s =
            row->received_s > batch->now_s ? row->received_s : batch->now_s;
    }
    const enum assay_err err =
        store_batch_put(batch, &row->record, &lsn, &has_new_body);

    if (err != ASSAY_OK && err != ASSAY_E_EXISTS) {
        return err;
    }
    if (has_new_body && row->record.payload.kind == ASSAY_KIND_CAPTURE &&
        lsn < *capture_lsn) {
        *capture_lsn = lsn;
    }
    return lsn == row->lsn ? ASSAY_OK : ASSAY_E_EXISTS;
}

enum assay_err store_mirror_take_rows(struct store_ledger *ledger,
                                      struct assay_bytes rows, uint64_t *lsn,
                                      uint64_t *capture_lsn)
{
    struct assay_cbor_reader reader;
    struct store_batch *batch = NULL;
    struct store_row row;
    enum assay_err err = store_batch_begin(ledger, 0, &batch);

    assay_cbor_reader_init(&reader, rows);
    while (err == ASSAY_OK && assay_cbor_peek(&reader) != ASSAY_CBOR_NOTHING) {
        err = read_row(&reader, &row);
        if (err == ASSAY_OK) {
            err = row.lsn > *lsn ? put_row(batch, &row, capture_lsn)
                                 : ASSAY_E_SEQ;
            *lsn = row.lsn;
        }
    }
    return store_batch_end(batch, err);
}
