/* SPDX-License-Identifier: Apache-2.0 */
#include "view.h"

#include <stdlib.h>

#include "entry.h"
#include "inputs.h"
#include "internal.h"
#include "protocol/check.h"
#include "protocol/rules/timely.h"
#include "reads.h"
#include "row_cache.h"
#include "rows.h"
#include "view_memo.h"

/* What a row tells: its record's LSN, and where nothing moves, whose log it is
 * in, which it says twice, by the grant's id and LSN. */
static void note_row(struct store_view *view, const struct store_row *row)
{
    store_lsn_note(view, &row->record.id, row->lsn);
    if (view->is_batch || view->is_doubted) {
        return;
    }
    if (!assay_kind_is_root(row->record.payload.kind)) {
        store_lsn_note(view, &row->record.payload.auth, row->log_lsn);
    }
}

static void note_input(const struct store_row *row)
{
    if (store_kind_is_about_authors(row->record.payload.kind)) {
        return;
    }
    store_inputs_note(store_input_of_id(&row->record.id));
    if (row->record.body.data == NULL && !row->is_erased) {
        store_inputs_note(STORE_INPUT_BODILESS);
    }
}

/*
 * Parses a row; id is that of its record where it is known, else NULL. A known
 * one is believed as far as the row's head bears it out, unless all is doubted.
 */
static enum assay_err parse_row(const struct store_view *view,
                                const struct store_raw_row *raw,
                                const struct assay_id *id,
                                struct assay_record *record_out)
{
    enum assay_err err =
        id == NULL || view->is_doubted
            ? assay_record_parse(raw->envelope, raw->body, record_out, NULL)
            : assay_record_parse_known(raw->envelope, raw->body, id,
                                       record_out);

    /* It was parsed before it was stored: only the disk can have changed it. */
    return err == ASSAY_OK &&
                   memcmp(raw->id, record_out->id.hash, sizeof(raw->id)) == 0 &&
                   (id == NULL || assay_id_equal(&record_out->id, id))
               ? ASSAY_OK
               : ASSAY_E_CORRUPT;
}

static enum assay_err load_row(struct store_view *view, uint64_t lsn,
                               const struct assay_id *id,
                               struct store_row *row_out)
{
    struct store_raw_row raw;
    enum assay_err err = store_row_get(view, lsn, &raw);

    if (err != ASSAY_OK) {
        return err;
    }
    err = parse_row(view, &raw, id, &row_out->record);
    if (err != ASSAY_OK) {
        store_damaged_note_unreadable(view, lsn);
        return err;
    }
    row_out->lsn = lsn;
    row_out->received_s = raw.received_s;
    row_out->log_lsn = raw.log_lsn;
    row_out->is_erased = (raw.flags & STORE_ROW_ERASED) != 0;
    return ASSAY_OK;
}

static bool checks_body(const struct store_view *view, uint64_t kind)
{
    const struct store_reads *reads = store_reads_current();

    return view->checks_bodies ||
           (reads != NULL && reads->checks_bodies && !view->is_batch &&
            !(reads->spares_verdicts && kind == ASSAY_KIND_VERDICT));
}

static enum assay_err read_row(struct store_view *view, uint64_t lsn,
                               const struct assay_id *id,
                               struct store_row *row_out)
{
    struct store_row_cache *cache =
        view->is_doubted ? NULL : store_view_root(view)->rows;

    if (lsn > view->last_lsn) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_reads_count(view);

    if (err == ASSAY_OK && !store_row_cache_get(cache, lsn, id, row_out)) {
        err = store_reads_note(view, load_row(view, lsn, id, row_out));
        if (err == ASSAY_OK) {
            store_row_cache_put(cache, row_out, id == NULL);
        }
    }
    if (err != ASSAY_OK) {
        return err;
    }
    note_row(view, row_out);
    note_input(row_out);
    if (row_out->record.body.data != NULL &&
        !store_filter_picks(view->mask, row_out)) {
        row_out->record.body = ASSAY_BYTES_NONE;
    }
    if (checks_body(view, row_out->record.payload.kind)) {
        (void)store_damaged_drop_body(view, row_out);
    }
    return ASSAY_OK;
}

enum assay_err store_view_by_lsn(struct store_view *view, uint64_t lsn,
                                 struct store_row *row_out)
{
    return read_row(view, lsn, NULL, row_out);
}

/* The first row from *lsn on, and when it was received: records of a team may
 * have been dropped, or lost by a disk. */
static enum assay_err find_row_from(struct store_view *view, uint64_t *lsn,
                                    uint64_t *received_s_out)
{
    struct store_raw_row row;
    MDB_val key = store_val(lsn, sizeof(*lsn));
    MDB_val val = {0, NULL};
    enum assay_err err =
        store_table_seek(view, STORE_RECORDS, MDB_SET_RANGE, &key, &val);

    if (err == ASSAY_OK) {
        err = store_row_read((struct assay_bytes){val.mv_data, val.mv_size},
                             &row);
    }
    if (err == ASSAY_OK) {
        memcpy(lsn, key.mv_data, sizeof(*lsn));
        *received_s_out = row.received_s;
    }
    return store_reads_note(view, err);
}

enum assay_err store_view_next(struct store_view *view, uint64_t after_lsn,
                               struct store_row *row_out)
{
    uint64_t lsn = after_lsn + 1;
    uint64_t received_s = 0;
    enum assay_err err;

    if (after_lsn >= view->last_lsn) {
        store_inputs_note(STORE_INPUT_ANY);
        return ASSAY_E_NOT_FOUND;
    }
    err = store_view_by_lsn(view, lsn, row_out);
    if (err == ASSAY_E_NOT_FOUND) {
        err = find_row_from(view, &lsn, &received_s);
        if (err == ASSAY_OK) {
            err = store_view_by_lsn(view, lsn, row_out);
        }
    }
    if (err == ASSAY_E_NOT_FOUND) {
        store_inputs_note(STORE_INPUT_ANY);
    }
    return err;
}

enum assay_err store_view_by_id(struct store_view *view,
                                const struct assay_id *id,
                                struct store_row *row_out)
{
    uint64_t lsn = store_lsn_known(view, id);
    struct store_entry entry;
    enum assay_err err;

    if (lsn > 0) {
        return read_row(view, lsn, id, row_out);
    }
    store_entry_id(id, 0, &entry);
    for (;;) {
        err = store_index_seek(view, &entry);
        if (err == ASSAY_OK && !store_entry_has_id(&entry, id)) {
            err = ASSAY_E_NOT_FOUND;
        }
        if (err != ASSAY_OK) {
            store_inputs_note(store_input_of_id(id));
            return err;
        }
        /* Another record's id may begin with the same bytes. */
        err = store_view_by_lsn(view, store_entry_lsn(&entry), row_out);
        if (err == ASSAY_OK && assay_id_equal(&row_out->record.id, id)) {
            return ASSAY_OK;
        }
        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        store_entry_step(&entry);
    }
}

/* The last LSN received by as_of_s; receive times never decrease. */
static enum assay_err find_last_lsn(struct store_view *view)
{
    uint64_t low = 0; /* Known to be in time; 0 stands for none. */
    uint64_t high = store_view_last_lsn(view);

    while (low < high) {
        uint64_t middle = low + (high - low + 1) / 2;
        uint64_t found = middle;
        uint64_t received_s = 0;
        enum assay_err err = find_row_from(view, &found, &received_s);

        if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        if (err == ASSAY_OK && found <= high && received_s <= view->as_of_s) {
            low = found;
        } else {
            high = middle - 1;
        }
    }
    view->last_lsn = low;
    return ASSAY_OK;
}

static void clear_memos(struct store_view *view, enum store_memo_sort first)
{
    for (enum store_memo_sort sort = first; sort < STORE_MEMO_SORT_COUNT;
         sort++) {
        store_view_memo_clear(view, sort);
    }
}

static void free_view(struct store_view *view)
{
    if (view == NULL) {
        return;
    }
    free(view->rows);
    assay_validity_free(view->validity);
    store_view_cache_clear(view);
    clear_memos(view, STORE_MEMO_LINKS);
    free(view);
}

void store_view_forget(struct store_ledger *ledger)
{
    for (size_t i = 0; i < STORE_RESTED_MAX; i++) {
        free_view(atomic_exchange(&ledger->rested[i], NULL));
    }
}

/*
 * Keeps what a view of the present has learnt, of who speaks above all, for
 * the next one, unless that is too much. The caller holds the map's lock.
 */
static void rest(struct store_view *view)
{
    bool is_kept = view->as_of_s == STORE_NOW && !view->is_doubted &&
                   view->err == ASSAY_OK && view->damaged.count == 0 &&
                   view->learnt <= STORE_LEARNT_MAX;

    for (size_t i = 0; is_kept && view != NULL && i < STORE_RESTED_MAX; i++) {
        view = atomic_exchange(&view->ledger->rested[i], view);
    }
    free_view(view);
}

/* Takes up a view that rests; NULL where there is none, or where something
 * was written since. */
static struct store_view *wake(struct store_ledger *ledger, MDB_txn *txn)
{
    for (size_t i = 0; i < STORE_RESTED_MAX; i++) {
        struct store_view *view = atomic_exchange(&ledger->rested[i], NULL);

        if (view != NULL && view->commits == mdb_txn_id(txn)) {
            view->txn = txn;
            return view;
        }
        free_view(view);
    }
    return NULL;
}

/* A view of all that a transaction shows. */
static enum assay_err view_of(struct store_ledger *ledger, MDB_txn *txn,
                              struct store_view **view_out)
{
    struct store_view *view = NULL;
    struct store_meta meta;
    enum assay_err err = store_meta_get(ledger, txn, &meta);

    if (err == ASSAY_OK) {
        view = malloc(sizeof(*view));
        err = view == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
    }
    if (err == ASSAY_OK) {
        store_view_over(view, ledger, txn, meta.last_lsn);
        *view_out = view;
    }
    return err;
}

enum assay_err store_view_begin(struct store_ledger *ledger, uint64_t as_of_s,
                                struct store_view **view_out)
{
    struct store_view *view = NULL;
    MDB_txn *txn = NULL;
    enum assay_err err;

    ASSAY_CHECK(pthread_rwlock_rdlock(&ledger->map_lock) == 0);
    err = store_ledger_begin(ledger, MDB_RDONLY, &txn);
    if (err == ASSAY_OK && as_of_s == STORE_NOW) {
        view = wake(ledger, txn);
    }
    if (err == ASSAY_OK && view == NULL) {
        err = view_of(ledger, txn, &view);
    }
    if (err == ASSAY_OK && as_of_s != STORE_NOW) {
        view->as_of_s = as_of_s;
        err = find_last_lsn(view);
    }
    if (err != ASSAY_OK) {
        free_view(view);
        mdb_txn_abort(txn);
        ASSAY_CHECK(pthread_rwlock_unlock(&ledger->map_lock) == 0);
        return store_reads_note(NULL, err);
    }
    *view_out = view;
    return ASSAY_OK;
}

enum assay_err store_view_mask(struct store_view *base, uint64_t as_of_s,
                               struct store_filter mask,
                               struct store_view **view_out)
{
    struct store_view *view = malloc(sizeof(*view));

    ASSAY_CHECK(mask.picks != NULL && !base->is_batch);
    if (view == NULL) {
        return ASSAY_E_NOMEM;
    }
    store_view_over(view, base->ledger, base->txn, base->last_lsn);
    view->mask = mask;
    view->base = base;
    if (base->base == NULL && base->rows == NULL) {
        base->rows = store_row_cache_new();
    }
    view->as_of_s = as_of_s;
    enum assay_err err = as_of_s == STORE_NOW ? ASSAY_OK : find_last_lsn(view);
    if (err != ASSAY_OK) {
        free_view(view);
        return err;
    }
    *view_out = view;
    return ASSAY_OK;
}

static void close_cursors(struct store_view *view)
{
    for (size_t i = 0; i < STORE_TABLE_COUNT; i++) {
        mdb_cursor_close(view->cursors[i]);
        view->cursors[i] = NULL;
    }
}

void store_view_end(struct store_view *view)
{
    struct store_ledger *ledger;

    if (view == NULL) {
        return;
    }
    ledger = view->ledger;
    ASSAY_CHECK(!view->is_batch);
    close_cursors(view);
    if (view->mask.picks != NULL) {
        struct store_view *base = view->stands_for_base ? view->base : NULL;

        store_view_leave_names(view);
        free_view(view);
        if (base == NULL) {
            return;
        }
        view = base;
        close_cursors(view);
    }
    mdb_txn_abort(view->txn);
    view->txn = NULL;
    store_row_cache_empty(view->rows);
    /* The next page has to note for itself which records it depends on. */
    assay_timely_forget(view->validity);
    clear_memos(view, STORE_MEMO_WORDINGS);
    rest(view);
    ASSAY_CHECK(pthread_rwlock_unlock(&ledger->map_lock) == 0);
}

enum assay_err store_view_err(struct store_view *view)
{
    return store_view_root(view)->err;
}

uint64_t store_view_as_of(const struct store_view *view)
{
    return view->as_of_s;
}

uint64_t store_view_commits(const struct store_view *view)
{
    return mdb_txn_id(view->txn);
}

uint64_t store_view_last_lsn(const struct store_view *view)
{
    store_inputs_note(STORE_INPUT_ANY);
    return view->last_lsn;
}
