/* SPDX-License-Identifier: Apache-2.0 */
#include "schedule.h"

#include "../chain/takedown.h"
#include "../chain/withheld.h"
#include "../fact_check/whole.h"
#include "../lists.h"
#include "../log.h"
#include "../refs.h"
#include "../teams/choices.h"
#include "../teams/restored.h"
#include "protocol/record/earlier.h"
#include "protocol/record/grant.h"
#include "protocol/rules/overtaken.h"
#include "stage.h"
#include "stale_draft.h"
#include "system/array.h"

/* A schedule is on a claim, and a sign-off is two steps away from that. */
#define CHECK_STEPS_MAX 2

/* More earlier versions than a draft has. */
#define ORIGINS_MAX 128

static bool is_hidden(struct store_view *view, const struct assay_id *id)
{
    struct store_choice choice;

    return store_choice_get(view, STORE_CHOICE_HIDDEN, id, &choice) == ASSAY_OK;
}

/* Whether a verdict has the words of one that is taken down or hidden without
 * its claim. Whoever did that may not have had the plan. */
static bool uncovers(struct store_view *view, const struct assay_id *team,
                     const struct assay_record *verdict)
{
    const struct assay_id *base = assay_overtaken_base(verdict);
    const struct assay_id *claim = assay_record_about(verdict, ASSAY_REL_ON);
    struct store_takedown takedown;
    struct store_row old;

    return verdict->payload.kind == ASSAY_KIND_VERDICT && base != NULL &&
           claim != NULL && store_view_by_id(view, base, &old) == ASSAY_OK &&
           store_draft_repeats(verdict, &old.record) &&
           ((is_hidden(view, base) && !is_hidden(view, claim)) ||
            store_takedown_by_team(view, base, team, &takedown) == ASSAY_OK);
}

static bool may_not_go_out(struct store_view *view, const struct assay_id *team,
                           const struct assay_record *draft,
                           enum assay_err *err)
{
    return store_is_stale_draft(view, team, draft, err) ||
           uncovers(view, team, draft) ||
           store_whole_holds_back(view, team, draft, &(struct assay_id){});
}

/* Notes whether a planned record, or what it releases, may no longer go out. */
static enum assay_err check_planned(struct store_view *view,
                                    const struct assay_id *team,
                                    const struct assay_record *planned,
                                    struct store_schedule *schedule)
{
    const struct assay_payload *payload = &planned->payload;
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    schedule->is_stale |= may_not_go_out(view, team, planned, &err);
    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        err = payload->about[i].relation == ASSAY_REL_RELEASES
                  ? store_stage_find(view, &payload->about[i].id, &row, &stage)
                  : ASSAY_E_NOT_FOUND;
        schedule->is_stale |=
            err == ASSAY_OK &&
            (stage.is_dropped ||
             (stage.waits && may_not_go_out(view, team, &row.record, &err)));
        err = assay_allow_not_found(err);
    }
    return err;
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

/* If the last record is stored, all are. ASSAY_E_NOT_FOUND if it isn't. */
static enum assay_err find_last(struct store_view *view,
                                const struct assay_plan *plan)
{
    struct assay_id last;
    struct store_row row;
    const enum assay_err err =
        assay_record_id(plan->items[plan->count - 1].envelope, &last);

    return err == ASSAY_OK ? store_view_by_id(view, &last, &row) : err;
}

static enum assay_err judge_plan(struct store_view *view,
                                 const struct store_row *row,
                                 const struct assay_plan *plan,
                                 struct store_schedule *schedule)
{
    struct assay_record planned;
    struct store_stage stage;
    enum assay_err err = store_stage_of(view, row, &stage);

    if (err != ASSAY_OK || stage.is_dropped) {
        return err;
    }
    const struct assay_id team = stage.author->team;

    for (size_t i = 0; err == ASSAY_OK && i < plan->count; i++) {
        err = assay_record_parse(plan->items[i].envelope, plan->items[i].body,
                                 &planned, NULL);
        if (err == ASSAY_OK) {
            err = check_planned(view, &team, &planned, schedule);
        }
    }
    schedule->state =
        schedule->is_stale ? STORE_SCHEDULE_STOPPED : STORE_SCHEDULE_SET;
    return err == ASSAY_OK ? check_stands(view, &planned, schedule) : err;
}

enum assay_err store_schedule_of(struct store_view *view,
                                 const struct store_row *row,
                                 struct store_schedule *schedule_out)
{
    struct store_schedule schedule = {.id = row->record.id, .lsn = row->lsn};
    struct assay_plan plan = {.count = 0};
    enum assay_err err = ASSAY_OK;

    if (assay_plan_read(&row->record, &plan)) {
        schedule.at_s = plan.at_s;
        err = find_last(view, &plan);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = judge_plan(view, row, &plan, &schedule);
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

/* Moves to a team's next schedule on a record, whatever its state. */
static enum assay_err next_on(struct store_view *view,
                              const struct assay_id *team,
                              const struct assay_id *on, struct store_row *row,
                              struct store_schedule *schedule_out)
{
    struct store_log log;
    uint64_t cursor = row->lsn;
    enum assay_err err;

    do {
        err = store_refs_next(view, on, ASSAY_KIND_SCHEDULE, &cursor, row);
        if (err == ASSAY_OK) {
            err = store_log_find(view, assay_record_log(&row->record), &log);
        }
    } while (err == ASSAY_OK && !assay_id_equal(&log.team, team));
    return err == ASSAY_OK ? store_schedule_of(view, row, schedule_out) : err;
}

/* One that is set goes before a stopped one, and that before one that is over.
 */
static void keep_weightier(struct store_schedule *kept,
                           const struct store_schedule *other)
{
    static const int weights[] = {[STORE_SCHEDULE_OVER] = 0,
                                  [STORE_SCHEDULE_STOPPED] = 1,
                                  [STORE_SCHEDULE_SET] = 2};

    if (weights[other->state] > weights[kept->state] ||
        (other->state == kept->state && other->lsn > kept->lsn)) {
        *kept = *other;
    }
}

enum assay_err store_schedule_find(struct store_view *view,
                                   const struct assay_id *on,
                                   const struct assay_authority *member,
                                   struct store_schedule *schedule_out)
{
    const struct assay_id team = member->team;
    struct store_schedule found = {.state = STORE_SCHEDULE_OVER};
    struct store_schedule schedule;
    struct store_row row = {.lsn = 0};
    enum assay_err err;

    while ((err = next_on(view, &team, on, &row, &schedule)) == ASSAY_OK) {
        keep_weightier(&found, &schedule);
    }
    if (err != ASSAY_E_NOT_FOUND || found.state == STORE_SCHEDULE_OVER) {
        return err;
    }
    *schedule_out = found;
    return ASSAY_OK;
}

/* Of an erased plan, only the times tell what it may have had. */
static enum assay_err look_for_plan(struct store_view *view,
                                    const struct assay_id *team,
                                    const struct assay_record *draft,
                                    struct store_schedule *found)
{
    const struct assay_id *on = assay_record_about(draft, ASSAY_REL_ON);
    struct store_schedule schedule;
    struct store_row row = {.lsn = 0};
    enum assay_err err;

    while ((err = next_on(view, team, on != NULL ? on : &draft->id, &row,
                          &schedule)) == ASSAY_OK) {
        const bool has_draft =
            row.is_erased
                ? row.record.payload.time_s >= draft->payload.time_s
                : store_schedule_releases(view, &schedule, &draft->id);

        if (has_draft) {
            keep_weightier(found, &schedule);
        }
    }
    return assay_allow_not_found(err);
}

/* A draft, and those from which it was made. */
struct origins {
    struct assay_id ids[ORIGINS_MAX];
    size_t count;
};

static void add_origin(struct store_view *view, const struct assay_id *id,
                       struct origins *origins)
{
    if (origins->count < ORIGINS_MAX && store_is_draft(view, id) &&
        !system_array_has_id(origins->ids, origins->count, id)) {
        origins->ids[origins->count++] = *id;
    }
}

/* A wording with a verdict is reserved through that, and may be set aside. */
static void add_reworded(struct store_view *view, const struct assay_id *claim,
                         struct origins *origins)
{
    struct store_row verdict;
    struct store_row link;
    uint64_t lsn = 0;

    while (store_refs_next(view, claim, ASSAY_KIND_LINK, &lsn, &link) ==
           ASSAY_OK) {
        const struct assay_id *old =
            assay_record_about(&link.record, ASSAY_REL_REPLACES);
        uint64_t first = 0;

        if (old != NULL && assay_record_is_on(&link.record, claim) &&
            store_refs_next(view, old, ASSAY_KIND_VERDICT, &first, &verdict) ==
                ASSAY_E_NOT_FOUND) {
            add_origin(view, old, origins);
        }
    }
}

static void add_origins(struct store_view *view,
                        const struct assay_record *draft,
                        struct origins *origins)
{
    for (size_t i = 0; i < draft->payload.about_count; i++) {
        const struct assay_about *about = &draft->payload.about[i];

        if (about->relation == ASSAY_REL_EDITED_FROM ||
            assay_names_earlier(draft, &about->id)) {
            add_origin(view, &about->id, origins);
        }
    }
    if (draft->payload.kind == ASSAY_KIND_CLAIM) {
        add_reworded(view, &draft->id, origins);
    }
}

enum assay_err store_schedule_of_draft(struct store_view *view,
                                       const struct assay_id *team,
                                       const struct assay_record *draft,
                                       struct store_schedule *schedule_out)
{
    struct store_schedule found = {.state = STORE_SCHEDULE_OVER};
    struct origins origins = {.ids = {draft->id}, .count = 1};
    struct store_row row = {.record = *draft};
    enum assay_err err = ASSAY_OK;

    /* The list grows while it is read. */
    for (size_t i = 0; err == ASSAY_OK && i < origins.count; i++) {
        err = i > 0 ? store_view_by_id(view, &origins.ids[i], &row) : err;
        if (err == ASSAY_OK) {
            add_origins(view, &row.record, &origins);
            err = look_for_plan(view, team, &row.record, &found);
        }
    }
    if (err != ASSAY_OK || found.lsn == 0) {
        return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
    }
    *schedule_out = found;
    return ASSAY_OK;
}

bool store_draft_needs_naming(struct store_view *view,
                              const struct assay_id *team,
                              const struct assay_record *draft,
                              enum assay_err *err)
{
    struct store_schedule schedule;

    if (!store_is_draft(view, &draft->id)) {
        return false;
    }
    if (store_is_stale_draft(view, team, draft, err) || *err != ASSAY_OK) {
        return *err == ASSAY_OK;
    }
    const enum assay_err found =
        store_schedule_of_draft(view, team, draft, &schedule);

    *err = assay_allow_not_found(found);
    return found == ASSAY_OK;
}

static bool find_released(struct store_view *view,
                          const struct assay_payload *publish,
                          enum assay_kind kind, struct assay_record *record_out)
{
    struct store_row row;

    for (size_t i = 0; i < publish->about_count; i++) {
        if (publish->about[i].relation == ASSAY_REL_RELEASES &&
            store_view_by_id(view, &publish->about[i].id, &row) == ASSAY_OK &&
            row.record.payload.kind == (uint64_t)kind) {
            *record_out = row.record;
            return true;
        }
    }
    return false;
}

bool store_schedule_planned(struct store_view *view,
                            const struct store_schedule *schedule,
                            enum assay_kind kind,
                            struct assay_record *record_out)
{
    struct assay_plan plan;
    struct store_row row;

    if (store_view_by_id(view, &schedule->id, &row) != ASSAY_OK ||
        !assay_plan_read(&row.record, &plan)) {
        return false;
    }
    for (size_t i = 0; i < plan.count; i++) {
        if (assay_record_parse(plan.items[i].envelope, plan.items[i].body,
                               record_out, NULL) == ASSAY_OK &&
            (record_out->payload.kind == (uint64_t)kind ||
             find_released(view, &record_out->payload, kind, record_out))) {
            return true;
        }
    }
    return false;
}

bool store_schedule_builds_on(struct store_view *view,
                              const struct store_schedule *schedule,
                              const struct assay_id *id)
{
    struct assay_record verdict;

    return store_schedule_planned(view, schedule, ASSAY_KIND_VERDICT,
                                  &verdict) &&
           (assay_names_earlier(&verdict, id) ||
            assay_record_names(&verdict, ASSAY_REL_CITES, id));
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
