/* SPDX-License-Identifier: Apache-2.0 */
#include "team_act.h"

#include "../report.h"
#include "../terminal/lines.h"
#include "admission.h"
#include "choices.h"
#include "confirm.h"
#include "desk_sync.h"
#include "formats/text/display.h"
#include "protocol/kinds/team.h"
#include "store/desk/schedule.h"
#include "store/keys/node_key.h"
#include "store/lists.h"
#include "system/array.h"

/* Moves to the act's next record of a kind; begin with a row of zeros. */
static bool next_planned(struct store_act *act, uint64_t kind,
                         struct store_row *row)
{
    row->lsn = row->lsn == 0 ? act->begin_lsn : row->lsn;
    while (store_view_next(store_act_view(act), row->lsn, row) == ASSAY_OK) {
        if (row->record.payload.kind == kind) {
            return true;
        }
    }
    return false;
}

static void plan(struct cli_team_act *team_act, struct store_batch *batch,
                 struct store_act *act)
{
    struct cli_context *context = team_act->context;
    const struct assay_buffer *unreached = &context->effect.unreached;
    struct store_key_info own = {};

    (void)!store_node_key_find(context->ledger, &own);
    cli_act_begin(context, batch, &team_act->signer, act);
    if (act->err == ASSAY_OK) {
        team_act->plan(
            team_act->request, act,
            &(struct store_nodes_seen){own.key,
                                       {system_array_items(unreached),
                                        unreached->len / ASSAY_ID_SIZE}});
    }
    team_act->refusal = act->outcome.refusal;
    team_act->ends_grants =
        next_planned(act, ASSAY_KIND_REVOKE, &(struct store_row){}) ||
        next_planned(act, ASSAY_KIND_ROTATE, &(struct store_row){});
    /* Names stay in the desk, but wait for no publication. */
    act->outcome.draft_count = 0;
    act->outcome.has_public_removal = false;
}

static void plan_choices(void *team_act, struct store_batch *batch)
{
    plan(team_act, batch, &(struct store_act){});
}

/* A schedule is work that was done under the old terms. */
static void tell_of_schedules(struct store_act *act,
                              const struct assay_id *grant)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_view *view = store_act_view(act);
    struct store_schedule schedule;
    char id[ASSAY_ID_TEXT_MAX];
    char when[FMT_TIME_MAX];
    struct store_row row;
    uint64_t lsn = 0;

    while (store_list_next(view, &query, &lsn, &row) == ASSAY_OK) {
        if (assay_id_equal(assay_record_log(&row.record), grant) &&
            store_schedule_of(view, &row, &schedule) == ASSAY_OK &&
            schedule.state == STORE_SCHEDULE_SET) {
            fmt_time_words(schedule.at_s, when);
            fmt_id_short(ASSAY_ID_RECORD, schedule.id.hash, 0, id);
            cli_note("What they have scheduled for %s still goes out. To "
                     "cancel it: assay retract %s",
                     when, id);
        }
    }
}

static void tell_of_terms(struct store_act *act)
{
    struct store_row row = {};
    struct assay_grant terms;
    struct assay_note name;

    while (next_planned(act, ASSAY_KIND_MEMBER, &row)) {
        if (assay_record_about(&row.record, ASSAY_REL_SUCCEEDS) != nullptr &&
            assay_grant_read(ASSAY_KIND_MEMBER, row.record.payload.grant,
                             &terms, nullptr) == ASSAY_OK &&
            assay_note_read(ASSAY_KIND_MEMBER, row.record.body, &name,
                            nullptr) == ASSAY_OK) {
            cli_note("%.*s will sign as %s, and their verdicts will need %s.",
                     (int)name.text.len, (const char *)name.text.data,
                     assay_role_name(terms.role),
                     cli_admission_needs(terms.signoffs).text);
            tell_of_schedules(
                act, assay_record_about(&row.record, ASSAY_REL_SUCCEEDS));
        }
    }
}

static enum cli_exit try_out(struct cli_team_act *team_act, bool is_silent)
{
    struct store_batch *batch = nullptr;
    struct store_act act;
    enum cli_exit code = cli_context_batch(team_act->context, &batch);

    if (code == CLI_DONE) {
        plan(team_act, batch, &act);
    }
    if (code == CLI_DONE && !is_silent) {
        code = team_act->refusal == STORE_REFUSAL_NEEDS_LAST
                   ? CLI_USAGE
                   : cli_act_check(team_act->context, &act, team_act->name);
    }
    if (code == CLI_DONE && !is_silent) {
        tell_of_terms(&act);
    }
    store_batch_abort(batch);
    return code;
}

/* A member's further devices get grants, too, but a script expects one id. */
static void list_ids(struct store_act *act, struct assay_buffer *ids)
{
    struct store_row row = {};
    struct store_row first;

    SYSTEM_ARRAY_ADD(ids, act->outcome.id);
    if (store_view_by_id(store_act_view(act), &act->outcome.id, &first) !=
            ASSAY_OK ||
        first.record.payload.kind == ASSAY_KIND_MEMBER) {
        return;
    }
    row.lsn = first.lsn;
    for (const uint64_t kind = first.record.payload.kind;
         next_planned(act, kind, &row);) {
        SYSTEM_ARRAY_ADD(ids, row.record.id);
    }
}

enum cli_exit cli_team_act_prepare(struct cli_team_act *team_act)
{
    struct cli_context *context = team_act->context;
    const bool shows_effect = context->effect.is_wanted;
    enum cli_exit code = shows_effect ? CLI_DONE : try_out(team_act, true);

    context->effect.team = team_act->signer.team;
    if (code == CLI_DONE && !shows_effect && team_act->ends_grants) {
        code = cli_desk_sync(context, team_act->args, &team_act->signer.team);
    }
    if (code == CLI_DONE) {
        code =
            cli_choices_settle(context, team_act->args, plan_choices, team_act);
    }
    if (code == CLI_DONE) {
        code = try_out(team_act, false);
    }
    if (code != CLI_DONE || !team_act->ends_grants ||
        !cli_confirm_asks(team_act->args) ||
        context->effect.agreed != nullptr) {
        return code;
    }
    context->effect.has_shown = true;
    cli_note(shows_effect ? "The end of a key's grant can't be undone."
                          : "The old terms end. Work and nodes stay.");
    return shows_effect ? CLI_DONE : cli_confirm_ask();
}

enum cli_exit cli_team_act_sign(struct cli_team_act *team_act)
{
    struct cli_context *context = team_act->context;
    struct store_batch *batch = nullptr;
    struct assay_buffer list = {};
    struct store_act act;
    enum cli_exit code = cli_signer_unlock(context, &team_act->signer);

    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        plan(team_act, batch, &act);
        list_ids(&act, &list);
        code = cli_act_check(context, &act, team_act->name);
    }
    code = cli_context_batch_end(context, batch, code);
    const struct assay_id *ids = system_array_items(&list);

    for (size_t i = 0; code == CLI_DONE && i < list.len / sizeof(*ids); i++) {
        cli_print_id(ASSAY_ID_RECORD, ids[i].hash);
    }
    (void)fflush(stdout);
    assay_buffer_clear(&list);
    return code;
}

enum cli_exit cli_team_act_send(struct cli_team_act *team_act)
{
    cli_signer_clear(&team_act->signer);
    return team_act->ends_grants
               ? cli_desk_send(team_act->context, team_act->args,
                               &team_act->signer.team)
               : CLI_DONE;
}

enum cli_exit cli_team_act_run(struct cli_team_act *team_act)
{
    enum cli_exit code = cli_team_act_prepare(team_act);

    if (code == CLI_DONE) {
        code = cli_team_act_sign(team_act);
    }
    return code == CLI_DONE ? cli_team_act_send(team_act) : code;
}

enum cli_exit cli_team_act_lasts(const struct cli_team_act *team_act,
                                 struct store_view *view, struct cli_ids *lasts)
{
    const struct cli_statement statement = {.args = team_act->args,
                                            .view = view};

    lasts->count = 0;
    return cli_statement_ids(&statement, "last", 0, lasts);
}
