/* SPDX-License-Identifier: Apache-2.0 */
#include "desk.h"

#include "protocol/rules/holding.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/desk/gate.h"
#include "store/desk/stage.h"
#include "store/teams/counted.h"
#include "store/view_rules.h"

/* From an answer to its objection, to the verdict, to the claim. */
#define STEPS_TO_CLAIM 3

static bool may_read(void *context, const struct store_row *row)
{
    const struct present_desk *desk = context;

    return store_gate_shows_to_desk(desk->unmasked, &desk->team, &row->record);
}

enum assay_err present_desk_begin(struct present_desk *desk)
{
    enum assay_err err =
        store_view_begin(desk->ledger, STORE_NOW, &desk->unmasked);

    if (err == ASSAY_OK) {
        err =
            store_view_mask(desk->unmasked, STORE_NOW,
                            (struct store_filter){may_read, desk}, &desk->view);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    store_damaged_check_bodies(desk->view, nullptr);
    return store_counted_by_desk(desk->unmasked, &desk->team, &desk->counted);
}

void present_desk_end(struct present_desk *desk)
{
    store_teams_clear(&desk->counted);
    store_view_end(desk->view);
    store_view_end(desk->unmasked);
}

bool present_desk_has_signed(const struct present_desk *desk,
                             const struct assay_record *record)
{
    const struct assay_authority *author = nullptr;

    return store_view_authority(desk->unmasked, assay_record_log(record),
                                &author) == ASSAY_OK &&
           author != nullptr && assay_id_equal(&author->team, &desk->team);
}

bool present_is_live(struct store_view *view, struct store_row *row)
{
    struct store_item item;

    return store_item_fill(view, row, false, &item) == ASSAY_OK &&
           item.validity.state == ASSAY_STANDS && !item.is_retracted &&
           item.body == STORE_BODY_HELD;
}

bool present_move_to_claim(struct store_view *view, struct store_row *row)
{
    for (int step = 0; row->record.payload.kind != ASSAY_KIND_CLAIM; step++) {
        const struct assay_id *on =
            assay_record_about(&row->record, ASSAY_REL_ON);

        if (on == NULL || step == STEPS_TO_CLAIM) {
            return false;
        }
        const struct assay_id id = *on;
        if (store_view_by_id(view, &id, row) != ASSAY_OK) {
            return false;
        }
    }
    return true;
}

enum assay_err present_desk_wordings(const struct present_desk *desk,
                                     const struct assay_id *claim,
                                     struct store_wordings *wordings_out)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(desk->view, claim, &row);

    return err == ASSAY_OK
               ? store_wordings_find(desk->view, claim,
                                     present_desk_has_signed(desk, &row.record)
                                         ? STORE_FOR_DESK
                                         : STORE_FOR_PUBLIC,
                                     wordings_out)
               : err;
}

bool present_desk_find_wording(const struct present_desk *desk,
                               const struct store_row *row,
                               struct present_wording *wording_out)
{
    const uint64_t kind = row->record.payload.kind;
    struct store_row claim = *row;
    struct store_wordings wordings;
    struct store_stage stage;
    struct assay_id published;

    if (!present_move_to_claim(desk->view, &claim) ||
        present_desk_wordings(desk, &claim.record.id, &wordings) != ASSAY_OK) {
        return false;
    }
    wording_out->current = wordings.current;
    wording_out->is_earlier =
        !assay_id_equal(&wordings.current, &claim.record.id);
    wording_out->is_stranded =
        kind == ASSAY_KIND_VERDICT &&
        store_stage_of(desk->view, &claim, &stage) == ASSAY_OK &&
        stage.is_replaced;
    wording_out->is_rewording =
        kind == ASSAY_KIND_CLAIM && wordings.all.count > 1 &&
        store_wordings_public(desk->view, &claim.record.id, &published) ==
            ASSAY_OK;
    return true;
}

struct store_row present_arrival_of(struct store_view *view,
                                    const struct store_row *row)
{
    struct assay_validity *validity = nullptr;
    struct assay_id publish;
    struct store_row later;

    if (assay_holding_is_marked(&row->record) &&
        store_view_validity(view, &validity) == ASSAY_OK &&
        assay_holding_release(store_view_logs(view), validity, &row->record,
                              &publish) == ASSAY_OK &&
        store_view_by_id(view, &publish, &later) == ASSAY_OK &&
        later.lsn > row->lsn) {
        return later;
    }
    return *row;
}
