/* SPDX-License-Identifier: Apache-2.0 */
#include "damaged.h"

#include "inputs.h"
#include "internal.h"
#include "reads.h"
#include "row_cache.h"
#include "view_memo.h"

static void add(struct store_damaged *damaged,
                const struct store_damaged_record *record)
{
    for (size_t i = 0; i < damaged->count; i++) {
        if (damaged->list[i].lsn == record->lsn) {
            return;
        }
    }
    if (damaged->count < STORE_DAMAGED_MAX) {
        damaged->list[damaged->count++] = *record;
    }
}

/* A view remembers names, so only its first entry would meet them. A takedown
 * works by its envelope, and its text is only the reason. */
static bool costs_check(const struct store_damaged_record *record)
{
    return !record->is_readable ||
           (!store_kind_is_about_authors(record->kind) &&
            record->kind != ASSAY_KIND_TAKEDOWN);
}

static void note(struct store_view *view,
                 const struct store_damaged_record *record)
{
    struct store_view *root = store_view_root(view);
    struct store_reads *reads = store_reads_current();

    add(&root->damaged, record);
    if (reads != NULL) {
        add(&reads->damaged, record);
    }
    root->damage_count += costs_check(record);
}

static bool is_damage_or_none(enum assay_err err)
{
    return err == ASSAY_OK || err == ASSAY_E_NOT_FOUND ||
           err == ASSAY_E_CORRUPT;
}

static void take_back_failure(struct store_view *view)
{
    struct store_view *root = store_view_root(view);
    struct store_reads *reads = store_reads_current();

    root->err = ASSAY_OK;
    if (reads != NULL) {
        reads->err = ASSAY_OK;
    }
    for (int sort = 0; sort < STORE_MEMO_SORT_COUNT; sort++) {
        store_view_memo_clear(store_view_lowest(view),
                              (enum store_memo_sort)sort);
    }
    if (view->recover != NULL) {
        view->recover(view->mask.context);
    }
}

/* Ends a fence around one read. True if the read has failed on its record. */
static bool is_unreadable(struct store_fence *fence, enum assay_err err)
{
    return store_fence_end(fence, err) == ASSAY_E_NOT_FOUND &&
           err == ASSAY_E_CORRUPT;
}

void store_damaged_check_bodies(struct store_view *view,
                                void (*recover)(void *context))
{
    view->checks_bodies = true;
    view->recover = recover;
}

const struct store_damaged *store_damaged_met(struct store_view *view)
{
    return &store_view_root(view)->damaged;
}

void store_damaged_merge(struct store_damaged *into,
                         const struct store_damaged *from)
{
    for (size_t i = 0; i < from->count; i++) {
        add(into, &from->list[i]);
    }
}

bool store_damaged_costs_checks(const struct store_damaged *damaged)
{
    for (size_t i = 0; i < damaged->count; i++) {
        if (costs_check(&damaged->list[i])) {
            return true;
        }
    }
    return false;
}

struct store_fence store_fence_begin(struct store_view *view)
{
    return (struct store_fence){
        .view = view,
        .met_count = store_view_root(view)->damage_count,
        .had_failed = store_reads_err(view) != ASSAY_OK};
}

enum assay_err store_fence_end(struct store_fence *fence, enum assay_err err)
{
    struct store_view *root = store_view_root(fence->view);

    if (root->damage_count == fence->met_count || root->is_batch) {
        return err;
    }
    const enum assay_err failure = store_reads_err(fence->view);

    if (!is_damage_or_none(err)) {
        return err;
    }
    if (fence->had_failed || !is_damage_or_none(failure)) {
        return failure;
    }
    root->damage_count = fence->met_count;
    if (failure != ASSAY_OK) {
        fence->unreadable_lsn = root->unreadable_lsn;
        take_back_failure(fence->view);
    }
    return ASSAY_E_NOT_FOUND;
}

enum assay_err store_readable_by_lsn(struct store_view *view, uint64_t lsn,
                                     struct store_row *row_out)
{
    struct store_fence fence = store_fence_begin(view);
    const enum assay_err err = store_view_by_lsn(view, lsn, row_out);

    return is_unreadable(&fence, err) ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_readable_by_id(struct store_view *view,
                                    const struct assay_id *id,
                                    struct store_row *row_out)
{
    struct store_fence fence = store_fence_begin(view);
    const enum assay_err err = store_view_by_id(view, id, row_out);

    return is_unreadable(&fence, err) ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err store_readable_next(struct store_view *view, uint64_t after_lsn,
                                   struct store_row *row_out)
{
    for (;;) {
        struct store_fence fence = store_fence_begin(view);
        const enum assay_err err = store_view_next(view, after_lsn, row_out);

        if (!is_unreadable(&fence, err) || fence.unreadable_lsn <= after_lsn) {
            return err;
        }
        after_lsn = fence.unreadable_lsn;
    }
}

enum assay_err store_readable_list_next(struct store_view *view,
                                        const struct store_list_query *query,
                                        uint64_t *cursor_lsn,
                                        struct store_row *row_out)
{
    for (;;) {
        struct store_fence fence = store_fence_begin(view);
        const enum assay_err err =
            store_list_next(view, query, cursor_lsn, row_out);

        if (!is_unreadable(&fence, err) || fence.unreadable_lsn == 0) {
            return err;
        }
        *cursor_lsn = fence.unreadable_lsn;
    }
}

bool store_damaged_drop_body(struct store_view *view, struct store_row *row)
{
    const struct assay_record *record = &row->record;

    if (!store_row_cache_has_changed_body(store_view_root(view)->rows, row)) {
        return false;
    }
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);

    note(view,
         &(struct store_damaged_record){.lsn = row->lsn,
                                        .is_readable = true,
                                        .kind = record->payload.kind,
                                        .id = record->id,
                                        .on = on != NULL ? *on : record->id});
    row->record.body = ASSAY_BYTES_NONE;
    return true;
}

void store_damaged_note_unreadable(struct store_view *view, uint64_t lsn)
{
    if (!view->is_doubted) {
        store_view_root(view)->unreadable_lsn = lsn;
        note(view, &(struct store_damaged_record){.lsn = lsn});
    }
}
