/* SPDX-License-Identifier: Apache-2.0 */
/* What a check lacks: the new versions of verdicts, and the corrections of
 * desks that no longer reach this ledger. */
#include "../public/visibility.h"
#include "../teams/awaited.h"
#include "../teams/former.h"
#include "presenting.h"
#include "system/array.h"

struct search {
    struct store_presenting *it;
    struct assay_buffer seen; /* The teams' ids. */
    struct assay_buffer behind;
};

static void look_at(struct search *search, const struct store_item *item)
{
    const struct store_viewer *viewer = search->it->viewer;
    const struct assay_id *team = store_item_team(item);

    if (team == nullptr ||
        system_array_has_id(system_array_items(&search->seen),
                            search->seen.len / sizeof(*team), team)) {
        return;
    }
    struct store_view *view =
        viewer->room != nullptr ? viewer->room->view : viewer->view;
    struct store_former_state state = {.team = *team};

    SYSTEM_ARRAY_ADD(&search->seen, *team);
    if (store_presenting_is_ok(search->it,
                               store_former_state_get(view, &state)) &&
        state.cut_off_s != 0) {
        const struct store_behind behind = {item, state.cut_off_s};

        SYSTEM_ARRAY_ADD(&search->behind, behind);
    }
}

static void look_at_basis(struct search *search, const struct assay_id *id)
{
    struct store_presenting *it = search->it;
    struct store_item *item = store_presenting_alloc(it, 1, sizeof(*item));
    struct store_row *row = store_presenting_alloc(it, 1, sizeof(*row));

    if (it->err == ASSAY_OK &&
        store_presenting_is_ok(
            it, store_item_find(it->viewer->view, id, row, item))) {
        look_at(search, item);
    }
}

/* Readers don't get such verdicts at all. */
static void mark_awaited(struct store_presenting *it,
                         const struct store_statement *statement)
{
    for (size_t i = 0;
         it->viewer->room == nullptr && i < statement->verdict_count; i++) {
        struct store_verdict *verdict = &statement->verdicts[i];

        verdict->is_awaited = store_presenting_is_ok(
            it, store_awaited_reaches(it->viewer->view, &verdict->item.id,
                                      ASSAY_PROVED_AMENDED));
    }
}

void store_present_behind(struct store_presenting *it)
{
    struct store_check *check = it->check;
    struct search search = {.it = it};

    if (it->viewer->view == nullptr || it->options->is_for_list) {
        return;
    }
    for (size_t i = 0; i < check->statement_count; i++) {
        mark_awaited(it, &check->statements[i]);
    }
    look_at(&search, check->item);
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (!verdict->is_superseded) {
            look_at(&search, &verdict->item);
        }
        if (!verdict->is_superseded &&
            verdict->item.basis.state != ASSAY_BASIS_NONE) {
            look_at_basis(&search, &verdict->item.basis.newest);
        }
    }
    for (size_t i = 0; i < check->sources.count; i++) {
        look_at(&search, &check->sources.list[i]->item);
    }
    check->behind_count = search.behind.len / sizeof(*check->behind);
    check->behind = store_presenting_keep(it, &search.behind);
    assay_buffer_clear(&search.seen);
}
