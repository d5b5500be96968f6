/* SPDX-License-Identifier: Apache-2.0 */
#include "members.h"

void cli_members_find(struct cli_pen *pen, const struct assay_id *import,
                      struct store_lsn_set *members)
{
    struct store_view *view =
        pen->code == CLI_DONE ? store_batch_view(pen->batch) : NULL;
    struct store_row last;

    if (view == NULL ||
        !cli_pen_has(pen, store_view_by_id(view, import, &last)) ||
        !cli_pen_has(pen,
                     store_lsn_set_init(members, store_view_last_lsn(view)))) {
        return;
    }
    struct store_row row = last;
    while (cli_pen_has(pen, store_import_step(view, &last.record, &row))) {
        (void)cli_pen_has(pen, store_lsn_set_add(members, row.lsn));
    }
}

bool cli_members_read(struct cli_pen *pen, uint64_t lsn,
                      struct cli_member *member_out)
{
    struct store_view *view = store_batch_view(pen->batch);

    if (!cli_pen_has(pen, store_view_by_lsn(view, lsn, &member_out->row))) {
        return false;
    }
    const struct assay_id *on =
        assay_record_about(&member_out->row.record, ASSAY_REL_ON);
    member_out->view = view;
    member_out->on = on != NULL ? *on : (struct assay_id){{0}};
    return cli_pen_has(
        pen, store_stage_of(view, &member_out->row, &member_out->stage));
}
