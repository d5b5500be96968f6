/* SPDX-License-Identifier: Apache-2.0 */
#include "left_notices.h"

#include "../chain/page_notices.h"
#include "../chain/withheld.h"
#include "../fact_check/parts.h"
#include "../public/cover.h"
#include "system/array.h"

static bool is_covered(const struct store_walk *walk, const struct assay_id *id)
{
    const struct store_cover cover =
        store_cover_of(walk->view, walk->context, id);

    return cover.is_taken_down ||
           (cover.is_hidden && walk->purpose == STORE_TO_HIDE);
}

static bool is_reached(struct store_walk *walk,
                       const struct assay_record *source,
                       const struct assay_id *notice)
{
    struct store_page_notices search =
        store_page_notices_on(walk->view, source);

    search.takes_drafts = search.takes_past = true;
    while (store_walk_ok(walk, store_page_notices_next(&search))) {
        if (assay_id_equal(&search.found.item.id, notice)) {
            return true;
        }
    }
    return false;
}

/* The walk's context is the team. What it has found goes, and doesn't count. */
static bool has_source(struct store_walk *walk, const struct assay_id *notice)
{
    const struct store_list_query all = {.list = STORE_LIST_KIND,
                                         .kind = ASSAY_KIND_SOURCE};
    struct store_row row;
    uint64_t lsn = 0;

    while (store_walk_ok(walk, store_list_next(walk->view, &all, &lsn, &row))) {
        if (is_reached(walk, &row.record, notice) &&
            (walk->found == nullptr || !store_lsn_set_has(walk->found, lsn)) &&
            store_why_withheld(walk->view, &row.record,
                               STORE_IS_DRAFT | STORE_IS_FALLEN |
                                   STORE_IS_RETRACTED) == 0 &&
            !is_covered(walk, &row.record.id) &&
            store_takedown_of_own(walk->view, &row.record) != ASSAY_OK) {
            return true;
        }
    }
    return false;
}

/* A source that readers never had takes only drafts along. */
static void add_notices(struct store_walk *walk, uint64_t lsn)
{
    struct store_row row;

    if (!store_walk_ok(walk, store_view_by_lsn(walk->view, lsn, &row))) {
        return;
    }
    struct store_page_notices search =
        store_page_notices_on(walk->view, &row.record);
    const struct store_item *notice = &search.found.item;

    search.takes_drafts = search.takes_past = true;
    while (store_walk_ok(walk, store_page_notices_next(&search))) {
        if (store_item_is_by(notice, walk->context) &&
            !store_lsn_set_has(walk->found, search.row.lsn) &&
            (notice->is_waiting ||
             !store_is_draft(walk->view, &row.record.id)) &&
            !has_source(walk, &notice->id)) {
            store_walk_ok(walk, store_lsn_set_add(walk->found, search.row.lsn));
        }
    }
}

enum assay_err store_left_notices_add(struct store_view *view,
                                      struct store_lsn_set *erased)
{
    struct assay_id team;
    struct store_walk walk = {.view = view,
                              .purpose = STORE_TO_ERASE,
                              .context = &team,
                              .found = erased};
    struct store_item item;
    struct store_row row;

    if (erased->count > 0 && store_page_notices_exist(view) &&
        store_walk_ok(&walk, store_view_by_lsn(view, erased->list[0], &row)) &&
        store_walk_ok(&walk, store_item_fill(view, &row, false, &item)) &&
        item.validity.authority != nullptr) {
        team = item.validity.authority->team;
        for (size_t i = 0; i < erased->count; i++) {
            add_notices(&walk, erased->list[i]);
        }
    }
    return walk.err;
}

static void add_notices_of_covered(struct store_walk *walk,
                                   const struct store_lsn_set *parts)
{
    struct store_row row;

    for (size_t i = 0; i < parts->count; i++) {
        if (store_walk_ok(
                walk, store_view_by_lsn(walk->view, parts->list[i], &row)) &&
            row.record.payload.kind == ASSAY_KIND_SOURCE &&
            is_covered(walk, &row.record.id)) {
            add_notices(walk, row.lsn);
        }
    }
}

enum assay_err store_left_notices_list(struct store_view *view,
                                       const struct assay_id *team,
                                       enum store_purpose purpose,
                                       const struct assay_id *id,
                                       struct assay_buffer *ids)
{
    struct assay_id desk = *team;
    struct store_lsn_set found = {};
    struct store_parts parts = {};
    struct store_walk walk = {
        .view = view, .purpose = purpose, .context = &desk, .found = &found};
    struct store_row row;

    if (store_page_notices_exist(view) &&
        store_walk_ok(&walk,
                      store_lsn_set_init(&found, store_view_last_lsn(view))) &&
        store_walk_ok(&walk, store_parts_gather(view, id, STORE_TO_WITHDRAW,
                                                true, &parts))) {
        add_notices_of_covered(&walk, &parts.own);
        add_notices_of_covered(&walk, &parts.shared);
        add_notices_of_covered(&walk, &parts.others);
    }
    for (size_t i = 0; i < found.count; i++) {
        if (store_walk_ok(&walk,
                          store_view_by_lsn(view, found.list[i], &row)) &&
            store_is_published(view, &row.record.id) &&
            !is_covered(&walk, &row.record.id)) {
            SYSTEM_ARRAY_ADD(ids, row.record.id);
        }
    }
    store_parts_clear(&parts);
    store_lsn_set_clear(&found);
    return walk.err == ASSAY_OK ? assay_buffer_err(ids) : walk.err;
}

bool store_left_notice_has_source(struct store_view *view,
                                  const struct assay_id *team,
                                  const struct assay_id *id)
{
    struct assay_id desk = *team;
    struct store_walk walk = {
        .view = view, .purpose = STORE_TO_TAKE_DOWN, .context = &desk};
    struct store_row row;

    return store_view_by_id(view, id, &row) == ASSAY_OK &&
           row.record.payload.kind == ASSAY_KIND_PAGE_NOTICE &&
           has_source(&walk, id);
}
