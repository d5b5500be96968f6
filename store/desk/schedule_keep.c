/* SPDX-License-Identifier: Apache-2.0 */
/* Stores what a plan has: all of it at its hour, or its verdict when it is
 * cancelled. */
#include "schedule.h"

#include "../lists.h"
#include "../write/batch_end.h"
#include "protocol/rules/holding.h"

/* Stores a plan's records, or only the verdict with which it begins. */
static enum assay_err put_plan(struct store_batch *batch,
                               const struct assay_record *schedule,
                               bool only_verdict)
{
    uint8_t body[ASSAY_RECORD_MAX];
    struct assay_record record = *schedule;
    struct assay_plan plan;
    uint64_t lsn = 0;
    bool has_new_body = false;
    enum assay_err err = ASSAY_OK;

    if (schedule->body.data == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    /* Rows move while a batch writes. */
    memcpy(body, schedule->body.data, schedule->body.len);
    record.body.data = body;
    if (!assay_plan_read(&record, &plan)) {
        return ASSAY_E_NOT_FOUND;
    }
    for (size_t i = 0; err == ASSAY_OK && i < plan.count; i++) {
        err = assay_record_open(plan.items[i].envelope, plan.items[i].body,
                                &record, NULL);
        if (err == ASSAY_OK && only_verdict &&
            (record.payload.kind != ASSAY_KIND_VERDICT ||
             !assay_holding_is_marked(&record))) {
            break;
        }
        if (err == ASSAY_OK) {
            err = store_batch_put(batch, &record, &lsn, &has_new_body);
        }
        err = err == ASSAY_E_EXISTS ? ASSAY_OK : err;
    }
    return err;
}

enum assay_err store_schedule_put_verdict(struct store_batch *batch,
                                          const struct assay_id *schedule)
{
    struct store_row row;
    enum assay_err err =
        store_view_by_id(store_batch_view(batch), schedule, &row);

    if (err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_SCHEDULE) {
        err = put_plan(batch, &row.record, true);
    }
    /* A plan that its log can't take must not keep anybody from cancelling. */
    if (err == ASSAY_E_AUTH || err == ASSAY_E_PREV || err == ASSAY_E_SEQ ||
        err == ASSAY_E_FROZEN || err == ASSAY_E_SIGNATURE) {
        return ASSAY_OK;
    }
    return assay_allow_not_found(err);
}

enum assay_err store_schedule_give_back(struct store_batch *batch,
                                        uint64_t after_lsn)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_RETRACT};
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_list_next(store_batch_view(batch), &query, &after_lsn,
                                  &row)) == ASSAY_OK) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on != NULL &&
            assay_record_about(&row.record, ASSAY_REL_CANCELS) != NULL &&
            assay_record_about(&row.record, ASSAY_REL_ERASES) == NULL) {
            const struct assay_id schedule = *on;

            err = store_schedule_put_verdict(batch, &schedule);
        }
    }
    return assay_allow_not_found(err);
}

/* RECORDS 12.3: "A node that has the plan MUST store all its records in one
 * step once the plan's time has come, unless they would fall, or the schedule
 * or a record that the plan releases is dropped (as defined below), or stale
 * (section 12.14)." */
enum assay_err store_schedule_keep(struct store_ledger *ledger,
                                   const struct assay_id *id, uint64_t now_s)
{
    struct store_batch *batch = NULL;
    struct store_schedule schedule;
    struct store_row row;
    enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    if (err != ASSAY_OK) {
        return err;
    }
    struct store_view *view = store_batch_view(batch);
    err = store_view_by_id(view, id, &row);
    if (err == ASSAY_OK) {
        err = store_schedule_of(view, &row, &schedule);
    }
    if (err == ASSAY_OK) {
        err = schedule.state == STORE_SCHEDULE_SET && schedule.at_s <= now_s
                  ? put_plan(batch, &row.record, false)
                  : ASSAY_E_NOT_FOUND;
    }
    return store_batch_end(batch, err);
}
