/* SPDX-License-Identifier: Apache-2.0 */
#include "update.h"

#include "claims.h"
#include "full_text.h"
#include "listings.h"
#include "pictures.h"
#include "store/damaged.h"
#include "store/erased.h"
#include "store/handle.h"
#include "store/inputs.h"
#include "store/lists.h"
#include "store/local.h"
#include "store/log.h"
#include "store/numbers.h"
#include "store/rows.h"
#include "system/array.h"

/* Records in a step. A long one counts once more for each RECORD_BYTES. */
#define ALL_RECORDS 32768
#define STEP_RECORDS 8192
#define BUDGET_RECORDS 2048
#define RECORD_BYTES 512

/* A step through an archive rewrites most pages of the lists and postings,
 * however short it is. So steps grow with the index, up to a few seconds. */
#define LONG_STEP_RECORDS 131072

#define PATIENT_MS 60000
#define BUDGET_MS 500

/* A search reads pictures for so long, and leaves the rest to the node. */
#define PICTURES_MS 3000

struct step {
    struct search_index *index;
    struct search_update *follow;
    struct store_view *view;
    uint64_t record_bytes;
    uint64_t added_count; /* Texts, in all steps. */
    struct search_removals removals;
    struct assay_buffer texts;   /* STORE_TEXT_IDs to add. */
    struct assay_buffer claims;  /* LSNs to refresh. */
    struct assay_buffer removed; /* LSNs whose texts must go. */
};

static bool found(struct step *step, enum assay_err err)
{
    return search_index_found(step->index, err);
}

/* Approvals and releases of a verdict bear on its claim. */
static void note_subject(struct step *step, const struct assay_id *id)
{
    struct store_row row;

    if (!found(step, store_view_by_id(step->view, id, &row))) {
        return;
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);

    if (row.record.payload.kind == ASSAY_KIND_CLAIM ||
        (row.record.payload.kind == ASSAY_KIND_VERDICT && on != NULL &&
         found(step, store_lsn_of(step->view, on, &row.lsn)))) {
        SYSTEM_ARRAY_ADD(&step->claims, row.lsn);
    }
}

static void note_claims(struct step *step, const struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    const uint64_t kind = payload->kind;
    const bool is_on_claim =
        kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_SOURCE ||
        kind == ASSAY_KIND_LINK || kind == ASSAY_KIND_ENDORSE ||
        kind == ASSAY_KIND_SCHEDULE;

    if (kind == ASSAY_KIND_CLAIM) {
        SYSTEM_ARRAY_ADD(&step->claims, row->lsn);
    }
    for (size_t i = 0; i < payload->about_count; i++) {
        const uint64_t relation = payload->about[i].relation;
        const bool bears = is_on_claim ? relation == ASSAY_REL_ON ||
                                             assay_relation_is_link(relation)
                                       : relation == ASSAY_REL_RELEASES;

        if (bears) {
            note_subject(step, &payload->about[i].id);
        }
    }
}

static void note_retracted(struct step *step,
                           const struct assay_payload *retraction)
{
    struct store_row row;

    for (size_t i = 0; i < retraction->about_count; i++) {
        if (found(step, store_view_by_id(step->view, &retraction->about[i].id,
                                         &row))) {
            note_claims(step, &row);
        }
    }
}

/* Any verdict of a team may fall when one of its keys ends. */
static void note_team(struct step *step, const struct store_row *ending)
{
    struct store_log log;

    if (!found(step, store_log_find(step->view,
                                    assay_record_log(&ending->record), &log))) {
        return;
    }
    const uint32_t facet = search_facet_of(
        SEARCH_FACET_TEAM, (struct assay_bytes){log.team.hash, ASSAY_ID_SIZE});
    struct search_statement *rows =
        SEARCH_SQL(&step->index->sql,
                   "SELECT lsn FROM claims WHERE changed < ?2 AND lsn IN "
                   "(SELECT claim FROM lists WHERE facet = ?1)",
                   facet, ending->lsn);

    while (search_sql_next(rows)) {
        const uint64_t lsn = search_sql_number(rows, 0);

        SYSTEM_ARRAY_ADD(&step->claims, lsn);
    }
}

static void take(struct step *step, const struct store_row *row)
{
    struct store_fence fence = store_fence_begin(step->view);
    struct search_fields fields;

    if (row->record.payload.kind == ASSAY_KIND_RETRACT) {
        note_retracted(step, &row->record.payload);
    }
    if (row->record.payload.kind == ASSAY_KIND_REVOKE ||
        row->record.payload.kind == ASSAY_KIND_ROTATE) {
        note_team(step, row);
    }
    note_claims(step, row);
    (void)found(step, store_fence_end(&fence, ASSAY_OK));
    search_fields_of(&row->record, &fields);
    if (fields.rank != SEARCH_RANK_NONE) {
        const uint64_t id = SEARCH_TEXT_ID(fields.rank, row->lsn);

        SYSTEM_ARRAY_ADD(&step->texts, id);
    } else if (row->record.body.data == NULL &&
               search_fields_has_kind(row->record.payload.kind)) {
        SEARCH_SQL_RUN(&step->index->sql, "REPLACE INTO bodiless VALUES(?)",
                       row->lsn);
    }
}

/* A claim's wording can have a title from a record beyond state.lsn. */
static void take_removal(struct step *step, uint64_t lsn)
{
    struct store_row row;

    if (search_sql_value(SEARCH_SQL(&step->index->sql,
                                    "SELECT 1 FROM bodiless WHERE lsn = ?",
                                    lsn)) != 0 ||
        !found(step, store_readable_by_lsn(step->view, lsn, &row))) {
        return;
    }
    if (lsn > step->index->state.lsn) {
        note_claims(step, &row);
    } else {
        SYSTEM_ARRAY_ADD(&step->removed, lsn);
        take(step, &row);
    }
}

/* A body whose erasure was undone is missing, not erased. */
static void take_removals(struct step *step)
{
    const struct store_list_query missing = {.list = STORE_LIST_BODILESS};
    uint8_t from[sizeof(uint64_t)] = {0};
    struct assay_bytes key;
    struct assay_bytes value;
    struct store_row row;
    uint64_t cursor = 0;

    while (
        found(step, store_local_next(step->view, STORE_LOCAL_ERASURE,
                                     (struct assay_bytes){from, sizeof(from)},
                                     &key, &value)) &&
        key.len == sizeof(from)) {
        store_put_u64(from, store_get_u64(key.data) + 1);
        take_removal(step, store_get_u64(key.data));
    }
    while (found(
        step, store_readable_list_next(step->view, &missing, &cursor, &row))) {
        take_removal(step, row.lsn);
    }
    search_texts_remove(step->index, &step->removed);
    step->index->state.removals = step->removals;
}

static void take_late_bodies(struct step *step)
{
    struct search_sql *sql = &step->index->sql;
    struct search_statement *waiting =
        search_sql_begin(sql, "SELECT lsn FROM bodiless", NULL, 0);
    struct store_raw_row raw;
    struct store_row row;

    while (search_sql_next(waiting)) {
        const uint64_t lsn = search_sql_number(waiting, 0);

        if (found(step, store_row_get(step->view, lsn, &raw)) &&
            raw.body.data != NULL &&
            found(step, store_readable_by_lsn(step->view, lsn, &row))) {
            SEARCH_SQL_RUN(sql, "DELETE FROM bodiless WHERE lsn = ?", lsn);
            take(step, &row);
        }
    }
    step->index->state.record_bytes = step->record_bytes;
}

static void take_new_records(struct step *step, size_t max)
{
    struct search_index_state *state = &step->index->state;
    struct store_row row;

    for (size_t done = 0;
         done < max &&
         found(step, store_readable_next(step->view, state->lsn, &row));) {
        take(step, &row);
        state->lsn = row.lsn;
        state->id = row.record.id;
        done += 1 + row.record.body.len / RECORD_BYTES;
    }
}

static bool knows_removals(const struct step *step)
{
    return memcmp(&step->index->state.removals, &step->removals,
                  sizeof(step->removals)) == 0;
}

static bool has_removals(const struct step *step)
{
    return step->follow->mode != SEARCH_UPDATE_LIMITED && !knows_removals(step);
}

static bool has_records(struct step *step)
{
    struct store_row row;

    return found(step,
                 store_readable_next(step->view, step->index->state.lsn, &row));
}

/* Whether somebody with a newer view has written the index. The newest view of
 * a restored ledger can have fewer commits than the index, too. */
static bool is_overtaken(const struct step *step)
{
    const uint64_t commits = store_view_commits(step->view);

    return commits < step->index->state.commits &&
           step->index->state.commits <= store_view_ledger_commits(step->view);
}

static bool is_of_this_ledger(struct step *step)
{
    const struct search_index_state *state = &step->index->state;
    struct store_row row;

    return state->lsn == 0 ||
           (state->removals.dropped == step->removals.dropped &&
            found(step, store_readable_by_lsn(step->view, state->lsn, &row)) &&
            assay_id_equal(&row.record.id, &state->id));
}

static bool has_work(struct step *step)
{
    struct search_index *index = step->index;
    const struct search_update *follow = step->follow;

    search_index_load(index);
    if (is_overtaken(step)) {
        /* An older view must not bring erased text back. */
        return follow->mode != SEARCH_UPDATE_REMOVALS && knows_removals(step) &&
               has_records(step);
    }
    if (!is_of_this_ledger(step)) {
        search_sql_damaged(&index->sql);
    }
    if (follow->mode == SEARCH_UPDATE_REMOVALS) {
        return has_removals(step);
    }
    return has_removals(step) || has_records(step) ||
           index->state.record_bytes != step->record_bytes ||
           (follow->with_pages &&
            search_texts_has_pages(index, follow->page_lsn));
}

static void take_changes(struct step *step)
{
    struct search_index_state *state = &step->index->state;

    if (!is_overtaken(step)) {
        state->commits = store_view_commits(step->view);
    }
    if (state->lsn == 0) {
        state->removals = step->removals;
        search_index_set_wiped(step->index);
    }
    if (has_removals(step)) {
        /* The note may be newer than the index, if that was copied back. */
        search_index_set_wiped(step->index);
        take_removals(step);
    }
    take_late_bodies(step);
}

static size_t step_length(const struct step *step)
{
    static const size_t records[] = {
        [SEARCH_UPDATE_ALL] = ALL_RECORDS,
        [SEARCH_UPDATE_STEP] = STEP_RECORDS,
        [SEARCH_UPDATE_LIMITED] = BUDGET_RECORDS,
        [SEARCH_UPDATE_REMOVALS] = 0,
    };
    const size_t least = records[step->follow->mode];
    const uint64_t grown = step->index->state.lsn;

    if (least < STEP_RECORDS || grown < least) {
        return least;
    }
    return grown < LONG_STEP_RECORDS ? (size_t)grown : LONG_STEP_RECORDS;
}

static void write_step(struct step *step)
{
    struct search_index *index = step->index;
    struct search_update *follow = step->follow;
    const uint64_t part_count = search_texts_count_parts(index);

    take_changes(step);
    take_new_records(step, step_length(step));
    search_texts_add_parts(index, part_count);
    search_texts_add(index, step->view, &step->texts);
    search_texts_close_parts(index, part_count);
    step->added_count += step->texts.len / sizeof(uint64_t);
    if (!has_records(step)) {
        search_texts_tidy(index, step->added_count);
    }
    assay_buffer_clear_for(&step->texts, &step->claims);
    search_claims_refresh(index, step->view, &step->claims);
    if (follow->with_pages && !has_records(step) && !is_overtaken(step)) {
        search_texts_add_pages(index, step->view, &follow->page_lsn);
    }
    search_index_save(index);
}

/* Ends any transaction for reading. False if another writer is at work. */
static bool try_step(struct step *step)
{
    search_sql_end(&step->index->sql);
    if (!search_sql_try_write(&step->index->sql)) {
        return false;
    }
    if (has_work(step) && step->index->sql.err == ASSAY_OK) {
        search_index_set_cache(step->index, true);
        write_step(step);
    }
    (void)search_sql_ok(&step->index->sql, store_view_err(step->view));
    search_sql_end(&step->index->sql);
    search_index_set_cache(step->index, false);
    return true;
}

static void follow_briefly(struct step *step)
{
    bool goes_on = true;

    for (int ms = 0; has_work(step); ms += SEARCH_SQL_TRY_MS) {
        if (!goes_on || ms > BUDGET_MS) {
            step->follow->is_behind = true;
            return;
        }
        /* Another writer is worth waiting for only if it is nearly done. */
        goes_on =
            !try_step(step) && store_view_last_lsn(step->view) <=
                                   step->index->state.lsn + BUDGET_RECORDS;
    }
}

static void follow_to_end(struct step *step)
{
    struct search_index *index = step->index;
    const struct store_watch *watch = step->follow->mode == SEARCH_UPDATE_ALL
                                          ? store_ledger_watcher(index->ledger)
                                          : NULL;
    uint64_t lsn = 0;
    int waited_ms = 0;

    while (has_work(step) &&
           search_sql_ok(
               &index->sql,
               waited_ms > PATIENT_MS
                   ? ASSAY_E_BUSY
                   : store_watch_tell(watch, index->state.lsn,
                                      store_view_last_lsn(step->view)))) {
        const bool has_moved = try_step(step) || index->state.lsn != lsn;

        waited_ms = has_moved ? 0 : waited_ms + SEARCH_SQL_TRY_MS;
        lsn = index->state.lsn;
    }
}

void search_index_catch_up(struct search_index *index, struct store_view *view,
                           struct search_update *follow)
{
    struct step step = {.index = index, .follow = follow};
    struct store_stats stats;

    follow->is_behind = false;
    if (!search_sql_ok(&index->sql, store_view_stats(view, &stats)) ||
        !search_sql_ok(&index->sql, search_removals_of(view, &step.removals)) ||
        !search_sql_ok(&index->sql, store_view_unmasked(view, &step.view))) {
        return;
    }
    step.record_bytes = stats.record_bytes;
    if (follow->mode == SEARCH_UPDATE_ALL ||
        follow->mode == SEARCH_UPDATE_REMOVALS) {
        follow_to_end(&step);
    } else {
        follow_briefly(&step);
    }
    follow->is_behind = follow->is_behind || has_records(&step);
    store_view_end(step.view);
}

bool search_index_read(struct search_index *index, struct store_view *view,
                       bool has_budget, bool with_pages)
{
    struct search_update follow = {
        .mode = has_budget ? SEARCH_UPDATE_LIMITED : SEARCH_UPDATE_ALL,
        .with_pages = with_pages && !has_budget,
    };

    /* What is indexed on the way is no input of the answer. */
    struct store_inputs *inputs = store_inputs_into(NULL);

    /* Mostly there is nothing to write. Then the search goes on in this
     * transaction, with the state that catching up has loaded. */
    if (has_budget) {
        (void)search_sql_begin_reading(&index->sql);
    }
    search_index_catch_up(index, view, &follow);
    (void)store_inputs_into(inputs);
    store_inputs_note(STORE_INPUT_INDEX);
    if (follow.with_pages && search_pictures_read(index, PICTURES_MS)) {
        follow.is_behind = true;
    }
    /* A server on a full disk still answers from what the index has. */
    if (has_budget &&
        (index->sql.err == ASSAY_E_FULL || index->sql.err == ASSAY_E_IO ||
         index->sql.err == ASSAY_E_READONLY)) {
        search_sql_end(&index->sql);
        index->sql.err = ASSAY_OK;
        follow.is_behind = true;
    }
    if (search_sql_begin_reading(&index->sql)) {
        search_index_load(index);
    }
    return follow.is_behind;
}

enum assay_err search_removals_of(struct store_view *view,
                                  struct search_removals *removals_out)
{
    struct store_erased_counts counts;
    struct store_stats stats;
    enum assay_err err = store_view_stats(view, &stats);

    if (err == ASSAY_OK) {
        err = store_erased_counts_get(view, &counts);
    }
    if (err == ASSAY_OK) {
        *removals_out = (struct search_removals){
            counts.changed, stats.erased, stats.last_lsn - stats.records};
    }
    return err;
}
