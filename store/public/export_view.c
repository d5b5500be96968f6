/* SPDX-License-Identifier: Apache-2.0 */
#include "export_view.h"

#include "../handle.h"

static bool gives_body(void *context, const struct store_row *row)
{
    struct store_visibility *room = context;

    return !store_cover_find(room, &row->record, NULL) && room->err == ASSAY_OK;
}

enum assay_err store_export_view_begin(struct store_export_view *masked,
                                       struct store_view *base,
                                       const struct assay_id *team)
{
    *masked =
        (struct store_export_view){.view = base,
                                   .room = {.ledger = store_view_ledger(base),
                                            .view = base,
                                            .team = team,
                                            .ignores_hidden_teams = true}};
    if (!store_cover_is_possible(&masked->room)) {
        return masked->room.err;
    }
    return store_view_mask(base, STORE_NOW,
                           (struct store_filter){gives_body, &masked->room},
                           &masked->view);
}

enum assay_err store_export_view_end(struct store_export_view *masked,
                                     enum assay_err err)
{
    if (masked->view != masked->room.view) {
        store_view_end(masked->view);
    }
    store_visibility_clear(&masked->room);
    return masked->room.err != ASSAY_OK ? masked->room.err : err;
}
