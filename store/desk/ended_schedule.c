/* SPDX-License-Identifier: Apache-2.0 */
#include "ended_schedule.h"

#include "../lists.h"
#include "../log.h"
#include "schedule.h"

/* ASSAY_E_NOT_FOUND if the schedule is as it was. */
static enum assay_err find_if_ended(struct store_view *after,
                                    const struct store_schedule *then,
                                    struct assay_id *team_out)
{
    struct store_schedule now;
    struct store_log log;
    struct store_row row;
    enum assay_err err = store_view_by_lsn(after, then->lsn, &row);

    if (err == ASSAY_OK) {
        err = store_schedule_of(after, &row, &now);
    }
    if (err == ASSAY_OK) {
        err = now.state == then->state
                  ? ASSAY_E_NOT_FOUND
                  : store_log_find(after, assay_record_log(&row.record), &log);
    }
    if (err == ASSAY_OK) {
        *team_out = log.team;
    }
    return err;
}

enum assay_err store_ended_schedule_find(struct store_view *before,
                                         struct store_view *after,
                                         struct assay_id *team_out)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_schedule then;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_list_next(before, &query, &lsn, &row)) == ASSAY_OK &&
           (err = store_schedule_of(before, &row, &then)) == ASSAY_OK) {
        if (then.state != STORE_SCHEDULE_OVER &&
            (err = find_if_ended(after, &then, team_out)) !=
                ASSAY_E_NOT_FOUND) {
            break;
        }
    }
    return err;
}
