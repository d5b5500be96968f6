/* SPDX-License-Identifier: Apache-2.0 */
#include "source.h"

#include "../desk/gate.h"
#include "../erased.h"
#include "../erasure/notes.h"
#include "../teams/heard.h"
#include "../teams/mirrored.h"
#include "../teams/own_teams_cache.h"
#include "../write/batch_internal.h"
#include "lists.h"
#include "protocol/key.h"

/* The numbers and heads of one item. */
#define HEADS_SIZE 32

static bool has_room(const struct assay_cbor_writer *piece, size_t len)
{
    return piece->len + len + HEADS_SIZE <= piece->cap;
}

/* A counter stands for the long lists. Erasures count too, since they change
 * which saved pages are hidden. */
static enum assay_err hash_choices(struct store_view *view, uint64_t erasures,
                                   uint8_t hash_out[ASSAY_HASH_SIZE])
{
    enum store_local_tag tag = 0;
    enum assay_err err = ASSAY_OK;

    memset(hash_out, 0, ASSAY_HASH_SIZE);
    store_put_u64(hash_out, store_heard_changes(view));
    store_put_u64(hash_out + sizeof(uint64_t), erasures);
    while (err == ASSAY_OK && store_contents_next_tag(STORE_BY_MIRROR, &tag)) {
        if (!store_contents_of_tag(tag)->has_counter) {
            err = store_local_hash(view, tag, hash_out);
        }
    }
    return err;
}

static enum assay_err find_anchor(struct store_view *view,
                                  struct assay_cbor_reader *want,
                                  bool *fits_out)
{
    const uint64_t lsn = assay_cbor_read_uint(want);
    const uint64_t received_s = assay_cbor_read_uint(want);
    struct assay_id id = {{0}};
    struct store_row row;

    assay_cbor_read_fixed(want, id.hash, ASSAY_ID_SIZE);
    const enum assay_err err =
        lsn == 0 ? ASSAY_E_NOT_FOUND : store_view_by_lsn(view, lsn, &row);

    *fits_out = lsn == 0 || (err == ASSAY_OK && row.received_s == received_s &&
                             assay_id_equal(&row.record.id, &id));
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static void write_shift(struct store_view *view,
                        struct assay_cbor_writer *piece)
{
    const struct store_restored_shift shift = store_restored_shift(view);

    if (shift.by != 0) {
        assay_cbor_write_uint(piece, shift.after_lsn);
        assay_cbor_write_uint(piece, shift.by);
    }
}

static enum assay_err write_state(struct store_view *view,
                                  struct assay_cbor_reader *want,
                                  struct assay_cbor_writer *piece)
{
    struct store_erased_counts erased = {0, 0};
    struct store_teams own = {NULL, 0};
    struct store_meta meta;
    uint8_t choices[ASSAY_HASH_SIZE];
    bool fits = false;
    enum assay_err err = store_meta_get(view->ledger, view->txn, &meta);

    err = err == ASSAY_OK ? find_anchor(view, want, &fits) : err;
    err = err == ASSAY_OK ? store_erased_counts_get(view, &erased) : err;
    err = err == ASSAY_OK ? hash_choices(view, erased.changed, choices) : err;
    err = err == ASSAY_OK ? store_own_teams_cached(view->ledger, view, &own)
                          : err;
    if (err == ASSAY_OK) {
        assay_cbor_write_bool(piece, fits);
        assay_cbor_write_uint(piece, meta.last_lsn);
        assay_cbor_write_uint(piece, meta.stats.records);
        assay_cbor_write_uint(piece, meta.stats.record_bytes);
        assay_cbor_write_bytes(piece,
                               (struct assay_bytes){choices, sizeof(choices)});
        assay_cbor_write_uint(piece, erased.changed);
        assay_cbor_write_bytes(piece,
                               (struct assay_bytes){(const uint8_t *)own.ids,
                                                    own.count * ASSAY_ID_SIZE});
        write_shift(view, piece);
    }
    store_teams_clear(&own);
    return err;
}

/* It comes before its entry, since the last one of a piece is the next place.
 */
static enum assay_err write_hidden_page(struct store_view *view,
                                        const struct store_mirror_entry *entry,
                                        struct assay_cbor_writer *piece)
{
    struct store_mirror_entry page = {.tag = STORE_LOCAL_MIRROR,
                                      .key_len = STORE_MIRRORED_KEY_SIZE};
    struct assay_id id;
    struct store_row row;
    uint8_t sha256[ASSAY_HASH_SIZE];

    if (entry->tag != STORE_LOCAL_HIDDEN || entry->key_len != ASSAY_ID_SIZE) {
        return ASSAY_OK;
    }
    memcpy(id.hash, entry->key, ASSAY_ID_SIZE);
    const enum assay_err err = store_view_by_id(view, &id, &row);

    if (err == ASSAY_OK && store_erase_bytes_of(&row.record, sha256)) {
        store_mirrored_page_key(sha256, page.key);
        store_mirror_entry_write_place(piece, &page);
        assay_cbor_write_bytes(piece, ASSAY_BYTES_NONE);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Of the import marks, a mirror needs only those of erased records. */
static enum assay_err next_entry(struct store_view *view,
                                 enum store_mirror_list list,
                                 struct store_mirror_entry *entry)
{
    enum assay_err err;

    do {
        err = store_mirror_entry_next(view, list, entry);
    } while (err == ASSAY_OK && entry->tag == STORE_LOCAL_IMPORTED &&
             !store_erasures_has_mark(view, entry->value));
    return err;
}

static enum assay_err write_entries(struct store_view *view,
                                    enum store_mirror_list list,
                                    struct assay_cbor_reader *want,
                                    struct assay_cbor_writer *piece)
{
    struct store_mirror_entry entry = {.key_len = 0};
    enum assay_err err = ASSAY_OK;

    if (want->input.len > 0) {
        store_mirror_entry_read_place(want, &entry);
    }
    while (err == ASSAY_OK &&
           (err = next_entry(view, list, &entry)) == ASSAY_OK &&
           has_room(piece, 2 * STORE_KEY_MAX + entry.value.len) &&
           (err = write_hidden_page(view, &entry, piece)) == ASSAY_OK) {
        store_mirror_entry_write_place(piece, &entry);
        assay_cbor_write_bytes(piece, entry.value);
    }
    /* An empty piece would end the list. */
    return err == ASSAY_OK && piece->len == 0 ? ASSAY_E_LIMIT : err;
}

/* ASSAY_E_NOT_FOUND if the piece is full. */
static enum assay_err write_row(struct store_view *view, struct store_row *row,
                                struct assay_cbor_writer *piece)
{
    const enum assay_err err = store_gate_row(view, STORE_AT_HOME, row);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err;
    }
    if (!has_room(piece, row->record.envelope.len + row->record.body.len)) {
        return ASSAY_E_NOT_FOUND;
    }
    assay_cbor_write_uint(piece, row->lsn);
    assay_cbor_write_uint(piece, row->received_s);
    assay_cbor_write_bytes(piece, row->record.envelope);
    assay_cbor_write_bytes(piece, row->record.body);
    return ASSAY_OK;
}

static enum assay_err write_rows(struct store_view *view,
                                 struct assay_cbor_reader *want,
                                 struct assay_cbor_writer *piece)
{
    struct store_row row = {.lsn = assay_cbor_read_uint(want)};
    const uint64_t last_lsn = assay_cbor_read_uint(want);
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_view_next(view, row.lsn, &row)) == ASSAY_OK &&
           row.lsn <= last_lsn) {
        err = write_row(view, &row, piece);
    }
    return err;
}

static enum assay_err write_bodies(struct store_view *view,
                                   struct assay_cbor_reader *want,
                                   struct assay_cbor_writer *piece)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && assay_cbor_peek(want) != ASSAY_CBOR_NOTHING) {
        err = store_view_by_lsn(view, assay_cbor_read_uint(want), &row);
        if (err == ASSAY_OK) {
            err = write_row(view, &row, piece);
        } else if (err == ASSAY_E_NOT_FOUND) {
            err = ASSAY_OK; /* It was dropped, which the counts will show. */
        }
    }
    return err;
}

enum assay_err store_mirror_answer(struct store_ledger *ledger, uint64_t list,
                                   struct assay_bytes want,
                                   struct assay_cbor_writer *piece)
{
    struct assay_cbor_reader reader;
    struct store_view *view = NULL;

    if (list < STORE_MIRROR_STATE || list >= STORE_MIRROR_END) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    assay_cbor_reader_init(&reader, want);
    if (err == ASSAY_OK && list == STORE_MIRROR_STATE) {
        err = write_state(view, &reader, piece);
    } else if (err == ASSAY_OK && list == STORE_MIRROR_ROWS) {
        err = write_rows(view, &reader, piece);
    } else if (err == ASSAY_OK && list == STORE_MIRROR_BODIES) {
        err = write_bodies(view, &reader, piece);
    } else if (err == ASSAY_OK) {
        err = write_entries(view, (enum store_mirror_list)list, &reader, piece);
    }
    store_view_end(view);
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    return piece->has_overflowed ? ASSAY_E_LIMIT : reader.err;
}
