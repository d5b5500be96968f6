/* SPDX-License-Identifier: Apache-2.0 */
#include "last_good.h"

#include "../fact_check/parts.h"
#include "../lists.h"
#include "../log.h"
#include "protocol/kinds/plan.h"
#include "protocol/kinds/team.h"
#include "protocol/rules/ancestry.h"
#include "schedule.h"
#include "system/array.h"

/* The record that follows another in its log, in the same second. */
static enum assay_err find_next(struct store_view *view, struct store_row *row)
{
    const struct assay_id id = row->record.id;
    const uint64_t time_s = row->record.payload.time_s;
    const uint64_t seq = row->record.payload.seq + 1;
    const struct assay_payload *next = &row->record.payload;
    struct store_log_cursor cursor = {seq, 0};
    enum assay_err err;

    do {
        err = store_log_next_row(view, row->log_lsn, &cursor, row);
    } while (err == ASSAY_OK && next->seq == seq &&
             !system_array_has_id(next->prev, next->prev_count, &id));
    return err == ASSAY_OK && (next->seq != seq || next->time_s != time_s)
               ? ASSAY_E_NOT_FOUND
               : err;
}

static struct assay_bytes reason_of(const struct assay_record *record)
{
    struct assay_note note = {ASSAY_BYTES_NONE};

    return record->payload.kind == ASSAY_KIND_RETRACT &&
                   record->body.data != NULL &&
                   assay_note_read(ASSAY_KIND_RETRACT, record->body, &note,
                                   NULL) == ASSAY_OK
               ? note.text
               : ASSAY_BYTES_NONE;
}

static bool retracts_part(struct store_view *view,
                          const struct assay_record *next,
                          const struct store_parts *parts)
{
    const struct assay_id *on = assay_record_about(next, ASSAY_REL_ON);
    struct store_row row;

    return on != NULL && parts->own.count > 0 &&
           store_view_by_id(view, on, &row) == ASSAY_OK &&
           store_lsn_set_has(&parts->own, row.lsn);
}

/* Whether one command writes both. A thief can state any time, so the second
 * has to be a part of the first. */
static bool belongs_to(struct store_view *view, const struct assay_record *next,
                       const struct assay_record *first,
                       const struct store_parts *retracted)
{
    switch (next->payload.kind) {
    case ASSAY_KIND_PUBLISH:
        return assay_record_names(next, ASSAY_REL_RELEASES, &first->id);
    case ASSAY_KIND_LINK:
        return assay_record_is_on(next, &first->id) &&
               assay_record_about(next, ASSAY_REL_REPLACES) != NULL;
    case ASSAY_KIND_CAPTURE:
        return assay_record_names(next, ASSAY_REL_BELONGS_TO, &first->id);
    default:
        return reason_of(first).len > 0 &&
               assay_bytes_equal(reason_of(first), reason_of(next)) &&
               retracts_part(view, next, retracted);
    }
}

/* The parts of what a record retracts, if it does. */
static enum assay_err find_retracted(struct store_view *view,
                                     const struct assay_record *record,
                                     struct store_parts *parts)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);

    return record->payload.kind == ASSAY_KIND_RETRACT && on != NULL
               ? store_parts_gather(view, on, STORE_TO_WITHDRAW, true, parts)
               : ASSAY_OK;
}

/* A large check has several publish records; the last releases the sign-off. */
static enum assay_err move_to_end(struct store_view *view,
                                  struct assay_id *last)
{
    struct store_parts retracted = {0};
    struct store_row first;
    enum assay_err err = store_view_by_id(view, last, &first);
    struct store_row row = first;

    if (err == ASSAY_OK) {
        err = find_retracted(view, &first.record, &retracted);
    }
    while (err == ASSAY_OK && (err = find_next(view, &row)) == ASSAY_OK) {
        if (belongs_to(view, &row.record, &first.record, &retracted)) {
            *last = row.record.id;
        } else if (row.record.payload.kind != ASSAY_KIND_PUBLISH) {
            break;
        }
    }
    store_parts_clear(&retracted);
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err is_kept(struct store_view *view,
                              const struct assay_grant *grant,
                              const struct assay_record *record,
                              bool *is_kept_out)
{
    enum assay_err err = ASSAY_OK;

    *is_kept_out = false;
    for (size_t i = 0;
         err == ASSAY_OK && !*is_kept_out && i < grant->last_count; i++) {
        err = assay_ancestry_is_behind(store_view_logs(view), record,
                                       &grant->last[i], is_kept_out);
    }
    return err;
}

/* A plan is a branch of the log, which no later record may name yet. */
static enum assay_err add_plan(struct store_view *view,
                               const struct store_row *row,
                               struct assay_grant *grant)
{
    struct store_schedule schedule;
    struct assay_plan plan;
    struct assay_id last;
    struct store_row stored;
    bool keeps_schedule = false;
    bool needs_nothing = false;
    enum assay_err err = is_kept(view, grant, &row->record, &keeps_schedule);

    if (err != ASSAY_OK || !keeps_schedule ||
        !assay_plan_read(&row->record, &plan)) {
        return err;
    }
    err = assay_record_id(plan.items[plan.count - 1].envelope, &last);
    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &last, &stored);
    }
    if (err == ASSAY_OK) {
        err = is_kept(view, grant, &stored.record, &needs_nothing);
    } else if (err == ASSAY_E_NOT_FOUND) {
        err = store_schedule_of(view, row, &schedule);
        needs_nothing =
            err == ASSAY_OK && schedule.state == STORE_SCHEDULE_OVER;
    }
    if (err != ASSAY_OK || needs_nothing) {
        return err;
    }
    if (grant->last_count == ASSAY_LAST_MAX) {
        return ASSAY_E_LIMIT;
    }
    grant->last[grant->last_count++] = last;
    return ASSAY_OK;
}

enum assay_err store_last_good_complete(struct store_view *view,
                                        struct assay_grant *grant)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < grant->last_count; i++) {
        err = move_to_end(view, &grant->last[i]);
    }
    while (err == ASSAY_OK &&
           (err = store_list_next(view, &query, &cursor, &row)) == ASSAY_OK) {
        err = add_plan(view, &row, grant);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}
