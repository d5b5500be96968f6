/* SPDX-License-Identifier: Apache-2.0 */
#include "publish.h"

#include "../chain/withheld.h"
#include "../chain/wordings.h"
#include "../handle.h"
#include "../public/late_list.h"
#include "../public/removal.h"
#include "../publish/bundle.h"
#include "../publish/release.h"
#include "../refs.h"
#include "cancel.h"
#include "finish.h"
#include "old_words.h"
#include "protocol/rules/holding.h"
#include "servers.h"
#include "sources.h"
#include "system/array.h"

/* Ids in one publish record. The rest of its room is for the removals. */
#define ADMITS_MAX 32

static bool stays_in_desk(uint64_t kind)
{
    return kind == ASSAY_KIND_MEMBER || kind == ASSAY_KIND_SCHEDULE ||
           kind == ASSAY_KIND_NOTE || kind == ASSAY_KIND_DRAFT;
}

static bool is_server_away(struct store_act *act)
{
    struct store_servers servers = {};
    const bool is_away =
        store_act_ok(act, store_servers_read(store_act_view(act), &act->by.team,
                                             &servers)) &&
        store_servers_are_away(&servers);

    store_servers_clear(&servers);
    return is_away;
}

static bool is_allowed(struct store_act *act, const struct store_release *plan)
{
    const bool is_scheduled = plan->reason == STORE_REFUSAL_SCHEDULED;

    act->outcome.signoffs_lacking = plan->approvals.lacking;
    act->outcome.scheduled_s = plan->schedule.at_s;
    if (act->err == ASSAY_OK) {
        act->outcome.field = plan->field;
    }
    return store_act_need(act, plan->reason == STORE_ALLOWED, plan->reason,
                          is_scheduled ? &plan->schedule.id : &plan->culprit) &&
           store_act_need(act, act->at_s == 0 || act->at_s > act->now_s,
                          STORE_REFUSAL_PAST, NULL) &&
           store_act_need(act, act->at_s == 0 || !is_server_away(act),
                          STORE_REFUSAL_SERVER_AWAY, NULL);
}

/* A publish record is not marked, though it names drafts. */
static struct assay_id write_publish(struct store_act *act,
                                     struct store_draft *record)
{
    struct store_body body;

    assay_note_write(&(struct assay_note){ASSAY_BYTES_NONE}, body.salt,
                     store_body_begin(&body));
    (void)store_act_ok(act,
                       assay_cbor_writer_finish(&body.writer, &record->body));
    (void)store_act_ok(act, store_removal_acknowledge(store_act_view(act),
                                                      &act->by.team, record));
    const struct assay_id id = store_act_write(act, record);

    record->body = ASSAY_BYTES_NONE;
    return id;
}

static struct assay_id release_keeping(struct store_act *act,
                                       const struct assay_id *id, bool is_asked,
                                       const struct store_schedule *kept)
{
    /* A plan is tested again at its hour, when nothing is fresh. */
    struct store_release plan = {
        .fresh_lsn = act->at_s == 0 ? act->begin_lsn : 0, .kept = kept};
    struct assay_id last = {{0}};

    store_act_make_way(act, id);
    if (act->err == ASSAY_OK) {
        act->err = is_asked ? store_release_plan(store_act_view(act), &act->by,
                                                 id, &plan)
                            : store_release_after_signoff(store_act_view(act),
                                                          &act->by, id, &plan);
        if (plan.reason == STORE_ALLOWED) {
            store_act_check_parts(act, &plan);
        }
        last = store_act_release(act, &plan);
    }
    if (plan.records.count > 0) {
        act->outcome.subject = plan.check;
        act->outcome.has_subject = true;
    }
    store_lsn_set_clear(&plan.records);
    return last;
}

static struct assay_id release_with(struct store_act *act,
                                    const struct assay_id *id, bool is_asked)
{
    return release_keeping(act, id, is_asked, nullptr);
}

void store_act_add_waiting(struct store_act *act, const struct assay_id *claim,
                           struct assay_buffer *ids)
{
    struct store_view *view = store_act_view(act);
    struct store_stage stage;
    struct store_row row;
    struct assay_id stale;
    const size_t len = ids->len;
    bool has_stale = false;
    uint64_t cursor = 0;

    while (store_act_found(act, store_refs_next(view, claim, ASSAY_KIND_VERDICT,
                                                &cursor, &row)) &&
           store_act_ok(act, store_stage_of(view, &row, &stage))) {
        if (!stage.waits || stage.is_dropped ||
            !assay_record_is_on(&row.record, claim) ||
            !assay_id_equal(&stage.author->team, &act->by.team)) {
            continue;
        }
        if (store_act_is_stale(act, &row.record)) {
            stale = row.record.id;
            has_stale = true;
        } else {
            SYSTEM_ARRAY_ADD(ids, row.record.id);
        }
    }
    if (has_stale && ids->len == len) {
        SYSTEM_ARRAY_ADD(ids, stale);
    }
    (void)store_act_ok(act, assay_buffer_err(ids));
    (void)store_act_need(act, ids->len - len <= sizeof(*claim),
                         STORE_REFUSAL_SEVERAL_VERDICTS, claim);
}

/* Finds the schedule that has or had a record. */
static bool find_schedule(struct store_act *act, const struct assay_id *id,
                          struct store_schedule *schedule_out)
{
    struct store_target draft;

    return store_act_find(act, id, 0, &draft) && draft.item.is_waiting &&
           store_act_found(
               act, store_schedule_of_draft(store_act_view(act), &act->by.team,
                                            &draft.row.record, schedule_out));
}

/* The member's remark, if her sign-off of a verdict is only in a plan. An app
 * signs no words that it has not sent. */
static struct assay_bytes planned_note(struct store_act *act,
                                       const struct assay_id *verdict,
                                       struct assay_buffer *copy)
{
    struct store_schedule schedule;
    struct assay_record signoff;
    struct assay_note note;

    if (act->secret == NULL || !find_schedule(act, verdict, &schedule) ||
        !store_schedule_planned(store_act_view(act), &schedule,
                                ASSAY_KIND_ENDORSE, &signoff) ||
        !assay_record_is_on(&signoff, verdict) ||
        !assay_key_equal(&signoff.key, &act->by.key) ||
        signoff.body.data == NULL ||
        assay_note_read(ASSAY_KIND_ENDORSE, signoff.body, &note, NULL) !=
            ASSAY_OK ||
        note.text.len == 0) {
        return ASSAY_BYTES_NONE;
    }
    assay_buffer_add(copy, note.text);
    (void)store_act_ok(act, assay_buffer_err(copy));
    return assay_buffer_bytes(copy);
}

static void approve(struct store_act *act, const struct store_item *verdict,
                    struct assay_bytes note)
{
    const struct assay_id id = verdict->id;
    struct store_draft approval = store_draft_on(ASSAY_KIND_ENDORSE, &id);
    struct assay_buffer remark = {0};
    struct store_schedule schedule;

    (void)store_act_need(act, store_act_is_own(act, verdict),
                         STORE_REFUSAL_OTHER_DESK, &id);
    (void)store_act_need(act, !store_act_is_own_work(act, verdict),
                         STORE_REFUSAL_OWN_VERDICT, &id);
    /* A draft is refused with its publication, which may have more to say. */
    (void)store_act_need(act, verdict->is_waiting || !verdict->is_overtaken,
                         STORE_REFUSAL_OVERTAKEN, &id);
    if (act->by.role != ASSAY_ROLE_EDITOR) {
        act->outcome.hints |= STORE_HINT_NO_SIGNOFF;
    }
    if (note.data == NULL) {
        note = planned_note(act, &id, &remark);
    }
    store_act_make_way(act, &id);
    store_act_put_once(act, &approval, note);
    if (!act->outcome.is_repeat) {
        (void)release_with(act, &id, act->at_s != 0);
    } else if (find_schedule(act, &id, &schedule) &&
               store_schedule_releases(store_act_view(act), &schedule,
                                       &act->outcome.id)) {
        /* A node that missed the cancellation has stored the planned one. */
        act->outcome.is_repeat = false;
        act->outcome.id = release_with(act, &id, true);
    }
    assay_buffer_clear(&remark);
}

struct assay_id store_act_release(struct store_act *act,
                                  struct store_release *plan)
{
    struct assay_id last = {{0}};

    if (!is_allowed(act, plan)) {
        return last;
    }
    store_lsn_set_sort(&plan->records);
    if (act->outcome.released_count == 0) {
        act->outcome.first_release_lsn =
            store_view_last_lsn(store_act_view(act)) + 1;
    }
    for (size_t next = 0; act->err == ASSAY_OK && next < plan->records.count;) {
        struct store_draft record = {.kind = ASSAY_KIND_PUBLISH};

        act->err = store_release_next_record(store_act_view(act), plan, &next,
                                             &record);
        last = write_publish(act, &record);
        act->outcome.has_public = true;
    }
    store_act_retract_edited(act, &plan->records);
    act->outcome.released_count += plan->records.count;
    return last;
}

void store_act_publish_new(struct store_act *act, const struct assay_id *id)
{
    struct store_target target;

    if (store_act_is_publishing(act) && store_act_find(act, id, 0, &target) &&
        assay_holding_is_marked(&target.row.record)) {
        (void)release_with(act, &target.item.id, true);
    }
}

void store_act_publish_entered(struct store_act *act)
{
    const struct assay_id id = act->outcome.id;

    if (act->at_s == 0) {
        store_act_publish_new(act, &id);
    }
}

bool store_act_finishes(const struct store_act *act)
{
    return act->holds_unfinished && !act->makes_drafts;
}

/* Whether the act has written a draft that needs nobody else to go out. */
static bool may_schedule(struct store_act *act, struct store_target *draft_out)
{
    if (act->err != ASSAY_OK || store_act_is_publishing(act) ||
        !assay_holding_may_release(&act->by) ||
        !store_act_found(act,
                         store_item_find(store_act_view(act), &act->outcome.id,
                                         &draft_out->row, &draft_out->item))) {
        return false;
    }
    const uint64_t kind = draft_out->row.record.payload.kind;

    return draft_out->item.is_waiting && draft_out->row.lsn > act->begin_lsn &&
           (kind == ASSAY_KIND_CLAIM ||
            (kind == ASSAY_KIND_VERDICT && act->by.signoffs == 0));
}

void store_act_settle_schedules(struct store_act *act)
{
    struct store_schedule schedule;
    struct store_target draft;

    if (may_schedule(act, &draft) &&
        find_schedule(act, &act->outcome.id, &schedule) &&
        schedule.at_s > act->now_s && store_act_has_stopped(act, &schedule)) {
        act->at_s = schedule.at_s;
        (void)release_keeping(act, &act->outcome.id, true, &schedule);
    }
    store_act_cancel_stale(act);
}

void store_act_let_out_check(struct store_act *act, const struct assay_id *part)
{
    struct store_view *view = store_act_view(act);
    struct store_visibility room = {
        .ledger = store_view_ledger(view), .view = view, .team = &act->by.team};
    struct assay_buffer found = {0};
    struct assay_buffer ids = {0};
    struct assay_id claim;

    if (store_act_found(act, store_removal_claim_of(view, part, &claim))) {
        store_late_list_check(&room, &act->by.team, &claim, &found);
    }
    const struct store_late_item *items = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*items); i++) {
        if (items[i].needs_editor) {
            SYSTEM_ARRAY_ADD(&ids, items[i].id);
        }
    }
    assay_buffer_clear_for(&found, &ids);
    (void)store_act_ok(act, room.err);
    (void)store_act_ok(act, assay_buffer_err(&ids));
    store_visibility_clear(&room);
    store_act_let_out(act, (struct store_ids){system_array_items(&ids),
                                              ids.len / sizeof(claim)});
    assay_buffer_clear(&ids);
}

void store_act_approve(struct store_act *act, const struct assay_id *id,
                       struct assay_bytes note)
{
    struct store_target target;

    if (!store_act_find(act, id, 0, &target)) {
        return;
    }
    const uint64_t kind = target.row.record.payload.kind;

    if (kind == ASSAY_KIND_CLAIM) {
        store_act_approve_whole(act, id, note);
    } else if (kind == ASSAY_KIND_PAGE_NOTICE) {
        act->outcome.id = release_with(act, id, true);
    } else if (store_act_need(act, kind == ASSAY_KIND_VERDICT,
                              STORE_REFUSAL_WRONG_KIND, id)) {
        approve(act, &target.item, note);
    }
}

/* A scheduled edit may be on a wording that waits, too. */
static struct assay_id wording_to_publish(struct store_act *act,
                                          const struct store_target *named)
{
    const struct assay_id id = named->item.id;
    struct store_wordings wordings;
    struct store_schedule schedule;
    struct assay_buffer verdicts = {0};

    if (named->row.record.payload.kind != ASSAY_KIND_CLAIM ||
        named->item.is_waiting ||
        !store_act_ok(act, store_wordings_find(store_act_view(act), &id,
                                               STORE_FOR_DESK, &wordings)) ||
        !store_is_draft(store_act_view(act), &wordings.current)) {
        return id;
    }
    store_act_add_waiting(act, &id, &verdicts);
    const bool has_own = verdicts.len > 0;

    store_act_add_waiting(act, &wordings.current, &verdicts);
    const bool is_meant =
        !has_own &&
        find_schedule(act,
                      verdicts.len > 0 ? system_array_items(&verdicts)
                                       : &wordings.current,
                      &schedule);

    assay_buffer_clear(&verdicts);
    return is_meant ? wordings.current : id;
}

/* To move a plan of an earlier release, its verdict has to be a draft first. */
static void put_planned_verdict(struct store_act *act,
                                const struct assay_id *claim)
{
    struct store_schedule schedule;

    if (act->at_s != 0 && act->secret != NULL &&
        store_act_found(act, store_schedule_find(store_act_view(act), claim,
                                                 &act->by, &schedule))) {
        (void)store_act_ok(
            act, store_schedule_put_verdict(act->batch, &schedule.id));
    }
}

/* Whether a scheduled verdict lacks just the sign-off that its plan has, and
 * the member can give that anew. */
static bool moves_signoff(struct store_act *act, const struct assay_id *id,
                          struct store_target *verdict_out)
{
    struct store_approvals approvals;
    struct store_schedule schedule;

    return act->at_s != 0 && act->by.role == ASSAY_ROLE_EDITOR &&
           find_schedule(act, id, &schedule) &&
           schedule.state != STORE_SCHEDULE_OVER &&
           store_schedule_releases(store_act_view(act), &schedule, id) &&
           store_act_find(act, id, 0, verdict_out) &&
           verdict_out->row.record.payload.kind == ASSAY_KIND_VERDICT &&
           store_act_ok(
               act, store_stage_approvals(store_act_view(act), id,
                                          verdict_out->item.validity.authority,
                                          &approvals)) &&
           approvals.lacking == 1 &&
           !store_act_is_own_work(act, &verdict_out->item) &&
           !store_approvals_have(&approvals, &act->by);
}

void store_act_publish(struct store_act *act, const struct assay_id *id)
{
    struct assay_buffer verdicts = {0};
    struct store_target target;

    if (!store_act_find(act, id, 0, &target) ||
        !store_act_need(act, !stays_in_desk(target.row.record.payload.kind),
                        STORE_REFUSAL_STAYS_INSIDE, id)) {
        return;
    }
    const struct assay_id named = wording_to_publish(act, &target);

    put_planned_verdict(act, &named);
    store_act_add_waiting(act, &named, &verdicts);
    const struct assay_id *draft =
        verdicts.len > 0 ? system_array_items(&verdicts) : &named;

    if (moves_signoff(act, draft, &target)) {
        approve(act, &target.item, ASSAY_BYTES_NONE);
    } else if (act->err == ASSAY_OK) {
        act->outcome.id = release_with(act, draft, true);
    }
    assay_buffer_clear(&verdicts);
}

void store_act_let_out(struct store_act *act, struct store_ids late)
{
    (void)store_act_need(act, assay_holding_may_release(&act->by),
                         STORE_REFUSAL_MAY_NOT_PUBLISH, NULL);
    (void)store_act_need(act, late.count > 0, STORE_REFUSAL_NOTHING_LATE, NULL);
    for (size_t next = 0; act->err == ASSAY_OK && next < late.count;) {
        struct store_draft record = {.kind = ASSAY_KIND_PUBLISH};

        for (size_t end = next + ADMITS_MAX; next < late.count && next < end;
             next++) {
            store_act_name(act, &record, ASSAY_REL_ADMITS, &late.items[next]);
        }
        act->outcome.id = store_act_put_note(act, &record, ASSAY_BYTES_NONE);
    }
}
