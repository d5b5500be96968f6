/* SPDX-License-Identifier: Apache-2.0 */
#include "cancel.h"

#include "../chain/version.h"
#include "../chain/wordings.h"
#include "../desk/schedule.h"
#include "../handle.h"
#include "../lists.h"
#include "../log.h"
#include "../public/cover.h"
#include "../public/removal.h"
#include "../refs.h"
#include "protocol/rules/overtaken.h"

#include <string.h>

#define STALE "The check has changed since it was scheduled."
#define ENDED "The publication was cancelled."
#define MOVED "The check was scheduled anew."

static bool find_own(struct store_act *act, struct store_target *target,
                     struct store_schedule *schedule_out)
{
    struct store_view *view = store_act_view(act);
    struct store_log log;

    return store_act_ok(
               act, store_log_find(view, assay_record_log(&target->row.record),
                                   &log)) &&
           assay_id_equal(&log.team, &act->by.team) &&
           store_act_ok(act,
                        store_schedule_of(view, &target->row, schedule_out)) &&
           schedule_out->state != STORE_SCHEDULE_OVER &&
           store_act_ok(act, store_item_fill(view, &target->row, false,
                                             &target->item)) &&
           store_act_is_own(act, &target->item);
}

static void cancel(struct store_act *act, const struct store_target *target,
                   const struct store_schedule *schedule, const char *reason)
{
    struct store_draft retraction =
        store_draft_on(ASSAY_KIND_RETRACT, &schedule->id);

    act->outcome.ended = schedule->id;
    act->outcome.ended_s = schedule->at_s;
    if (!store_act_may_retract(act, &target->item)) {
        act->outcome.hints |= STORE_HINT_NOT_CANCELLED;
        return;
    }
    act->outcome.hints |=
        strcmp(reason, MOVED) == 0 ? STORE_HINT_MOVED : STORE_HINT_CANCELLED;
    (void)store_act_put_note(act, &retraction, assay_bytes_of(reason));
}

static bool is_down(struct store_view *view, const struct assay_id *team,
                    const struct assay_id *id)
{
    return store_cover_of(view, team, id).is_taken_down;
}

/* Whether the batch takes down the claim that a schedule is on, or a record
 * that its plan's verdict replaces or cites. */
static bool takes_down(struct store_act *act, struct store_view *before,
                       const struct store_target *target,
                       const struct store_schedule *schedule)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_TAKEDOWN};
    const struct assay_id *on =
        assay_record_about(&target->row.record, ASSAY_REL_ON);
    struct store_view *view = store_act_view(act);
    const struct assay_id *team = &act->by.team;
    uint64_t lsn = store_view_last_lsn(before);
    struct assay_id wording;
    struct store_row row;
    bool is_found = false;

    while (on != NULL && !is_found &&
           store_act_found(act, store_list_next(view, &query, &lsn, &row))) {
        const struct assay_id *down =
            assay_record_about(&row.record, ASSAY_REL_ON);

        is_found =
            (down != NULL && store_schedule_builds_on(view, schedule, down)) ||
            (store_act_found(act, store_wordings_public(view, on, &wording)) &&
             is_down(view, team, &wording) && !is_down(before, team, &wording));
    }
    return is_found;
}

/* A checker may have made the plan stale already, without cancelling it. */
static bool replaces_base(struct store_act *act, struct store_view *before,
                          const struct store_schedule *schedule)
{
    struct store_view *view = store_act_view(act);
    enum store_version_state then = STORE_VERSION_NONE;
    enum store_version_state now = STORE_VERSION_NONE;
    struct assay_record verdict;
    struct store_row base;

    return store_schedule_planned(view, schedule, ASSAY_KIND_VERDICT,
                                  &verdict) &&
           assay_overtaken_base(&verdict) != NULL &&
           store_act_found(act, store_view_by_id(before,
                                                 assay_overtaken_base(&verdict),
                                                 &base)) &&
           store_act_ok(act,
                        store_version_state(before, &base.record, &then)) &&
           store_act_ok(act, store_version_state(view, &base.record, &now)) &&
           then != now;
}

static bool is_ended(struct store_act *act, const struct store_target *target,
                     const struct store_schedule *schedule)
{
    struct store_ledger *ledger = store_view_ledger(store_act_view(act));
    struct store_view *before = NULL;
    struct store_schedule then;
    struct store_row row;
    const bool has_ended =
        store_act_ok(act, store_view_begin(ledger, STORE_NOW, &before)) &&
        store_act_found(act, store_view_by_id(before, &schedule->id, &row)) &&
        store_act_ok(act, store_schedule_of(before, &row, &then)) &&
        ((schedule->is_stale &&
          (!then.is_stale || replaces_base(act, before, schedule))) ||
         takes_down(act, before, target, schedule));

    store_view_end(before);
    return has_ended;
}

bool store_act_has_stopped(struct store_act *act,
                           const struct store_schedule *schedule)
{
    struct store_ledger *ledger = store_view_ledger(store_act_view(act));
    struct store_view *before = nullptr;
    struct store_schedule then;
    struct store_row row;
    const bool has_stopped =
        schedule->is_stale &&
        store_act_ok(act, store_view_begin(ledger, STORE_NOW, &before)) &&
        store_act_found(act, store_view_by_id(before, &schedule->id, &row)) &&
        store_act_ok(act, store_schedule_of(before, &row, &then)) &&
        then.state == STORE_SCHEDULE_SET;

    store_view_end(before);
    return has_stopped;
}

void store_act_cancel_stale(struct store_act *act)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_schedule schedule;
    struct store_target target;
    uint64_t lsn = 0;

    while (act->err == ASSAY_OK && act->schedule_lsn == 0 &&
           store_act_found(act, store_list_next(store_act_view(act), &query,
                                                &lsn, &target.row))) {
        if (find_own(act, &target, &schedule) &&
            is_ended(act, &target, &schedule)) {
            cancel(act, &target, &schedule, STALE);
        }
    }
}

static void cancel_on(struct store_act *act, const struct assay_id *on,
                      const char *reason)
{
    struct store_schedule schedule;
    struct store_target target;
    uint64_t lsn = 0;

    while (store_act_found(act, store_refs_next(store_act_view(act), on,
                                                ASSAY_KIND_SCHEDULE, &lsn,
                                                &target.row))) {
        if (find_own(act, &target, &schedule)) {
            cancel(act, &target, &schedule, reason);
        }
    }
}

/* Cancels the schedules of the check that a record is a part of. */
static void cancel_check(struct store_act *act, const struct assay_id *part,
                         const char *reason)
{
    struct store_wordings wordings;
    struct assay_id claim;

    if (store_act_found(
            act, store_removal_claim_of(store_act_view(act), part, &claim)) &&
        store_act_found(act, store_wordings_find(store_act_view(act), &claim,
                                                 STORE_FOR_DESK, &wordings))) {
        for (size_t i = 0; i < wordings.all.count; i++) {
            cancel_on(act, &wordings.all.claims[i].id, reason);
        }
    }
}

void store_act_cancel_check(struct store_act *act, const struct assay_id *claim)
{
    cancel_check(act, claim, ENDED);
}

void store_act_cancel_others(struct store_act *act, const struct assay_id *id)
{
    struct store_target named;

    if (!store_act_find(act, id, ASSAY_KIND_SCHEDULE, &named)) {
        return;
    }
    const struct assay_id on =
        *assay_record_about(&named.row.record, ASSAY_REL_ON);

    cancel_on(act, &on, ENDED);
    cancel_check(act, &on, ENDED);
    (void)store_act_need(act,
                         (act->outcome.hints & STORE_HINT_NOT_CANCELLED) == 0,
                         STORE_REFUSAL_NOT_THE_AUTHOR, &act->outcome.ended);
}

/* A further source doesn't take the place of its check's verdict. */
static void cancel_earlier(struct store_act *act, const struct assay_id *id)
{
    struct store_schedule own;
    struct store_target target;

    if (!store_act_find(act, id, 0, &target)) {
        return;
    }
    if (target.row.record.payload.kind == ASSAY_KIND_VERDICT) {
        if (target.item.is_waiting) {
            cancel_check(act, id, MOVED);
        }
    } else if (store_act_found(act, store_schedule_of_draft(
                                        store_act_view(act), &act->by.team,
                                        &target.row.record, &own)) &&
               !store_schedule_planned(store_act_view(act), &own,
                                       ASSAY_KIND_VERDICT,
                                       &target.row.record) &&
               store_act_find(act, &own.id, 0, &target) &&
               find_own(act, &target, &own)) {
        cancel(act, &target, &own, MOVED);
    }
}

/* Once its hour has passed, a stale plan keeps no embargo. */
static void cancel_lapsed(struct store_act *act, const struct assay_id *id)
{
    struct store_schedule schedule;
    struct store_target target;

    if (store_act_find(act, id, 0, &target) &&
        store_act_found(
            act, store_schedule_of_draft(store_act_view(act), &act->by.team,
                                         &target.row.record, &schedule)) &&
        schedule.is_stale && schedule.at_s <= act->now_s &&
        store_act_find(act, &schedule.id, 0, &target) &&
        store_act_may_retract(act, &target.item)) {
        cancel(act, &target, &schedule, STALE);
    }
}

void store_act_make_way(struct store_act *act, const struct assay_id *id)
{
    if (act->at_s == 0) {
        cancel_lapsed(act, id);
    } else if (act->schedule_lsn == 0) {
        cancel_earlier(act, id);
    }
    store_act_cancel_stale(act);
}
