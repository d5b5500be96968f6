/* SPDX-License-Identifier: Apache-2.0 */
#include "integrity.h"

#include <stdlib.h>
#include <string.h>

#include "../captures/captures.h"
#include "../erased.h"
#include "../frontier.h"
#include "../local.h"
#include "../rows.h"
#include "../write/batch_internal.h"
#include "database.h"
#include "indexes.h"
#include "records.h"
#include "system/message.h"

#define SENTENCE_MAX 256
#define PROGRESS_EVERY 1000

/* Some 30 ms of work. */
#define SLICE_ROWS 250

enum variant { WHOLE, DATABASE_ONLY, IN_SLICES };

void store_integrity_say(struct store_inspection *checking, uint64_t lsn,
                         const char *format, ...)
{
    char sentence[SENTENCE_MAX];
    va_list values;

    va_start(values, format);
    system_message_format(sentence, sizeof(sentence), format, values);
    va_end(values);
    checking->report.problems++;
    if (checking->hooks->problem != NULL) {
        checking->hooks->problem(checking->hooks->context, lsn, sentence);
    }
}

static enum assay_err begin_view(struct store_inspection *checking,
                                 struct store_ledger *ledger)
{
    store_view_forget(ledger); /* Nothing is believed from before. */
    const enum assay_err err =
        store_view_begin(ledger, STORE_NOW, &checking->view);

    if (err == ASSAY_OK) {
        checking->view->is_doubted = true;
    }
    return err;
}

static enum assay_err tell_progress(const struct store_inspection *checking,
                                    uint64_t done)
{
    const struct store_integrity_hooks *hooks = checking->hooks;

    return hooks->progress == NULL ||
                   hooks->progress(hooks->context, done, checking->last)
               ? ASSAY_OK
               : ASSAY_E_STOPPED;
}

enum assay_err store_integrity_pause(struct store_inspection *checking,
                                     uint64_t done)
{
    if (!checking->is_sliced) {
        return tell_progress(checking, done);
    }
    struct store_ledger *ledger = checking->view->ledger;
    const uint64_t commits = store_view_commits(checking->view);

    store_view_end(checking->view);
    checking->view = NULL;
    enum assay_err err = tell_progress(checking, done);

    if (err == ASSAY_OK) {
        err = begin_view(checking, ledger);
    }
    if (err == ASSAY_OK && store_view_commits(checking->view) != commits) {
        checking->has_changed = true;
    }
    return err;
}

enum assay_err store_integrity_has_note(struct store_view *view, uint64_t lsn,
                                        bool *has_note_out)
{
    struct store_erasure erasure;
    enum assay_err err = store_view_erasure(view, lsn, &erasure);

    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND && err != ASSAY_E_CORRUPT) {
        return err;
    }
    *has_note_out = err != ASSAY_E_NOT_FOUND;
    return ASSAY_OK;
}

const char *store_integrity_table_name(enum store_table table)
{
    static const char *const names[STORE_TABLE_COUNT] = {
        "records", "ids",   "logs",  "frontier", "refs",
        "missing", "lists", "local", "meta"};

    return names[table];
}

/* Counts a row as a batch would have. */
static void count(struct store_inspection *checking,
                  const struct store_row *row)
{
    struct store_stats *stats = &checking->counted;
    uint64_t kind = row->record.payload.kind;

    stats->records++;
    stats->record_bytes +=
        row->record.envelope.len +
        (row->record.body.data == NULL ? 0 : row->record.body.len);
    stats->by_kind[kind < 32 ? kind : 0]++;
    stats->teams += kind == ASSAY_KIND_FOUND ? 1U : 0U;
    stats->erased += row->is_erased ? 1U : 0U;
}

enum assay_err store_integrity_team(struct store_view *view,
                                    const struct store_row *row,
                                    uint64_t *team_lsn_out)
{
    struct store_log log;
    enum assay_err err = store_frontier_get(view, row->log_lsn, &log);

    return err == ASSAY_OK ? store_lsn_of(view, &log.team, team_lsn_out) : err;
}

static enum assay_err check_log(struct store_inspection *checking,
                                const struct store_row *row,
                                uint64_t *team_lsn_out)
{
    struct store_view *view = checking->view;
    uint64_t log_lsn = 0;
    enum assay_err err =
        store_lsn_of(view, assay_record_log(&row->record), &log_lsn);

    bool is_lost = err == ASSAY_E_NOT_FOUND;

    if (err == ASSAY_OK && log_lsn != row->log_lsn) {
        store_integrity_say(checking, row->lsn,
                            "it is stored in the wrong log");
    }
    if (err == ASSAY_OK || is_lost) {
        err = store_integrity_team(view, row, team_lsn_out);
    }
    if (is_lost || err == ASSAY_E_NOT_FOUND || err == ASSAY_E_CORRUPT) {
        store_integrity_say(
            checking, row->lsn,
            "its log or team is missing from the index frontier");
        err = ASSAY_OK;
    }
    return err;
}

/* The flags of a row, against the note that an erasure leaves. */
static enum assay_err check_flags(struct store_inspection *checking,
                                  const struct store_row *row)
{
    struct store_raw_row raw;
    bool has_note = false;
    enum assay_err err = store_row_get(checking->view, row->lsn, &raw);

    if (err == ASSAY_OK) {
        err = store_integrity_has_note(checking->view, row->lsn, &has_note);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (raw.flags != (has_note ? STORE_ROW_ERASED : 0U)) {
        store_integrity_say(checking, row->lsn,
                            "its flags do not match the note on its erasure");
    } else if (has_note && row->record.body.data != NULL) {
        store_integrity_say(checking, row->lsn,
                            "its erased text is still there");
    }
    return ASSAY_OK;
}

/* Whether what a retraction asks to erase is noted, for when it comes. */
static enum assay_err check_request(struct store_inspection *checking,
                                    const struct store_row *row)
{
    uint8_t bytes[STORE_WANTED_KEY_SIZE];
    struct assay_bytes value;
    enum assay_err err;

    if (!store_erase_wanted_key(row, bytes)) {
        return ASSAY_OK;
    }
    checking->wanted++;
    err = store_local_get(checking->view, STORE_LOCAL_WANTED,
                          (struct assay_bytes){bytes, sizeof(bytes)}, &value);
    if (err == ASSAY_E_NOT_FOUND) {
        store_integrity_say(checking, row->lsn,
                            "its request to erase another record is not noted");
        err = ASSAY_OK;
    }
    return err;
}

static enum assay_err check_places(struct store_inspection *checking,
                                   const struct store_row *row)
{
    uint64_t team_lsn = 0;
    enum assay_err err = check_flags(checking, row);

    if (err == ASSAY_OK) {
        err = check_request(checking, row);
    }
    if (err == ASSAY_OK) {
        err = check_log(checking, row, &team_lsn);
    }
    if (err == ASSAY_OK) {
        err = store_integrity_grants(checking, row);
    }
    return err == ASSAY_OK
               ? store_integrity_indexes_row(checking, row, team_lsn)
               : err;
}

static enum assay_err check_row(struct store_inspection *checking,
                                struct store_integrity_pool *pool, uint64_t lsn)
{
    struct store_row row;
    enum assay_err err = store_view_by_lsn(checking->view, lsn, &row);

    if (err == ASSAY_E_NOT_FOUND) {
        /* It was lost or dropped before. Were it lost now, counters and indexes
         * would say so. */
        return ASSAY_OK;
    }
    if (err == ASSAY_E_CORRUPT) {
        checking->unread++;
        store_integrity_say(checking, lsn, "its bytes are not a valid record");
        return ASSAY_OK;
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (row.received_s < checking->received_s) {
        store_integrity_say(
            checking, lsn,
            "its time of receipt is earlier than that of the record before it");
    }
    checking->received_s = row.received_s;
    count(checking, &row);
    checking->report.records++;
    if (checking->is_sliced) {
        store_integrity_record(checking, &row);
    } else {
        store_integrity_pool_add(pool, &row);
    }
    return check_places(checking, &row);
}

/* The highest LSN that is stored: the one that is noted may be damaged, too. */
static enum assay_err find_last(struct store_inspection *checking)
{
    struct store_view *view = checking->view;
    uint64_t noted = store_view_last_lsn(view);
    uint64_t last = 0;
    MDB_val key;
    enum assay_err err =
        store_table_seek(view, STORE_RECORDS, MDB_LAST, &key, NULL);

    if (err == ASSAY_OK) {
        memcpy(&last, key.mv_data, sizeof(last));
    } else if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    if (last > noted) {
        store_integrity_say(checking, last,
                            "its number is higher than the last one noted");
        last = noted;
    }
    checking->last = last;
    return ASSAY_OK;
}

static enum assay_err each_row(struct store_inspection *checking,
                               struct store_integrity_pool *pool)
{
    const uint64_t every = checking->is_sliced ? SLICE_ROWS : PROGRESS_EVERY;
    enum assay_err err = find_last(checking);

    for (uint64_t lsn = 1; lsn <= checking->last && err == ASSAY_OK; lsn++) {
        err = check_row(checking, pool, lsn);
        if (err == ASSAY_OK && lsn % every == 0) {
            err = store_integrity_pause(checking, lsn);
        }
        if (err == ASSAY_OK && lsn == checking->last && checking->has_changed) {
            err = find_last(checking);
        }
    }
    return err;
}

static enum assay_err check_rows(struct store_inspection *checking)
{
    struct store_integrity_pool *pool = NULL;
    enum assay_err err = store_integrity_pool_new(checking, &pool);

    if (err == ASSAY_OK) {
        err = each_row(checking, pool);
    }
    if (err == ASSAY_OK) {
        store_integrity_pool_finish(pool);
    }
    store_integrity_pool_free(pool);
    return err;
}

/* Rows that no number up to the last one leads to. Between slices, rows that
 * were seen may have been dropped. */
static enum assay_err check_size(struct store_inspection *checking)
{
    const uint64_t seen = checking->report.records + checking->unread;
    struct store_view *view = checking->view;
    MDB_stat stat;
    int code = mdb_stat(view->txn, view->ledger->tables[STORE_RECORDS], &stat);

    if (code == 0 && (stat.ms_entries > seen ||
                      (stat.ms_entries < seen && !checking->has_changed))) {
        store_integrity_say(
            checking, 0,
            "the table records has %zu rows, but %llu have a valid number",
            stat.ms_entries, (unsigned long long)seen);
    }
    return store_err_from_mdb(code);
}

/* Notes of requests that no retraction makes. */
static enum assay_err check_requests(struct store_inspection *checking)
{
    uint8_t from[STORE_WANTED_KEY_SIZE + 1] = {0};
    struct assay_bytes key = {from, 0};
    struct assay_bytes value;
    uint64_t held = 0;
    enum assay_err err =
        store_local_next(checking->view, STORE_LOCAL_WANTED, key, &key, &value);

    while (err == ASSAY_OK && key.len <= STORE_WANTED_KEY_SIZE) {
        held++;
        /* The least that is behind it is itself and a zero byte. */
        memcpy(from, key.data, key.len);
        from[key.len] = 0;
        err = store_local_next(checking->view, STORE_LOCAL_WANTED,
                               (struct assay_bytes){from, key.len + 1}, &key,
                               &value);
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    if (held != checking->wanted) {
        store_integrity_say(
            checking, 0,
            "%llu requests to erase are noted, but the retractions "
            "contain %llu",
            (unsigned long long)held, (unsigned long long)checking->wanted);
    }
    return ASSAY_OK;
}

static enum assay_err check_erasures(struct store_inspection *checking)
{
    struct store_erased entry = {.order = STORE_ORDER_NONE};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_erased_next(checking->view, &entry);
    }
    if (err == ASSAY_E_CORRUPT) {
        store_integrity_say(checking, 0, "the list of erasures is damaged");
        return ASSAY_OK;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static void check_number(struct store_inspection *checking, const char *name,
                         uint64_t held, uint64_t counted)
{
    if (held != counted) {
        store_integrity_say(checking, 0,
                            "the number noted for %s is %llu, but must be "
                            "%llu",
                            name, (unsigned long long)held,
                            (unsigned long long)counted);
    }
}

static enum assay_err check_counters(struct store_inspection *checking)
{
    struct store_view *view = checking->view;
    struct store_meta meta;
    enum assay_err err = store_meta_get(view->ledger, view->txn, &meta);

    if (err != ASSAY_OK) {
        return err;
    }
    check_number(checking, "the last time of receipt", meta.last_received_s,
                 checking->received_s);
    check_number(checking, "records", meta.stats.records,
                 checking->counted.records);
    check_number(checking, "bytes", meta.stats.record_bytes,
                 checking->counted.record_bytes);
    check_number(checking, "teams", meta.stats.teams, checking->counted.teams);
    check_number(checking, "erased texts", meta.stats.erased,
                 checking->counted.erased);
    check_number(checking, "missing records", meta.stats.missing,
                 checking->called[STORE_MISSING].count);
    check_number(checking, "logs", meta.stats.logs, checking->counted.logs);
    for (size_t kind = 0; kind < 32; kind++) {
        check_number(checking, assay_kind_name(kind), meta.stats.by_kind[kind],
                     checking->counted.by_kind[kind]);
    }
    return ASSAY_OK;
}

static bool check_capture(void *context, const char *path, enum assay_err state)
{
    struct store_inspection *checking = context;

    checking->report.captures++;
    if (state == ASSAY_E_IO || state == ASSAY_E_ACCESS ||
        state == ASSAY_E_NOMEM || state == ASSAY_E_BUSY) {
        checking->unread_err = state;
        store_integrity_say(checking, 0,
                            "a saved copy cannot be read (%s): %.150s",
                            assay_err_phrase(state), path);
    } else if (state != ASSAY_OK) {
        store_integrity_say(
            checking, 0,
            "a saved copy does not match the hash in its file name: %.150s",
            path);
    }
    checking->has_stopped = tell_progress(checking, checking->last) != ASSAY_OK;
    return !checking->has_stopped;
}

static enum assay_err check_tables(struct store_inspection *checking)
{
    enum assay_err err =
        checking->is_sliced ? each_row(checking, NULL) : check_rows(checking);

    if (err == ASSAY_OK) {
        err = check_size(checking);
    }
    if (err == ASSAY_OK && !checking->has_changed) {
        err = check_requests(checking);
    }
    if (err == ASSAY_OK) {
        err = check_erasures(checking);
    }
    if (err == ASSAY_OK && !checking->is_sliced) {
        err = store_integrity_indexes_end(checking);
    }
    if (err == ASSAY_OK) {
        err = store_integrity_frontier(checking);
    }
    return err == ASSAY_OK && !checking->has_changed ? check_counters(checking)
                                                     : err;
}

static enum assay_err check_captures(struct store_inspection *checking,
                                     struct store_ledger *ledger)
{
    const enum assay_err err =
        store_captures_verify(ledger, check_capture, checking);

    if (err != ASSAY_OK) {
        return err;
    }
    return checking->has_stopped ? ASSAY_E_STOPPED : checking->unread_err;
}

static enum assay_err check(struct store_ledger *ledger, enum variant variant,
                            const struct store_integrity_hooks *hooks,
                            struct store_integrity_report *report_out)
{
    struct store_inspection *checking = calloc(1, sizeof(*checking));

    if (checking == NULL) {
        return ASSAY_E_NOMEM;
    }
    checking->hooks = hooks;
    checking->is_sliced = variant == IN_SLICES;
    store_integrity_indexes_begin(checking);
    enum assay_err err = begin_view(checking, ledger);

    if (err == ASSAY_OK) {
        err = check_tables(checking);
    }
    store_view_end(checking->view);
    if (err == ASSAY_OK && variant != DATABASE_ONLY) {
        err = check_captures(checking, ledger);
    }
    if (err == ASSAY_OK) {
        *report_out = checking->report;
    }
    free(checking);
    return err;
}

enum assay_err store_integrity_test(struct store_ledger *ledger,
                                    const struct store_integrity_hooks *hooks,
                                    struct store_integrity_report *report_out)
{
    return check(ledger, WHOLE, hooks, report_out);
}

enum assay_err
store_integrity_database(struct store_ledger *ledger,
                         const struct store_integrity_hooks *hooks,
                         struct store_integrity_report *report_out)
{
    return check(ledger, DATABASE_ONLY, hooks, report_out);
}

enum assay_err
store_integrity_in_slices(struct store_ledger *ledger,
                          const struct store_integrity_hooks *hooks,
                          struct store_integrity_report *report_out)
{
    return check(ledger, IN_SLICES, hooks, report_out);
}
