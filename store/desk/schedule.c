/* SPDX-License-Identifier: Apache-2.0 */
#include "schedule.h"

#include "../lists.h"
#include "../refs.h"
#include "../teams/restored.h"
#include "../write/batch.h"
#include "../write/batch_end.h"
#include "protocol/record/grant.h"
#include "stage.h"
#include "system/array.h"

/* A schedule is on a claim, and a sign-off is two steps away from that. */
#define CHECK_STEPS_MAX 2

/* Stops the schedule if a record of its plan releases something dropped. */
static enum assay_err check_released(struct store_view *view,
                                     const struct assay_payload *payload,
                                     struct store_schedule *schedule)
{
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; i < payload->about_count; i++) {
        enum assay_err err =
            payload->about[i].relation == ASSAY_REL_RELEASES
                ? store_stage_find(view, &payload->about[i].id, &row, &stage)
                : ASSAY_E_NOT_FOUND;

        if (err == ASSAY_OK && stage.is_dropped) {
            schedule->state = STORE_SCHEDULE_STOPPED;
        } else if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
    return ASSAY_OK;
}

/* Stops the schedule if the last record of its plan would fall. */
static enum assay_err check_stands(struct store_view *view,
                                   const struct assay_record *last,
                                   struct store_schedule *schedule)
{
    struct assay_validity *validity = NULL;
    struct assay_grant grant;
    struct store_row row;
    struct assay_id by;
    enum assay_err err = store_view_validity(view, &validity);

    for (size_t at = 0; err == ASSAY_OK; at++) {
        err = assay_validity_ending(validity, &last->payload.auth, at, &by);
        if (err == ASSAY_OK) {
            err = store_view_by_id(view, &by, &row);
        }
        if (err == ASSAY_OK) {
            err = assay_grant_read(row.record.payload.kind,
                                   row.record.payload.grant, &grant, NULL);
        }
        if (err == ASSAY_OK &&
            !system_array_has_id(grant.last, grant.last_count, &last->id)) {
            schedule->state = STORE_SCHEDULE_STOPPED;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err judge_plan(struct store_view *view,
                                 const struct assay_plan *plan,
                                 struct store_schedule *schedule)
{
    struct assay_id last;
    struct store_row row;
    enum assay_err err =
        assay_record_id(plan->items[plan->count - 1].envelope, &last);

    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &last, &row);
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return err; /* If the last record is stored, all are. */
    }
    schedule->state = STORE_SCHEDULE_SET;
    schedule->at_s = plan->at_s;
    err = ASSAY_OK;
    for (size_t i = 0; err == ASSAY_OK && i < plan->count; i++) {
        err = assay_record_parse(plan->items[i].envelope, plan->items[i].body,
                                 &row.record, NULL);
        if (err == ASSAY_OK) {
            err = check_released(view, &row.record.payload, schedule);
        }
    }
    return err == ASSAY_OK ? check_stands(view, &row.record, schedule) : err;
}

enum assay_err store_schedule_of(struct store_view *view,
                                 const struct store_row *row,
                                 struct store_schedule *schedule_out)
{
    struct store_schedule schedule = {.id = row->record.id, .lsn = row->lsn};
    struct store_stage stage = {.is_dropped = true};
    struct assay_plan plan = {.count = 0};
    enum assay_err err = ASSAY_OK;

    if (assay_plan_read(&row->record, &plan)) {
        err = store_stage_of(view, row, &stage);
    }
    if (err == ASSAY_OK && !stage.is_dropped) {
        err = judge_plan(view, &plan, &schedule);
    }
    if (schedule.state == STORE_SCHEDULE_SET &&
        store_restored_suspends(view, &schedule.id)) {
        schedule.state = STORE_SCHEDULE_STOPPED;
        schedule.is_restored = true;
    }
    if (err == ASSAY_OK) {
        *schedule_out = schedule;
    }
    return err;
}

bool store_schedule_is_restored(struct store_view *view,
                                const struct assay_record *record)
{
    struct store_schedule schedule;
    struct store_row row;

    if (record->payload.kind != ASSAY_KIND_SCHEDULE ||
        !store_restored_suspends(view, &record->id)) {
        return false;
    }
    return store_view_by_id(view, &record->id, &row) != ASSAY_OK ||
           store_schedule_of(view, &row, &schedule) != ASSAY_OK ||
           schedule.is_restored;
}

enum assay_err store_schedule_find(struct store_view *view,
                                   const struct assay_id *on,
                                   const struct assay_authority *member,
                                   struct store_schedule *schedule_out)
{
    struct store_schedule schedule = {.state = STORE_SCHEDULE_OVER};
    struct store_stage stage;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && schedule.state == STORE_SCHEDULE_OVER) {
        err = store_refs_next(view, on, ASSAY_KIND_SCHEDULE, &cursor, &row);
        if (err == ASSAY_OK) {
            err = store_stage_of(view, &row, &stage);
        }
        if (err == ASSAY_OK && !stage.is_dropped &&
            assay_id_equal(&stage.author->team, &member->team)) {
            err = store_schedule_of(view, &row, &schedule);
        }
    }
    if (err == ASSAY_OK) {
        *schedule_out = schedule;
    }
    return err;
}

bool store_schedule_names(struct store_view *view,
                          const struct store_schedule *schedule,
                          uint64_t relation, const struct assay_id *id)
{
    struct assay_plan plan;
    struct store_row row;

    if (store_view_by_lsn(view, schedule->lsn, &row) != ASSAY_OK ||
        !assay_plan_read(&row.record, &plan)) {
        return false;
    }
    for (size_t i = 0; i < plan.count; i++) {
        if (assay_record_parse(plan.items[i].envelope, plan.items[i].body,
                               &row.record, NULL) == ASSAY_OK &&
            assay_record_names(&row.record, relation, id)) {
            return true;
        }
    }
    return false;
}

bool store_schedule_releases(struct store_view *view,
                             const struct store_schedule *schedule,
                             const struct assay_id *id)
{
    return store_schedule_names(view, schedule, ASSAY_REL_RELEASES, id);
}

/* Adds the publish records of a schedule that is the retracted record, or would
 * publish it. */
static enum assay_err add_cancelled(struct store_view *view,
                                    const struct store_row *row,
                                    const struct assay_record *retracted,
                                    struct store_cancelled *cancelled)
{
    struct store_schedule schedule;
    struct assay_record planned;
    struct assay_plan plan;
    enum assay_err err = store_schedule_of(view, row, &schedule);

    if (err != ASSAY_OK || schedule.state == STORE_SCHEDULE_OVER ||
        !assay_plan_read(&row->record, &plan) ||
        (!assay_id_equal(&schedule.id, &retracted->id) &&
         !store_schedule_releases(view, &schedule, &retracted->id))) {
        return err;
    }
    for (size_t i = 0; err == ASSAY_OK && i < plan.count; i++) {
        err = assay_record_parse(plan.items[i].envelope, plan.items[i].body,
                                 &planned, NULL);
        if (err == ASSAY_OK && planned.payload.kind == ASSAY_KIND_PUBLISH &&
            cancelled->count < ASSAY_PLAN_MAX) {
            cancelled->ids[cancelled->count++] = planned.id;
        }
    }
    return err;
}

static enum assay_err add_cancelled_on(struct store_view *view,
                                       const struct assay_id *on,
                                       const struct assay_record *retracted,
                                       struct store_cancelled *cancelled)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(view, on, ASSAY_KIND_SCHEDULE, &cursor,
                                  &row)) == ASSAY_OK) {
        err = add_cancelled(view, &row, retracted, cancelled);
    }
    return assay_allow_not_found(err);
}

enum assay_err store_schedule_cancelled(struct store_view *view,
                                        const struct store_row *row,
                                        struct store_cancelled *cancelled_out)
{
    struct store_cancelled cancelled = {.count = 0};
    struct assay_id id = row->record.id;
    struct store_row step;
    enum assay_err err = ASSAY_OK;

    for (int i = 0; err == ASSAY_OK && i <= CHECK_STEPS_MAX; i++) {
        err = add_cancelled_on(view, &id, &row->record, &cancelled);
        if (err == ASSAY_OK) {
            err = store_view_by_id(view, &id, &step);
        }
        const struct assay_id *on =
            err == ASSAY_OK ? assay_record_about(&step.record, ASSAY_REL_ON)
                            : NULL;
        if (on == NULL) {
            break;
        }
        id = *on;
    }
    err = assay_allow_not_found(err);
    if (err == ASSAY_OK) {
        *cancelled_out = cancelled;
    }
    return err;
}

enum assay_err store_schedule_next(struct store_ledger *ledger,
                                   uint64_t *cursor_lsn,
                                   struct store_schedule *schedule_out)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_schedule schedule = {.state = STORE_SCHEDULE_OVER};
    struct store_view *view = NULL;
    struct store_row row;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    while (err == ASSAY_OK && schedule.state != STORE_SCHEDULE_SET) {
        err = store_list_next(view, &query, cursor_lsn, &row);
        if (err == ASSAY_OK) {
            err = store_schedule_of(view, &row, &schedule);
        }
    }
    store_view_end(view);
    if (err == ASSAY_OK) {
        *schedule_out = schedule;
    }
    return err;
}

static enum assay_err put_plan(struct store_batch *batch,
                               const struct assay_record *schedule)
{
    uint8_t body[ASSAY_RECORD_MAX];
    struct assay_record record = *schedule;
    struct assay_plan plan;
    uint64_t lsn = 0;
    bool has_new_body = false;
    enum assay_err err = ASSAY_OK;

    /* Rows move while a batch writes. */
    memcpy(body, schedule->body.data, schedule->body.len);
    record.body.data = body;
    if (!assay_plan_read(&record, &plan)) {
        return ASSAY_E_NOT_FOUND;
    }
    for (size_t i = 0; err == ASSAY_OK && i < plan.count; i++) {
        err = assay_record_open(plan.items[i].envelope, plan.items[i].body,
                                &record, NULL);
        if (err == ASSAY_OK) {
            err = store_batch_put(batch, &record, &lsn, &has_new_body);
        }
        err = err == ASSAY_E_EXISTS ? ASSAY_OK : err;
    }
    return err;
}

/* RECORDS 12.3: "A node that has the plan MUST store all its records in one
 * step once the plan's time has come, unless they would fall, or the schedule
 * or a record that the plan releases is dropped (as defined below)." */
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
                  ? put_plan(batch, &row.record)
                  : ASSAY_E_NOT_FOUND;
    }
    return store_batch_end(batch, err);
}
