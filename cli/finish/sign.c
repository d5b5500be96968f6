/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the planner for each check of a thread: as a trial, and to sign. */
#include "checks.h"

#include "../report.h"
#include "../write/act.h"
#include "store/acts/publish.h"
#include "store/publish/bundle.h"
#include "system/array.h"
#include "workflow/blackout/guard.h"
#include "workflow/blackout/warnings.h"
#include "workflow/publish/articles.h"

static void add_draft(struct store_act *act, const struct assay_id *id,
                      struct store_lsn_set *drafts)
{
    struct store_row row;

    if (store_act_ok(act, store_view_by_id(store_act_view(act), id, &row))) {
        (void)store_act_ok(act, store_lsn_set_add(drafts, row.lsn));
    }
}

/* An approval that is not the last one stands for all that will go out. */
static void add_approved(struct store_act *act,
                         const struct assay_record *approval,
                         struct store_lsn_set *drafts,
                         struct cli_finish_plan *plan)
{
    const struct assay_id *id = assay_record_about(approval, ASSAY_REL_ON);
    struct store_view *view = store_act_view(act);
    struct store_row verdict;
    struct assay_note note = {};

    if (store_act_ok(act, store_view_by_id(view, id, &verdict)) &&
        store_act_ok(act, store_bundle_gather(view, &act->by.team,
                                              &verdict.record, drafts)) &&
        store_act_ok(act, assay_note_read(ASSAY_KIND_ENDORSE, approval->body,
                                          &note, nullptr))) {
        plan->note.len = 0;
        assay_buffer_add(&plan->note, note.text);
    }
}

/* Reads the plan from the records that the act has written. */
static void read_plan(struct store_ledger *ledger, struct store_act *act,
                      struct cli_finish_plan *plan)
{
    struct store_view *view = store_act_view(act);
    struct store_row row = {.lsn = act->begin_lsn};
    const struct assay_payload *payload = &row.record.payload;
    struct store_lsn_set drafts = {};

    (void)store_act_ok(act,
                       store_lsn_set_init(&drafts, store_view_last_lsn(view)));
    while (store_act_found(act, store_view_next(view, row.lsn, &row))) {
        if (payload->kind == ASSAY_KIND_ENDORSE) {
            add_approved(act, &row.record, &drafts, plan);
        }
        for (size_t i = 0; i < payload->about_count; i++) {
            if (payload->about[i].relation == ASSAY_REL_RELEASES) {
                add_draft(act, &payload->about[i].id, &drafts);
            }
        }
    }
    store_lsn_set_sort(&drafts);
    for (size_t i = 0; i < drafts.count && drafts.list[i] <= act->begin_lsn;
         i++) {
        SYSTEM_ARRAY_ADD(&plan->drafts, drafts.list[i]);
    }
    store_lsn_set_clear(&drafts);
    plan->warnings = json_array();
    (void)store_act_ok(
        act, blackout_warnings(ledger, view, act->begin_lsn, plan->warnings));
    (void)store_act_ok(act, assay_buffer_err(&plan->drafts));
    (void)store_act_ok(act, assay_buffer_err(&plan->note));
}

/* A split claim takes its parts along, which the thread may list, too. */
static bool takes_along(struct store_view *view,
                        const struct cli_finish_plan *plan,
                        const struct cli_finish_check *part)
{
    struct store_row row;

    return store_view_by_id(view, &part->progress.verdict, &row) == ASSAY_OK &&
           system_array_has(&plan->drafts, &row.lsn, sizeof(row.lsn),
                            system_array_compare_u64);
}

static bool has_left_out_part(const struct cli_finish *finish,
                              struct store_view *view,
                              const struct cli_finish_plan *plan)
{
    for (size_t i = 0; i < finish->count; i++) {
        if (finish->checks[i].is_left_out &&
            takes_along(view, plan, &finish->checks[i])) {
            return true;
        }
    }
    return false;
}

static bool has_going_whole(const struct cli_finish *finish,
                            struct store_view *view, size_t index)
{
    for (size_t i = 0; i < index; i++) {
        if (finish->checks[i].goes && takes_along(view, &finish->checks[i].plan,
                                                  &finish->checks[index])) {
            return true;
        }
    }
    return false;
}

/* Runs the planner, and the guards of a command for one check. CLI_DONE also
 * for a check that can't go; the act is then refused. */
static enum cli_exit plan(const struct cli_finish *finish,
                          struct store_act *act, struct cli_finish_check *check)
{
    store_act_finish(act, &check->progress.claim, &finish->how);
    store_act_settle_schedules(act);
    blackout_guard(act, act->begin_lsn);
    if (act->err == ASSAY_OK) {
        read_plan(finish->context->ledger, act, &check->plan);
    }
    check->plan.outcome = act->outcome;
    if (act->err != ASSAY_OK) {
        return act->err == ASSAY_E_REFUSED
                   ? CLI_DONE
                   : cli_act_check(finish->context, act, nullptr);
    }
    struct store_view *view = store_act_view(act);
    const enum assay_err err = publish_articles_guard(view, act->begin_lsn);
    const enum cli_exit code = cli_act_check(finish->context, act, nullptr);

    if (err == ASSAY_E_AUTH) {
        check->obstacle = PUBLISH_ARTICLE_REFUSAL;
    } else if (code == CLI_REFUSED) {
        check->obstacle = "It would publish all of a private chat.";
    } else if (has_left_out_part(finish, view, &check->plan)) {
        check->obstacle = "One of its parts is left out.";
    } else {
        return code == CLI_DONE ? cli_context_err(finish->context, err) : code;
    }
    act->err = ASSAY_E_REFUSED;
    return CLI_DONE;
}

/* Adds a check to the batch if it can go. That may replace the batch. */
static enum cli_exit add(const struct cli_finish *finish,
                         struct store_batch **batch,
                         struct cli_finish_check *check)
{
    struct store_act act;

    cli_act_begin(finish->context, *batch, &finish->signer, &act);
    const enum cli_exit code = plan(finish, &act, check);

    check->goes = act.err == ASSAY_OK;
    if (code != CLI_DONE) {
        return code;
    }
    store_act_complete(&act);
    if (act.err == ASSAY_E_REFUSED && act.batch != nullptr) {
        check->goes = false;
        store_act_take_back(&act);
    }
    check->plan.outcome.refusal = act.outcome.refusal;
    check->plan.outcome.schedule = act.outcome.schedule;
    *batch = act.batch;
    return cli_context_err(finish->context, act.err);
}

/* An effect needs the records that wait for the hour, not their schedules. */
static enum cli_exit find_effect(const struct cli_finish *finish)
{
    struct cli_context *context = finish->context;
    struct store_batch *batch = nullptr;
    struct store_act act;
    enum cli_exit code = cli_context_batch(context, &batch);

    for (size_t i = 0; code == CLI_DONE && i < finish->count; i++) {
        if (finish->checks[i].goes) {
            cli_act_begin(context, batch, &finish->signer, &act);
            store_act_finish(&act, &finish->checks[i].progress.claim,
                             &finish->how);
            code = cli_act_check(context, &act, nullptr);
        }
    }
    context->effect.has_subject = false;
    context->effect.is_wanted = true;
    code = cli_context_batch_end(context, batch, code);
    return code == CLI_TRIED ? CLI_DONE : code;
}

static enum cli_exit try_all(struct cli_finish *finish)
{
    struct store_batch *batch = nullptr;
    enum cli_exit code = cli_context_batch(finish->context, &batch);

    finish->going_count = 0;
    finish->staying_count = 0;
    for (size_t i = 0; code == CLI_DONE && i < finish->count; i++) {
        struct cli_finish_check *check = &finish->checks[i];

        cli_finish_plan_clear(&check->plan);
        check->goes = false;
        check->goes_with_whole =
            has_going_whole(finish, store_batch_view(batch), i);
        if (!check->is_left_out && !check->goes_with_whole &&
            check->obstacle == nullptr) {
            code = add(finish, &batch, check);
        }
        finish->going_count += check->goes;
        finish->staying_count += !check->goes && !check->goes_with_whole;
    }
    store_batch_abort(batch);
    return code;
}

enum cli_exit cli_finish_try(struct cli_finish *finish, bool wants_effect)
{
    struct cli_context *context = finish->context;
    const struct cli_publishing before = context->publishing;

    context->effect.is_dry_run = true;
    enum cli_exit code = cli_signer_unlock(context, &finish->signer);

    if (code == CLI_DONE) {
        code = try_all(finish);
    }
    if (code == CLI_DONE && wants_effect) {
        code = find_effect(finish);
    }
    cli_signer_clear(&finish->signer);
    context->effect.is_dry_run = false;
    context->publishing = before;
    return code;
}

/* An LSN stands for a record, and so for its words. */
static bool is_same(const struct cli_finish_plan *a,
                    const struct cli_finish_plan *b)
{
    return a->outcome.released_count == b->outcome.released_count &&
           a->outcome.ended_s == b->outcome.ended_s &&
           assay_bytes_equal(assay_buffer_bytes(&a->drafts),
                             assay_buffer_bytes(&b->drafts)) &&
           assay_bytes_equal(assay_buffer_bytes(&a->note),
                             assay_buffer_bytes(&b->note));
}

static enum cli_exit sign(const struct cli_finish *finish,
                          struct store_batch **batch,
                          struct cli_finish_check *check)
{
    struct cli_publishing *publishing = &finish->context->publishing;
    struct cli_finish_plan shown = check->plan;

    check->plan = (struct cli_finish_plan){};
    enum cli_exit code = add(finish, batch, check);

    if (code == CLI_DONE && (!check->goes || !is_same(&shown, &check->plan))) {
        cli_report("a check has changed since it was shown, so nothing was "
                   "saved. Run the command again.");
        code = CLI_REFUSED;
    }
    publishing->must_send |= check->plan.outcome.ended_s != 0;
    publishing->team = finish->signer.team;
    cli_finish_plan_clear(&shown);
    return code;
}

enum cli_exit cli_finish_sign(struct cli_finish *finish)
{
    struct cli_context *context = finish->context;
    struct store_batch *batch = nullptr;
    enum cli_exit code = cli_context_batch(context, &batch);

    for (size_t i = 0; code == CLI_DONE && i < finish->count; i++) {
        if (finish->checks[i].goes) {
            code = sign(finish, &batch, &finish->checks[i]);
        }
    }
    if (code != CLI_DONE) {
        store_batch_abort(batch);
        return code;
    }
    return cli_context_err(context, store_batch_commit(batch));
}

void cli_finish_plan_clear(struct cli_finish_plan *plan)
{
    assay_buffer_clear(&plan->drafts);
    assay_buffer_clear(&plan->note);
    json_decref(plan->warnings);
    *plan = (struct cli_finish_plan){};
}
