/* SPDX-License-Identifier: Apache-2.0 */
/* Copies what a damaged database still has into a new one. */
#include <stdlib.h>
#include <string.h>

#include "../desk/move.h"
#include "../entry.h"
#include "../erased.h"
#include "../local.h"
#include "../memo.h"
#include "../receipts/receipts.h"
#include "../rows.h"
#include "../teams/lost.h"
#include "../teams/partners.h"
#include "../write/batch_internal.h"
#include "internal.h"
#include "losses.h"
#include "protocol/check.h"
#include "salvage.h"
#include "swap.h"

/* Numbers are given one by one, and dropped records leave a gap. A larger one
 * than this was made by damage. */
#define GAP_MAX (UINT64_C(1) << 20)

#define BATCH_RECORDS 8000
#define PROGRESS_EVERY 1000

#define SEE_LISTS "See: assay trust list, assay room list, assay partner list"

struct repairing {
    struct store_inspection checking;
    struct store_reader *reader;
    struct store_salvage salvage;
    struct store_ledger *ledger; /* The new one. */
    struct store_batch *batch;
    struct store_meta noted; /* The old counters; zeros where unreadable. */
    bool takes_late_notes;   /* Which notes are being copied. */
    uint64_t last_lsn;       /* The last that was seen, also of lost records. */
    uint64_t latest_s;       /* No time of arrival stays later. */
    struct store_repaired result;
};

static enum assay_err read_meta(void *context,
                                const struct store_reader_entry *entry)
{
    struct repairing *repair = context;

    if (assay_bytes_equal(entry->key, assay_bytes_of("meta")) &&
        entry->value.len >= sizeof(uint64_t)) {
        size_t len = entry->value.len < sizeof(repair->noted)
                         ? entry->value.len
                         : sizeof(repair->noted);

        memcpy(&repair->noted, entry->value.data, len);
    }
    return ASSAY_OK;
}

/* The old format and counters. A newer format must not be touched. */
static enum assay_err find_meta(struct repairing *repair)
{
    const struct store_reader_visitor visitor = {repair, read_meta};
    const char *name = store_integrity_table_name(STORE_META);
    bool is_whole = false;
    enum assay_err err = store_reader_table(repair->reader, STORE_READER_NOW,
                                            name, &visitor, &is_whole);

    if (err == ASSAY_OK && repair->noted.format == 0) {
        err = store_reader_table(repair->reader, STORE_READER_BEFORE, name,
                                 &visitor, &is_whole);
    }
    return err == ASSAY_OK && repair->noted.format > STORE_FORMAT
               ? ASSAY_E_VERSION
               : err;
}

/* Ends the batch without following retractions: the old ledger did, and what
 * stood between two of its batches may not stand between two of these. */
static enum assay_err commit(struct repairing *repair)
{
    struct store_batch *batch = repair->batch;

    repair->batch = NULL;
    batch->request_count = 0;
    batch->has_wanted = false;
    return store_batch_commit(batch);
}

/* Some values can be tested further than by their length. */
static bool is_readable(const struct store_sort *sort, struct assay_bytes key,
                        struct assay_bytes value)
{
    struct store_lost_log lost;
    struct store_erased entry;

    switch ((int)sort->tag) {
    case STORE_LOCAL_LOST:
        return store_lost_read(key, value, &lost);
    case STORE_LOCAL_ERASED:
        return store_erased_parse(value, &entry) == ASSAY_OK &&
               assay_bytes_equal(
                   key, (struct assay_bytes){entry.id.hash, ASSAY_ID_SIZE});
    case STORE_LOCAL_PARTNERS:
        return store_partner_read(key, value, &(struct store_partner){0});
    case STORE_LOCAL_MOVE:
        return store_move_is_entry(value);
    case STORE_LOCAL_SERIES:
    case STORE_LOCAL_WITNESSED:
    case STORE_LOCAL_RECEIPTS:
        return store_receipts_is_entry(sort->tag, key, value);
    default:
        return value.len >= sort->value_min &&
               (sort->value_max == 0 || value.len <= sort->value_max);
    }
}

/* One entry of the table that no record can give back. */
static enum assay_err copy_note(void *context,
                                const struct store_reader_entry *entry)
{
    struct repairing *repair = context;
    struct store_view *view = &repair->batch->view;
    struct assay_bytes key = entry->key;
    struct assay_bytes held;
    enum store_local_tag tag;
    enum assay_err err;

    if (key.len < 1) {
        return ASSAY_OK;
    }
    tag = (enum store_local_tag)key.data[0];
    key = (struct assay_bytes){key.data + 1, key.len - 1};
    const struct store_sort *sort = store_contents_of_key(tag, key);

    if (sort != NULL && (sort->carriers & STORE_BY_REPAIR) == 0) {
        return ASSAY_OK;
    }
    if (sort == NULL || !is_readable(sort, key, entry->value)) {
        store_integrity_say(
            &repair->checking, 0,
            "a note on what is trusted, hidden, erased or hosted "
            "cannot be read. " SEE_LISTS);
        return ASSAY_OK;
    }
    if ((tag == STORE_LOCAL_DROP || tag == STORE_LOCAL_ERASED) !=
        repair->takes_late_notes) {
        return ASSAY_OK;
    }
    err = store_local_get(view, tag, key, &held);
    return err == ASSAY_E_NOT_FOUND
               ? store_local_put(view, tag, key, entry->value)
               : err;
}

/* Copies what is this ledger's own. Where that is damaged, notes of one commit
 * earlier are added. */
static enum assay_err copy_notes(struct repairing *repair)
{
    const struct store_reader_visitor visitor = {repair, copy_note};
    const char *name = store_integrity_table_name(STORE_LOCAL);
    bool is_whole = false;
    enum assay_err err = store_reader_table(repair->reader, STORE_READER_NOW,
                                            name, &visitor, &is_whole);

    if (err != ASSAY_OK ||
        (is_whole && !store_reader_is_doubtful(repair->reader))) {
        return err;
    }
    if (!repair->takes_late_notes) {
        store_integrity_say(
            &repair->checking, 0,
            "the lists of trusted teams, partners, hosted desks, "
            "and hidden and erased texts may not be complete, so "
            "readers may see what was hidden last. " SEE_LISTS);
    }
    return store_reader_table(repair->reader, STORE_READER_BEFORE, name,
                              &visitor, &is_whole);
}

static enum assay_err note_loss(struct repairing *repair,
                                const struct store_find *find, bool is_text)
{
    const struct store_loss loss = {find->lsn, find->id, is_text};

    repair->result.lost += is_text ? 0U : 1U;
    return store_losses_add(&repair->result, &loss);
}

static enum assay_err say_lost(struct repairing *repair,
                               const struct store_find *find)
{
    store_integrity_say(&repair->checking, find->lsn, "it is lost");
    return note_loss(repair, find, false);
}

/* Says why a record that verifies has no place in the new database. */
static enum assay_err say_left_out(struct repairing *repair,
                                   const struct store_find *find,
                                   const struct assay_record *record,
                                   enum assay_err why)
{
    struct assay_id lacks;
    char lacks_text[ASSAY_ID_TEXT_MAX];
    char text[ASSAY_ID_TEXT_MAX];
    enum assay_err err = note_loss(repair, find, false);

    if (err == ASSAY_OK) {
        err = store_losses_note_record(&repair->batch->view, record);
    }
    if (err == ASSAY_OK) {
        err = store_batch_lacks(repair->batch, record, &lacks);
    }
    assay_id_format(assay_id_type_of_kind(record->payload.kind),
                    record->id.hash, text);
    if (err == ASSAY_E_NOT_FOUND) {
        store_integrity_say(&repair->checking, find->lsn, "%s was left out: %s",
                            text, assay_err_phrase(why));
        return ASSAY_OK;
    }
    if (err == ASSAY_OK) {
        assay_id_format(assay_id_type_of_kind(0), lacks.hash, lacks_text);
        store_integrity_say(
            &repair->checking, find->lsn,
            "%s was left out, since it builds on %s, which is lost", text,
            lacks_text);
    }
    return err;
}

static bool is_out_of_place(enum assay_err err)
{
    return err == ASSAY_E_EARLY || err == ASSAY_E_AUTH || err == ASSAY_E_SEQ ||
           err == ASSAY_E_PREV || err == ASSAY_E_FROZEN;
}

/* Marks a record whose body was erased in the old ledger, whose note was
 * copied. */
static enum assay_err mark_erased(struct store_batch *batch, uint64_t lsn)
{
    struct store_raw_row raw;
    struct store_entry bodiless;
    enum assay_err err;

    store_entry_of_bodiless(lsn, &bodiless);
    err = store_index_del(&batch->view, &bodiless);
    if (err == ASSAY_OK) {
        err = store_row_get(&batch->view, lsn, &raw);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    batch->meta.stats.erased++;
    raw.flags |= STORE_ROW_ERASED;
    return store_row_replace(&batch->view, lsn, &raw);
}

/* Times never go back. One that is later than the next was damaged, unless the
 * next one is out of order itself. */
static uint64_t time_of(const struct repairing *repair,
                        const struct store_find *find)
{
    const struct store_salvage *salvage = &repair->salvage;
    const struct store_find *end = salvage->finds + salvage->count;
    const struct store_find *next = find + 1;
    const uint64_t before_s = repair->batch->meta.last_received_s;

    while (next < end && next->state == STORE_FIND_LOST) {
        next++;
    }
    return find->received_s < before_s ||
                   (next < end && next->received_s < find->received_s &&
                    next->received_s >= before_s)
               ? before_s
               : find->received_s;
}

/* Puts a record under its old number. */
static enum assay_err put_record(struct repairing *repair,
                                 const struct store_find *find,
                                 const struct assay_record *record,
                                 bool is_erased)
{
    struct store_batch *batch = repair->batch;
    const uint64_t last_lsn = batch->meta.last_lsn;
    const uint64_t time_s = time_of(repair, find);
    uint64_t lsn = 0;
    bool has_new_body = false;
    enum assay_err err;

    batch->now_s = time_s < repair->latest_s ? time_s : repair->latest_s;
    batch->meta.last_lsn = find->lsn - 1;
    err = store_batch_put(batch, record, &lsn, &has_new_body);
    if (err == ASSAY_OK) {
        return is_erased ? mark_erased(batch, lsn) : ASSAY_OK;
    }
    batch->meta.last_lsn = last_lsn;
    if (err == ASSAY_E_EXISTS) { /* It was put under another number. */
        return find->is_listed ? say_lost(repair, find) : ASSAY_OK;
    }
    return is_out_of_place(err) ? say_left_out(repair, find, record, err) : err;
}

static enum assay_err copy_record(struct repairing *repair,
                                  const struct store_find *find)
{
    struct assay_record record;
    bool is_erased = false;
    enum assay_err err;

    if (find->lsn <= repair->last_lsn ||
        find->lsn - repair->last_lsn > GAP_MAX ||
        find->state == STORE_FIND_LOST ||
        store_salvage_read(&repair->salvage, find, &record) != ASSAY_OK) {
        return say_lost(repair, find);
    }
    err = store_integrity_has_note(&repair->batch->view, find->lsn, &is_erased);
    if (err != ASSAY_OK) {
        return err;
    }
    if (is_erased) {
        record.body = ASSAY_BYTES_NONE;
    } else if (find->state == STORE_FIND_NO_TEXT) {
        store_integrity_say(&repair->checking, find->lsn, "its text is lost");
        err = note_loss(repair, find, true);
    }
    return err == ASSAY_OK ? put_record(repair, find, &record, is_erased) : err;
}

static bool goes_on(struct repairing *repair, size_t done)
{
    const struct store_integrity_hooks *hooks = repair->checking.hooks;

    return done % PROGRESS_EVERY != 0 || hooks->progress == NULL ||
           hooks->progress(hooks->context, done, repair->salvage.count);
}

static enum assay_err copy_records(struct repairing *repair)
{
    const struct store_salvage *salvage = &repair->salvage;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < salvage->count && err == ASSAY_OK; i++) {
        const struct store_find *find = &salvage->finds[i];

        err = copy_record(repair, find);
        if (find->lsn > repair->last_lsn &&
            find->lsn - repair->last_lsn <= GAP_MAX) {
            repair->last_lsn = find->lsn;
        }
        if (err == ASSAY_OK && !goes_on(repair, i + 1)) {
            err = ASSAY_E_STOPPED;
        }
        if (err == ASSAY_OK && (i + 1) % BATCH_RECORDS == 0) {
            err = commit(repair);
            if (err == ASSAY_OK) {
                err = store_batch_begin(repair->ledger, 0, &repair->batch);
            }
        }
    }
    return err;
}

/* Numbers are never given twice: those of lost records are not free. */
static void restore_last_lsn(struct repairing *repair)
{
    struct store_meta *meta = &repair->batch->meta;
    const uint64_t noted = repair->noted.last_lsn;

    meta->last_lsn = repair->last_lsn;
    if (noted > repair->last_lsn && noted - repair->last_lsn <= GAP_MAX) {
        meta->last_lsn = noted;
    }
}

/* Where no table says which records there were, the counter may still say how
 * many. */
static void say_incomplete(struct repairing *repair)
{
    const uint64_t held =
        repair->batch->meta.stats.records + repair->result.lost;
    const uint64_t noted = repair->noted.stats.records;

    if (repair->salvage.is_complete) {
        return;
    }
    if (noted > held && noted <= repair->noted.last_lsn) {
        repair->result.lost += noted - held;
        store_integrity_say(
            &repair->checking, 0,
            "%llu more records were not found in the old database",
            (unsigned long long)(noted - held));
    } else {
        store_integrity_say(
            &repair->checking, 0,
            "both lists of records are damaged, so some records "
            "may be missing, and deleted ones may be back");
    }
}

static enum assay_err copy_all(struct repairing *repair)
{
    enum assay_err err = store_batch_begin(repair->ledger, 0, &repair->batch);

    if (err == ASSAY_OK) {
        err = copy_notes(repair);
    }
    if (err == ASSAY_OK) {
        err = copy_records(repair);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    say_incomplete(repair);
    restore_last_lsn(repair);
    /* Only a batch that finds such notes follows them. The new database is not
     * beside the saved pages yet. */
    repair->takes_late_notes = true;
    err = copy_notes(repair);
    if (err == ASSAY_OK &&
        (repair->result.lost > 0 || !repair->salvage.is_complete)) {
        err = store_losses_note_logs(&repair->batch->view, repair->reader);
    }
    return err == ASSAY_OK ? commit(repair) : err;
}

/* A new database must have no problem at all before it is used. */
static enum assay_err check_new(struct repairing *repair,
                                struct store_integrity_report *report_out)
{
    enum assay_err err = store_integrity_test(
        repair->ledger, repair->checking.hooks, report_out);

    if (err == ASSAY_OK && report_out->problems > 0) {
        err = ASSAY_E_CORRUPT;
    }
    report_out->problems = repair->checking.report.problems;
    return err;
}

static enum assay_err build(struct repairing *repair,
                            struct store_integrity_report *report_out)
{
    enum assay_err err = find_meta(repair);

    if (err == ASSAY_OK) {
        err = store_salvage_begin(&repair->checking, repair->reader,
                                  &repair->salvage);
    }
    if (err == ASSAY_OK && repair->salvage.count == 0 &&
        repair->noted.format == 0) {
        err = ASSAY_E_CORRUPT; /* Nothing in it shows that it was a ledger. */
    }
    if (err == ASSAY_OK) {
        err = copy_all(repair);
    }
    store_batch_abort(repair->batch);
    store_salvage_end(&repair->salvage);
    return err == ASSAY_OK ? check_new(repair, report_out) : err;
}

enum assay_err store_repair_times(const char *dir, uint64_t latest_s,
                                  const struct store_integrity_hooks *hooks,
                                  struct store_repaired *repaired_out,
                                  struct assay_fault *fault_out)
{
    struct repairing repair = {.checking = {.hooks = hooks},
                               .latest_s = latest_s};
    struct store_swap swap;
    enum assay_err err = store_swap_begin(dir, &swap, fault_out);

    if (err == ASSAY_OK) {
        err = store_reader_open(swap.db_fd, "data.mdb", &repair.reader);
    }
    if (err == ASSAY_OK) {
        err = store_swap_make(&swap, &repair.ledger, fault_out);
    }
    if (err == ASSAY_OK) {
        err = build(&repair, &repair.result.report);
    }
    store_ledger_close(repair.ledger);
    store_reader_close(repair.reader);
    if (err == ASSAY_OK && repair.result.report.problems > 0) {
        err = store_memo_note_loss(swap.dir_fd);
    }
    if (err == ASSAY_OK) {
        err = store_swap_place(&swap, repair.result.old_name);
    }
    store_swap_end(&swap);
    if (err == ASSAY_OK) {
        *repaired_out = repair.result;
    } else {
        free(repair.result.losses);
    }
    return err;
}

enum assay_err store_repair_folder(const char *dir,
                                   const struct store_integrity_hooks *hooks,
                                   struct store_repaired *repaired_out,
                                   struct assay_fault *fault_out)
{
    return store_repair_times(dir, UINT64_MAX, hooks, repaired_out, fault_out);
}
