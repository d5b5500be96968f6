/* SPDX-License-Identifier: Apache-2.0 */
#include "reader_view.h"

#include "../damaged.h"
#include "../fact_check/wordings.h"
#include "../refs.h"
#include "protocol/rules/supersedes.h"

static bool gives_body(void *room, const struct store_row *row)
{
    return store_visibility_gives_body(room, &row->record);
}

static void recover(void *room)
{
    store_visibility_recover(room);
}

static bool shows(void *room, const struct store_row *row)
{
    return row->record.body.data != NULL ||
           store_visibility_shows(room, &row->record);
}

/* Finds a claim on which the room has a later version of a verdict. */
static bool find_moved(struct store_visibility *room, struct store_view *view,
                       const struct store_item *verdict,
                       struct assay_id *claim_out)
{
    const struct assay_record *record = &verdict->row->record;
    struct assay_superseder later = {.cursor = 0};
    struct assay_validity *validity = NULL;
    struct store_row claim;

    while (store_view_validity(view, &validity) == ASSAY_OK &&
           assay_supersedes_next(store_view_logs(view), validity, record,
                                 &verdict->validity.authority->team,
                                 &later) == ASSAY_OK) {
        const struct assay_id *on =
            assay_record_about(&later.record, ASSAY_REL_ON);

        if (on != NULL && !assay_record_is_on(record, on) &&
            later.record.body.data != NULL &&
            store_view_by_id(view, on, &claim) == ASSAY_OK &&
            store_visibility_shows(room, &claim.record)) {
            *claim_out = *on;
            return true;
        }
    }
    return false;
}

/* The address that readers have stays with the desk's verdict. */
static void follow_desk(struct store_visibility *room, struct store_view *view,
                        const struct store_chain *chain, struct assay_id *next)
{
    for (size_t i = 0; i < chain->verdict_count; i++) {
        const struct store_verdict *verdict = &chain->verdicts[i];

        if (verdict->is_latest &&
            assay_id_equal(&verdict->item.validity.authority->team,
                           &chain->summary.desk) &&
            find_moved(room, view, &verdict->item, next)) {
            return;
        }
    }
}

enum assay_err store_reader_view(struct store_visibility *room,
                                 uint64_t as_of_s, struct store_view **view_out)
{
    const enum assay_err err = store_view_mask(
        room->view, as_of_s, (struct store_filter){gives_body, room}, view_out);

    if (err == ASSAY_OK) {
        store_damaged_check_bodies(*view_out, recover);
    }
    return err;
}

enum assay_err store_reader_chain(struct store_visibility *room,
                                  struct store_view *view,
                                  const struct assay_id *claim,
                                  const struct store_check_options *options,
                                  struct store_chain **chain_out)
{
    struct store_check_options ours = *options;
    struct store_chain *chain = NULL;
    struct store_row row;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    ours.own_teams = store_visibility_teams(room, &ours.own_team_count);
    ours.ignores_trust = true;
    ours.filter = (struct store_filter){shows, room};
    struct store_fence fence = store_fence_begin(view);

    if (store_visibility_is_ok(room,
                               store_view_by_id(room->view, claim, &row)) &&
        row.record.payload.kind == ASSAY_KIND_CLAIM &&
        store_visibility_shows(room, &row.record)) {
        err = store_chain_walk(view, room->ledger, claim, &ours, &chain);
    }
    if (!room->shows_damaged_checks) {
        err = store_fence_end(&fence, err);
    }
    (void)store_visibility_is_ok(room, store_view_err(view));
    err = room->err != ASSAY_OK ? room->err : err;
    if (err == ASSAY_OK) {
        *chain_out = chain;
    } else {
        store_chain_free(chain);
    }
    return err;
}

bool store_reader_next_wording(struct store_visibility *room,
                               struct store_view *view,
                               const struct store_chain *chain,
                               struct assay_id *next_out)
{
    if (chain->as_of_s != STORE_NOW) {
        return false;
    }
    const bool leads_on =
        chain->shown == chain && chain->state == STORE_STATE_REPLACED;

    *next_out = leads_on ? chain->replaced_by : chain->shown->item.id;
    if (store_wordings_is_left_behind(chain)) {
        follow_desk(room, view, chain, next_out);
    }
    return !assay_id_equal(next_out, &chain->item.id);
}
