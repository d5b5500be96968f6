/* SPDX-License-Identifier: Apache-2.0 */
#include "finish.h"

#include "../lists.h"
#include "../public/cover.h"
#include "protocol/rules/trace.h"
#include "publish.h"
#include "system/array.h"

/* At its hour, each plan becomes a head of its author's log. The other heads
 * are for the member's own work. */
#define SCHEDULES_MAX (ASSAY_HEADS_MAX - ASSAY_PREV_MAX)

/* Adds the verdicts that wait on the parts of a claim, and then on itself. */
static void add_waiting_parts(struct store_act *act,
                              const struct assay_id *whole,
                              struct assay_buffer *ids)
{
    struct store_target link;
    uint64_t cursor = 0;

    while (store_act_next_own(act, whole, ASSAY_KIND_LINK, &cursor, &link)) {
        const struct assay_id *part = assay_trace_part(&link.row.record, whole);

        if (part != nullptr) {
            store_act_add_waiting(act, part, ids);
        }
    }
    /* A schedule is on one claim. */
    (void)store_act_need(act, act->at_s == 0 || ids->len == 0,
                         STORE_REFUSAL_NOT_FOR_LATER, nullptr);
    store_act_add_waiting(act, whole, ids);
}

static void check_uncovered(struct store_act *act, const struct assay_id *id)
{
    const struct store_cover cover =
        store_cover_of(store_act_view(act), &act->by.team, id);

    (void)store_act_need(act, !cover.is_taken_down && !cover.is_hidden,
                         STORE_REFUSAL_COVERED, id);
}

/* A draft whose schedule has ended goes out only if it is named. */
static void check_unnamed(struct store_act *act,
                          const struct assay_record *verdict)
{
    struct store_schedule schedule;

    check_uncovered(act, &verdict->id);
    if (store_act_found(act, store_schedule_of_draft(store_act_view(act),
                                                     &act->by.team, verdict,
                                                     &schedule))) {
        act->outcome.scheduled_s = schedule.at_s;
        (void)store_act_need(act, schedule.state == STORE_SCHEDULE_SET,
                             STORE_REFUSAL_RESERVED_DRAFT, &verdict->id);
        (void)store_act_need(act, act->at_s != 0, STORE_REFUSAL_SCHEDULED,
                             &schedule.id);
    }
}

static void check_schedule_count(struct store_act *act, uint64_t count)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_view *view = store_act_view(act);
    struct store_schedule schedule;
    struct store_row row;
    uint64_t lsn = 0;

    while (store_act_found(act, store_list_next(view, &query, &lsn, &row))) {
        count +=
            assay_id_equal(assay_record_log(&row.record), &act->by.grant) &&
            store_act_ok(act, store_schedule_of(view, &row, &schedule)) &&
            schedule.state == STORE_SCHEDULE_SET;
    }
    (void)store_act_need(act, count < SCHEDULES_MAX,
                         STORE_REFUSAL_TOO_MANY_SCHEDULES, nullptr);
}

/* Returns whether the verdict is published now. */
static bool settle(struct store_act *act, const struct assay_id *id,
                   const struct store_finishing *how, bool is_named)
{
    struct store_approvals approvals;
    struct store_target verdict;

    if (!store_act_find(act, id, ASSAY_KIND_VERDICT, &verdict) ||
        !store_act_ok(act, store_stage_approvals(
                               store_act_view(act), id,
                               verdict.item.validity.authority, &approvals))) {
        return false;
    }
    const bool has_approved = store_approvals_have(&approvals, &act->by);

    if (!is_named) {
        check_unnamed(act, &verdict.row.record);
    } else if (approvals.lacking > 0 &&
               (has_approved || store_act_is_own_work(act, &verdict.item))) {
        return false;
    }
    if (approvals.lacking == 0 || has_approved || !how->approves) {
        store_act_publish(act, id);
        return true;
    }
    store_act_approve(act, id, how->note);
    return approvals.lacking == 1 && act->by.role == ASSAY_ROLE_EDITOR;
}

/* The whole goes out last, and takes the links to its published parts along. */
static void settle_all(struct store_act *act, const struct assay_id *whole,
                       const struct store_finishing *how, bool is_named)
{
    const uint64_t lsn = store_view_last_lsn(store_act_view(act));
    struct assay_buffer list = {};
    struct store_target claim;
    bool is_settled = true;

    add_waiting_parts(act, whole, &list);
    const struct assay_id *ids = system_array_items(&list);

    for (size_t i = 0; i < list.len / sizeof(*ids); i++) {
        is_settled &= settle(act, &ids[i], how, is_named);
    }
    if (list.len > 0 && is_settled && store_act_find(act, whole, 0, &claim) &&
        claim.item.is_waiting) {
        const struct assay_id last = act->outcome.id;

        store_act_publish(act, whole);
        act->outcome.id = last;
    }
    (void)store_act_need(act, store_view_last_lsn(store_act_view(act)) > lsn,
                         STORE_REFUSAL_NOTHING_WAITS, whole);
    act->outcome.subject = *whole;
    assay_buffer_clear(&list);
}

void store_act_approve_whole(struct store_act *act,
                             const struct assay_id *whole,
                             struct assay_bytes note)
{
    settle_all(act, whole,
               &(struct store_finishing){.approves = true, .note = note}, true);
}

void store_act_finish(struct store_act *act, const struct assay_id *claim,
                      const struct store_finishing *how)
{
    if (store_act_has(act, claim, ASSAY_KIND_CLAIM)) {
        check_uncovered(act, claim);
        settle_all(act, claim, how, false);
    }
    if (act->err == ASSAY_OK && act->at_s != 0) {
        check_schedule_count(act, how->unstored_count);
    }
}
