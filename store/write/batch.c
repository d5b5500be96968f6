/* SPDX-License-Identifier: Apache-2.0 */
#include "batch.h"

#include <stdlib.h>

#include "../erased.h"
#include "../index.h"
#include "../local.h"
#include "../reads.h"
#include "../rows.h"
#include "batch_internal.h"
#include "protocol/check.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/timely.h"

enum purpose { WRITING, WIPING, WIPING_BESIDE_VIEW };

static void free_batch(struct store_batch *batch)
{
    assay_validity_free(batch->view.validity);
    store_batch_logs_free(batch->logs);
    free(batch->requests);
    free(batch->drops);
    ASSAY_CHECK(pthread_rwlock_unlock(&batch->view.ledger->map_lock) == 0);
    free(batch);
}

/* Whether anything is noted under a tag. */
static bool has_notes(struct store_batch *batch, enum store_local_tag tag)
{
    static const uint8_t none[1];
    struct assay_bytes key;
    struct assay_bytes value;

    return store_local_next(&batch->view, tag, (struct assay_bytes){none, 0},
                            &key, &value) == ASSAY_OK;
}

/* LMDB uses the memory of pages that it has written again, without clearing it.
 * So a process that once wrote a body would put pieces of it back into a file
 * that was wiped, unless it opens the database again. */
static enum assay_err begin_clean(struct store_view *view, enum purpose purpose,
                                  MDB_txn **txn_out)
{
    struct store_ledger *ledger = view->ledger;
    struct store_erased_counts counts;
    enum assay_err err =
        purpose == WIPING_BESIDE_VIEW
            ? store_err_from_mdb(mdb_txn_begin(ledger->env, NULL, 0, txn_out))
            : store_ledger_begin(ledger, 0, txn_out);

    while (err == ASSAY_OK) {
        view->txn = *txn_out;
        err = store_erased_counts_get(view, &counts);
        if (err != ASSAY_OK) {
            break;
        }
        if (ledger->clean_of >= counts.changed) {
            ledger->clean_of = counts.changed;
            break;
        }
        if (purpose == WRITING && ledger->clean_of >= counts.wiped) {
            break;
        }
        mdb_txn_abort(*txn_out);
        *txn_out = NULL;
        err = purpose == WIPING_BESIDE_VIEW ? ASSAY_E_BUSY
                                            : store_ledger_reopen(ledger);
        if (err == ASSAY_OK) {
            err = store_ledger_begin(ledger, 0, txn_out);
        }
    }
    return err;
}

static enum assay_err begin(struct store_ledger *ledger, uint64_t now_s,
                            struct store_batch *batch, enum purpose purpose)
{
    MDB_txn *txn = NULL;
    enum assay_err err = store_batch_logs_new(&batch->logs);

    if (err == ASSAY_OK) {
        err = begin_clean(&batch->view, purpose, &txn);
    }
    if (err == ASSAY_OK) {
        err = store_meta_get(ledger, txn, &batch->meta);
    }
    if (err != ASSAY_OK) {
        mdb_txn_abort(txn);
        return err;
    }
    store_view_over(&batch->view, ledger, txn, batch->meta.last_lsn);
    batch->view.logs.context = &batch->view;
    batch->view.is_batch = true;
    batch->now_s = now_s > batch->meta.last_received_s
                       ? now_s
                       : batch->meta.last_received_s;
    batch->has_wanted = has_notes(batch, STORE_LOCAL_WANTED);
    batch->has_drops = has_notes(batch, STORE_LOCAL_DROP);
    return ASSAY_OK;
}

static enum assay_err new_batch(struct store_ledger *ledger, uint64_t now_s,
                                enum purpose purpose,
                                struct store_batch **batch_out)
{
    struct store_batch *batch;
    enum assay_err err;

    if (ledger->mode != STORE_WRITE) {
        return ASSAY_E_READONLY;
    }
    batch = calloc(1, sizeof(*batch));
    if (batch == NULL) {
        return ASSAY_E_NOMEM;
    }
    batch->view.ledger = ledger;
    batch->view.is_batch = true;
    ASSAY_CHECK(pthread_rwlock_rdlock(&ledger->map_lock) == 0);
    err = begin(ledger, now_s, batch, purpose);
    if (err != ASSAY_OK) {
        free_batch(batch);
        return err;
    }
    *batch_out = batch;
    return ASSAY_OK;
}

enum assay_err store_batch_begin(struct store_ledger *ledger, uint64_t now_s,
                                 struct store_batch **batch_out)
{
    return new_batch(ledger, now_s, WRITING, batch_out);
}

enum assay_err store_batch_begin_wiping(struct store_ledger *ledger,
                                        uint64_t now_s,
                                        struct store_batch **batch_out)
{
    return new_batch(ledger, now_s, WIPING, batch_out);
}

enum assay_err store_batch_try_wiping(struct store_view *view, uint64_t now_s,
                                      struct store_batch **batch_out)
{
    return new_batch(view->ledger, now_s, WIPING_BESIDE_VIEW, batch_out);
}

void store_batch_widen(struct store_batch *batch)
{
    batch->is_wide = true;
}

struct store_view *store_batch_view(struct store_batch *batch)
{
    /* What the rules remember is of the batch as it was; heads are written so
     * that the view's own look-ups see them. A failure shows at commit. */
    assay_validity_free(batch->view.validity);
    batch->view.validity = NULL;
    if (store_batch_logs_write(batch) != ASSAY_OK) {
        batch->put_count = STORE_WIDE_BATCH_RECORDS_MAX;
    }
    return &batch->view;
}

enum assay_err store_batch_team(struct store_batch *batch,
                                const struct assay_id *grant,
                                struct assay_id *team_out)
{
    struct store_log *log = NULL;
    enum assay_err err = store_batch_log(batch, grant, &log);

    if (err == ASSAY_OK) {
        *team_out = log->team;
    }
    return err;
}

static enum assay_err put_index(void *context, const struct store_entry *entry)
{
    struct store_batch *batch = context;

    if (entry->table == STORE_MISSING) {
        batch->meta.stats.missing++;
    }
    return store_index_put(&batch->view, entry);
}

static enum assay_err append_row(struct store_batch *batch,
                                 const struct store_row *row)
{
    const struct assay_record *record = &row->record;
    struct store_raw_row raw = {
        .log_lsn = row->log_lsn,
        .received_s = row->received_s,
        .envelope = record->envelope,
        .body = record->body,
    };

    memcpy(raw.id, record->id.hash, sizeof(raw.id));
    batch->meta.stats.record_bytes += record->envelope.len + record->body.len;
    return store_row_append(&batch->view, row->lsn, &raw);
}

/* Keeps a body that its row lacks. */
static enum assay_err put_body(struct store_batch *batch, uint64_t lsn,
                               struct assay_bytes body)
{
    struct store_raw_row raw;
    enum assay_err err = store_row_get(&batch->view, lsn, &raw);

    if (err != ASSAY_OK) {
        return err;
    }
    raw.body = body;
    batch->meta.stats.record_bytes += body.len;
    return store_row_replace(&batch->view, lsn, &raw);
}

/* References that waited for this record become ordinary ones. */
static enum assay_err adopt_missing(struct store_batch *batch,
                                    const struct store_row *row)
{
    struct store_entry waiting;
    struct store_entry entry;
    enum assay_err err = ASSAY_OK;

    if (batch->meta.stats.missing == 0) {
        return ASSAY_OK;
    }
    while (err == ASSAY_OK) {
        store_entry_missing(&row->record.id, 0, 0, &waiting);
        err = store_index_seek(&batch->view, &waiting);
        if (err == ASSAY_E_NOT_FOUND) {
            return ASSAY_OK;
        }
        if (err == ASSAY_OK) {
            store_entry_adopt(&waiting, row->lsn, &entry);
            err = store_index_put(&batch->view, &entry);
        }
        if (err == ASSAY_OK) {
            err = store_index_del(&batch->view, &waiting);
            batch->meta.stats.missing--;
        }
    }
    return err;
}

enum assay_err store_batch_forsake(struct store_batch *batch,
                                   const struct store_row *row)
{
    struct store_entry entry;
    struct store_entry missing;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        store_entry_ref(row->lsn, 0, 0, &entry);
        err = store_index_seek(&batch->view, &entry);
        if (err != ASSAY_OK) {
            break;
        }
        store_entry_forsake(&entry, &row->record.id, &missing);
        batch->meta.stats.missing++;
        err = store_index_put(&batch->view, &missing);
        if (err == ASSAY_OK) {
            err = store_index_del(&batch->view, &entry);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static void count_row(struct store_batch *batch, const struct store_row *row)
{
    struct store_stats *stats = &batch->meta.stats;
    uint64_t kind = row->record.payload.kind;

    stats->records++;
    stats->by_kind[kind < 32 ? kind : 0]++;
    stats->teams += kind == ASSAY_KIND_FOUND ? 1U : 0U;
    batch->meta.last_lsn = row->lsn;
    batch->meta.last_received_s = row->received_s;
    batch->view.last_lsn = row->lsn;
    assay_timely_forget(batch->view.validity);
    batch->put_count++;
}

static enum assay_err append(struct store_batch *batch,
                             const struct store_row *row,
                             const struct store_log *log)
{
    uint64_t team_lsn = 0;
    enum assay_err err = append_row(batch, row);

    if (err == ASSAY_OK) {
        count_row(batch, row);
        err = store_batch_logs_put(batch, row, log);
    }
    if (err == ASSAY_OK && store_index_needs_team(&row->record)) {
        err = store_lsn_of(&batch->view, &log->team, &team_lsn);
    }
    if (err == ASSAY_OK) {
        err = store_index_each(&batch->view, row, team_lsn, put_index, batch);
    }
    if (err == ASSAY_OK) {
        err = adopt_missing(batch, row);
    }
    return err == ASSAY_OK ? store_erase_note(batch, row) : err;
}

enum assay_err store_batch_fill(struct store_batch *batch, uint64_t lsn,
                                struct assay_bytes body, bool *has_new_out)
{
    struct store_row row;
    struct store_entry bodiless;
    enum assay_err err = store_view_by_lsn(&batch->view, lsn, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    if (body.len == 0 || row.record.body.data != NULL) {
        return ASSAY_OK;
    }
    if (row.is_erased) {
        return store_erase_doubt(batch, &row);
    }
    row.record.body = body;
    store_entry_of_bodiless(lsn, &bodiless);
    err = store_index_del(&batch->view, &bodiless);
    if (err == ASSAY_OK) {
        err = put_body(batch, lsn, body);
    }
    if (err == ASSAY_OK) {
        err = store_index_each_of_body(&row, put_index, batch);
    }
    if (err == ASSAY_OK) {
        *has_new_out = true;
        err = store_erase_note(batch, &row);
    }
    return err;
}

enum assay_err store_batch_put(struct store_batch *batch,
                               const struct assay_record *record,
                               uint64_t *lsn_out, bool *has_new_body_out)
{
    struct store_log log;
    struct store_row row = {.lsn = batch->meta.last_lsn + 1,
                            .received_s = batch->now_s};
    uint64_t held_lsn = 0;
    bool has_new_body = false;
    enum assay_err err;

    if (batch->put_count >= (batch->is_wide ? STORE_WIDE_BATCH_RECORDS_MAX
                                            : STORE_BATCH_RECORDS_MAX)) {
        return ASSAY_E_LIMIT;
    }
    err = store_lsn_of(&batch->view, &record->id, &held_lsn);
    if (err == ASSAY_OK) {
        err = store_batch_fill(batch, held_lsn, record->body, &has_new_body);
        if (err != ASSAY_OK) {
            return err;
        }
        *lsn_out = held_lsn;
        *has_new_body_out = has_new_body;
        return ASSAY_E_EXISTS;
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = store_place_check(batch, record, row.lsn, &log);
    if (err != ASSAY_OK) {
        return err;
    }
    row.record = *record;
    row.log_lsn = log.log_lsn;
    err = append(batch, &row, &log);
    if (err == ASSAY_OK) {
        *lsn_out = row.lsn;
        *has_new_body_out = false;
    }
    /* An index that cannot be written is never the record's fault. */
    return err == ASSAY_E_NOT_FOUND || err == ASSAY_E_EXISTS ? ASSAY_E_CORRUPT
                                                             : err;
}

enum assay_err store_batch_lacks(struct store_batch *batch,
                                 const struct assay_record *record,
                                 struct assay_id *lacks_out)
{
    const struct assay_payload *payload = &record->payload;
    const struct assay_id *id = &payload->auth;
    uint64_t lsn = 0;
    size_t next = 0;
    enum assay_err err = ASSAY_OK;

    if (payload->kind != ASSAY_KIND_FOUND) {
        err = store_lsn_of(&batch->view, id, &lsn);
    }
    while (err == ASSAY_OK && next < payload->prev_count) {
        id = &payload->prev[next++];
        err = store_lsn_of(&batch->view, id, &lsn);
    }
    if (err == ASSAY_OK) {
        return ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        *lacks_out = *id;
        return ASSAY_OK;
    }
    return err;
}

enum assay_err store_batch_commit(struct store_batch *batch)
{
    struct store_ledger *ledger = batch->view.ledger;
    enum assay_err err = store_recheck_finish(&batch->recheck);

    ASSAY_CHECK(!batch->is_trial);
    if (err == ASSAY_OK) {
        err = store_erase_follow(batch);
    }
    if (err == ASSAY_OK) {
        err = store_erase_bytes_decide(batch);
    }
    if (err == ASSAY_OK) {
        err = store_batch_logs_write(batch);
    }
    if (err == ASSAY_OK) {
        err = store_reads_err(&batch->view);
    }
    if (err == ASSAY_OK) {
        err = store_meta_put(ledger, batch->view.txn, &batch->meta);
    }
    if (err == ASSAY_OK) {
        err = store_commit(ledger, batch->view.txn);
        batch->view.txn = NULL; /* Commit consumes it, even when it fails. */
    }
    mdb_txn_abort(batch->view.txn);
    if (err == ASSAY_OK) {
        store_reads_note_commit();
        store_erase_bytes_drop(ledger, batch->drops, batch->drop_count);
    }
    free_batch(batch);
    return err;
}

void store_batch_abort(struct store_batch *batch)
{
    if (batch != NULL) {
        (void)store_recheck_finish(&batch->recheck);
        mdb_txn_abort(batch->view.txn);
        free_batch(batch);
    }
}
