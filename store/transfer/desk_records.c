/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_records.h"

#include "../desk/gate.h"
#include "../internal.h"
#include "../teams/ties.h"
#include "evidence.h"

struct gathering {
    struct store_view *view;
    const struct assay_id *desk;
    struct store_lsn_set *evidence;
    struct store_lsn_set asked; /* Records whose evidence was gathered. */
    struct store_lsn_set found; /* For the last of them. */
};

static bool is_own(struct store_view *view, const struct assay_id *desk,
                   const struct store_row *row)
{
    struct store_log log;

    return store_log_find(view, assay_record_log(&row->record), &log) ==
               ASSAY_OK &&
           assay_id_equal(&log.team, desk);
}

static bool may_read(void *context, const struct store_row *row)
{
    const struct gathering *all = context;

    return store_gate_shows_to_desk(all->view, all->desk, &row->record);
}

static enum assay_err add_evidence(struct gathering *all,
                                   const struct store_row *row)
{
    if (store_lsn_set_has(&all->asked, row->lsn) || !may_read(all, row)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_lsn_set_add(&all->asked, row->lsn);

    store_lsn_set_empty(&all->found);
    if (err == ASSAY_OK) {
        err = store_evidence_gather(
            all->view, &row->record.id,
            &(struct store_evidence_choice){
                .filter = (struct store_filter){may_read, all}},
            &all->found);
    }
    for (size_t at = 0; err == ASSAY_OK && at < all->found.count; at++) {
        err = store_lsn_set_add(all->evidence, all->found.list[at]);
    }
    return err;
}

static enum assay_err add_own(struct gathering *all,
                              const struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    enum assay_err err = store_lsn_set_add(all->evidence, row->lsn);

    if (err == ASSAY_OK && payload->kind == ASSAY_KIND_CLAIM) {
        err = add_evidence(all, row);
    }
    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        struct store_row named;

        err = store_view_by_id(all->view, &payload->about[i].id, &named);
        if (err == ASSAY_OK && !is_own(all->view, all->desk, &named)) {
            err = add_evidence(all, &named);
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    return err == ASSAY_OK ? store_watch_tell(all->view->ledger->watch, 0, 0)
                           : err;
}

static enum assay_err add_logs(struct gathering *all)
{
    const struct store_log_query query = {.team = all->desk};
    struct store_log log;
    struct store_row row;
    uint64_t after = 0;
    enum assay_err err;

    while ((err = store_log_next_of(all->view, &query, &after, &log)) ==
           ASSAY_OK) {
        struct store_log_cursor cursor = {0, 0};

        while (err == ASSAY_OK) {
            err = store_log_next_row(all->view, log.log_lsn, &cursor, &row);
            err = err == ASSAY_OK ? add_own(all, &row) : err;
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* With it come the team's name and its roster. */
static enum assay_err add_tie(void *context, const struct store_tie *tie)
{
    struct gathering *all = context;
    struct store_row row;
    const enum assay_err err = store_view_by_id(all->view, &tie->team, &row);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    return store_lsn_set_add(all->evidence, row.lsn);
}

enum assay_err store_desk_records_gather(struct store_view *view,
                                         const struct assay_id *desk,
                                         struct store_lsn_set *evidence)
{
    struct gathering all = {.view = view, .desk = desk, .evidence = evidence};
    const uint64_t last_lsn = store_view_last_lsn(view);
    enum assay_err err = store_lsn_set_init(&all.asked, last_lsn);

    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&all.found, last_lsn);
    }
    if (err == ASSAY_OK) {
        err = add_logs(&all);
    }
    if (err == ASSAY_OK) {
        err = store_ties_walk(view, desk, add_tie, &all);
    }
    store_lsn_set_clear(&all.asked);
    store_lsn_set_clear(&all.found);
    return err;
}

enum assay_err store_desk_records_gate(struct store_view *view,
                                       const struct assay_id *desk,
                                       struct store_row *row)
{
    if (!store_gate_shows_to_desk(view, desk, &row->record)) {
        row->record.body = ASSAY_BYTES_NONE;
    }
    return store_view_err(view);
}
