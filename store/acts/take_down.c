/* SPDX-License-Identifier: Apache-2.0 */
/* Takes a check or record down, and shows it again (RECORDS 15.2). */
#include "planner.h"

#include "../fact_check/parts.h"
#include "../fact_check/wordings.h"
#include "../public/cover.h"

#define SHOWN_AGAIN "Shown again."

static bool is_editor(struct store_act *act)
{
    return store_act_need(act, act->by.role == ASSAY_ROLE_EDITOR,
                          STORE_REFUSAL_NEEDS_EDITOR, NULL);
}

static bool is_taken_down(struct store_act *act, const struct assay_id *id)
{
    return store_cover_of(store_act_view(act), &act->by.team, id).is_taken_down;
}

static bool move_to_mended(struct store_act *act, struct assay_id *id)
{
    return store_act_found(act,
                           store_parts_move_to_mended(store_act_view(act), id));
}

static struct assay_id put_takedown(struct store_act *act,
                                    const struct assay_id *on)
{
    struct store_draft takedown = store_draft_on(ASSAY_KIND_TAKEDOWN, on);

    return store_act_put_note(act, &takedown, ASSAY_BYTES_NONE);
}

/* Whether a takedown was signed along with one of a record, for a version that
 * this has mended. It then follows that one in the log. */
static bool went_along(struct store_act *act,
                       const struct store_takedown *takedown,
                       const struct assay_id *id)
{
    struct store_view *view = store_act_view(act);
    struct assay_id version = *id;
    struct store_row row;
    bool fits =
        store_act_found(act, store_view_by_id(view, &takedown->id, &row));

    while (fits && !assay_id_equal(&takedown->on, &version)) {
        const struct assay_id before = row.record.payload.prev[0];

        fits = move_to_mended(act, &version) &&
               row.record.payload.prev_count > 0 &&
               store_act_found(act, store_view_by_id(view, &before, &row)) &&
               row.record.payload.kind == ASSAY_KIND_TAKEDOWN;
    }
    return fits && assay_record_is_on(&row.record, id);
}

void store_act_take_down(struct store_act *act, const struct assay_id *id)
{
    struct store_target target;
    struct assay_id on = *id;

    if (!is_editor(act) || !store_act_find(act, id, 0, &target) ||
        !store_act_need(act,
                        store_takedown_fits(target.row.record.payload.kind),
                        STORE_REFUSAL_WRONG_KIND, id)) {
        return;
    }
    /* A draft wording stands for the one that readers have. */
    if (target.item.is_waiting) {
        (void)store_act_need(
            act,
            store_act_found(
                act, store_wordings_public(store_act_view(act), id, &on)),
            STORE_REFUSAL_NOT_PUBLISHED, id);
    }
    if (act->err == ASSAY_OK && is_taken_down(act, &on)) {
        act->outcome.hints |= STORE_HINT_DOWN_ALREADY;
    }
    act->outcome.id = put_takedown(act, &on);
    while (move_to_mended(act, &on)) {
        (void)put_takedown(act, &on);
    }
}

void store_act_show_again(struct store_act *act, const struct assay_id *id)
{
    struct store_takedown takedown = {0};
    struct store_lineage lineage = {NULL, 0};
    struct assay_id on = *id;
    size_t count = 0;

    if (!is_editor(act)) {
        return;
    }
    (void)store_act_found(act,
                          store_wordings_public(store_act_view(act), id, &on));
    (void)store_act_ok(act, store_lineage_find(store_act_view(act), &on,
                                               STORE_ALL_WORDINGS, &lineage));
    while (store_act_found(
        act, store_takedown_next(store_act_view(act), NULL, &takedown))) {
        if (!assay_id_equal(&takedown.team, &act->by.team) ||
            (!store_lineage_has(&lineage, &takedown.on) &&
             !assay_id_equal(&takedown.id, id) &&
             !went_along(act, &takedown, &on))) {
            continue;
        }
        struct store_draft retraction =
            store_draft_on(ASSAY_KIND_RETRACT, &takedown.id);
        const struct assay_id written =
            store_act_put_note(act, &retraction, assay_bytes_of(SHOWN_AGAIN));

        if (count++ == 0) {
            act->outcome.id = written;
        }
    }
    store_lineage_clear(&lineage);
    (void)store_act_need(act, count > 0, STORE_REFUSAL_NOT_TAKEN_DOWN, id);
}
