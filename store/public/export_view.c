/* SPDX-License-Identifier: Apache-2.0 */
#include "export_view.h"

#include "../damaged.h"
#include "../view_memo.h"
#include "cover.h"

static bool is_uncovered(struct store_visibility *room,
                         const struct assay_record *record)
{
    return !store_cover_find(room, record, NULL);
}

static bool gives_body(void *context, const struct store_row *row)
{
    struct store_export_view *masked = context;

    return (!masked->may_be_covered ||
            store_visibility_ask_apart(&masked->room, &row->record,
                                       is_uncovered)) &&
           masked->room.err == ASSAY_OK;
}

static void recover(void *context)
{
    struct store_export_view *masked = context;

    store_visibility_recover(&masked->room);
}

enum assay_err store_export_view_begin(struct store_export_view *masked,
                                       struct store_view *base,
                                       const struct assay_id *team)
{
    *masked = (struct store_export_view){
        .room = store_cover_visibility(store_view_lowest(base), team)};
    masked->may_be_covered = store_cover_is_possible(&masked->room);
    if (masked->room.err != ASSAY_OK) {
        return masked->room.err;
    }
    const enum assay_err err = store_view_mask(
        base, STORE_NOW, (struct store_filter){gives_body, masked},
        &masked->view);

    if (err == ASSAY_OK) {
        store_damaged_check_bodies(masked->view, recover);
    }
    return err;
}

enum assay_err store_export_view_end(struct store_export_view *masked,
                                     enum assay_err err)
{
    store_view_end(masked->view);
    store_visibility_clear(&masked->room);
    return masked->room.err != ASSAY_OK ? masked->room.err : err;
}
