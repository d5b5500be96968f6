/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/import_commands.h"
#include "../erasing.h"
#include "../help.h"
#include "../render/stale.h"
#include "../report.h"
#include "../write/confirm.h"
#include "../write/covers.h"
#include "../write/parts.h"
#include "formats/text/display.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "store/chain/version.h"
#include "store/chain/wordings.h"
#include "store/fact_check/parts.h"
#include "store/public/cover.h"
#include "store/write/erase_aside.h"
#include "store/write/trial.h"
#include "workflow/import/erasure_marks.h"

#define NEEDS_EDITOR                                                           \
    "Some versions are a colleague's, so only an editor can withdraw them "    \
    "all."

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason (- reads standard input; without it, an editor opens)", false,
     false},
    {"erase", NULL, "ask all ledgers to remove its text, too", false, false},
    {"all", NULL, "also withdraw the records that belong to it", false, false},
    {"versions", NULL,
     "a verdict in all its versions, so that no rating returns", false, false},
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

struct request {
    struct store_withdrawal withdrawal;
    uint64_t kind;               /* Of the record that was named. */
    uint64_t last_lsn;           /* Before the retractions. */
    bool is_current;             /* It is a verdict that counts now. */
    enum assay_rating returning; /* The rating that would count again; or 0. */
    struct assay_id returning_id;
    bool has_rival;    /* A concurrent version counts, too. */
    bool has_outdated; /* One stays that readers don't get for now. */
};

static bool takes_evidence(const struct request *request)
{
    return request->withdrawal.reach == STORE_WITH_PARTS ||
           request->kind == ASSAY_KIND_SOURCE ||
           request->kind == ASSAY_KIND_CAPTURE;
}

static enum store_version_state state_of(struct store_view *view,
                                         const struct assay_id *verdict)
{
    enum store_version_state state = STORE_VERSION_NONE;
    struct store_row row;

    return store_view_by_id(view, verdict, &row) == ASSAY_OK &&
                   store_version_state(view, &row.record, &state) == ASSAY_OK
               ? state
               : STORE_VERSION_NONE;
}

static void note_version(const struct store_trial *trial, struct store_row *row,
                         struct request *request)
{
    const struct assay_id id = row->record.id;
    const enum store_version_state after = state_of(trial->after, &id);
    struct store_item item;

    request->has_outdated |= after == STORE_VERSION_OUTDATED;
    if (after != STORE_VERSION_CURRENT) {
        return;
    }
    if (state_of(trial->before, &id) == STORE_VERSION_CURRENT) {
        request->has_rival = true;
    } else if (store_item_fill(trial->after, row, false, &item) == ASSAY_OK) {
        const struct store_cover cover =
            store_cover_of(trial->after, &item.validity.authority->team, &id);
        const bool is_covered = cover.is_hidden || cover.is_taken_down;

        request->has_outdated |= is_covered;
        request->returning = is_covered ? 0 : item.rating;
        request->returning_id = id;
    }
}

static void find_returning(const struct store_trial *trial,
                           struct request *request)
{
    const struct assay_id *id = &request->withdrawal.id;
    struct store_lsn_set versions = {0};
    struct store_row row;
    enum assay_err err = store_view_by_id(trial->after, id, &row);

    request->is_current = state_of(trial->before, id) == STORE_VERSION_CURRENT;
    if (err == ASSAY_OK) {
        err = store_parts_list_versions(trial->after, &row.record, &versions);
    }
    for (size_t i = versions.count;
         err == ASSAY_OK && request->returning == 0 && i > 0; i--) {
        if (store_view_by_lsn(trial->after, versions.list[i - 1], &row) ==
            ASSAY_OK) {
            note_version(trial, &row, request);
        }
    }
    store_lsn_set_clear(&versions);
}

/* Plans without a key, and notes which rating would return. False if the
 * planner refuses. */
static bool try_out(struct cli_statement *statement, enum store_withdrawn reach)
{
    struct request *request = statement->request;
    const struct store_withdrawal withdrawal = {.id = request->withdrawal.id,
                                                .reason =
                                                    assay_bytes_of("A trial."),
                                                .reach = reach};
    struct store_trial trial = {NULL, NULL};
    struct store_batch *batch = NULL;
    struct store_act act;

    if (store_batch_begin(statement->context->ledger, statement->context->now_s,
                          &batch) != ASSAY_OK) {
        return false;
    }
    store_act_begin(&act, batch, &statement->signer.grant, NULL,
                    statement->context->now_s);
    store_act_withdraw(&act, &withdrawal);
    if (act.err == ASSAY_OK && store_trial_begin(batch, &trial) == ASSAY_OK) {
        find_returning(&trial, request);
    }
    store_trial_end(&trial);
    return store_act_end(&act) == ASSAY_OK;
}

static bool read_way(struct assay_bytes answer, void *context)
{
    char *way = context;

    *way = answer.len == 0 || assay_ascii_is(answer, "y") ||
                   assay_ascii_is(answer, "yes")
               ? 'y'
               : '\0';
    if (assay_ascii_is(answer, "b") || assay_ascii_is(answer, "back")) {
        *way = 'b';
    }
    return *way != '\0' || assay_ascii_is(answer, "n") ||
           assay_ascii_is(answer, "no");
}

static enum cli_exit ask_of_versions(struct cli_statement *statement)
{
    const struct request *request = statement->request;
    const char *rating = assay_rating_name(request->returning);
    char way = '\0';

    cli_note("If only this version is withdrawn, readers get the earlier "
             "rating again: %s.",
             rating);
    if (!try_out(statement, STORE_WITH_VERSIONS)) {
        cli_note(NEEDS_EDITOR);
        return cli_confirm_ask_that("Go back to the earlier version");
    }
    cli_note("  y  %s all versions, and leave no rating (proposed).",
             request->withdrawal.eraser != NULL ? "Erase" : "Withdraw");
    cli_note("  b  Go back to the earlier version.");
    cli_note("  n  Do nothing.");
    const enum cli_exit code =
        cli_parts_ask("Withdraw all versions (Y/b/n)", read_way, &way);

    statement->context->effect.takes_versions = way == 'y';
    if (code == CLI_DONE && way == '\0') {
        cli_note("Nothing was saved.");
        return CLI_NO;
    }
    return code;
}

/* An outdated version can't be chosen, but it would count again as soon as the
 * claim had its words again. So it goes along, and the preview lists it. */
static enum cli_exit propose_versions(struct cli_statement *statement)
{
    struct request *request = statement->request;
    enum cli_exit code = CLI_DONE;

    if (request->returning != 0) {
        code = ask_of_versions(statement);
        request->returning = 0;
    } else if (request->has_outdated && !request->has_rival) {
        statement->context->effect.takes_versions =
            try_out(statement, STORE_WITH_VERSIONS);
        cli_note("There is no version to go back to: the earlier ones are for "
                 "other words, or readers don't get them.");
    }
    return code;
}

static bool is_due(void *context, const struct store_item *part)
{
    const struct cli_statement *statement = context;
    const struct request *request = statement->request;
    struct store_act act;

    store_act_begin_reading(&act, statement->view, &statement->signer.grant);
    return act.err == ASSAY_OK && store_act_may_retract(&act, part) &&
           (!part->is_retracted ||
            (request->withdrawal.eraser != NULL && !part->row->is_erased));
}

/* Nobody chooses parts for a withdrawal that is then refused. */
static enum cli_exit choose_parts(struct cli_statement *statement)
{
    const struct request *request = statement->request;
    const bool erases = request->withdrawal.eraser != NULL;
    const bool takes_all = request->withdrawal.reach == STORE_WITH_PARTS;
    struct cli_parts_offer offer = {
        .whole = request->withdrawal.id,
        .query.purpose = erases ? STORE_TO_ERASE : STORE_TO_WITHDRAW,
        .question = erases ? "Erase them, too" : "Withdraw them, too",
        .is_due = is_due,
        .context = statement};
    struct store_item item;
    struct store_row row;

    statement->context->effect.remover =
        erases ? "assay retract PART --all --erase" : NULL;
    return (takes_all || erases) &&
                   store_item_find(statement->view, &offer.whole, &row,
                                   &item) == ASSAY_OK &&
                   is_due(statement, &item) &&
                   cli_parts_find_whole(statement->view, takes_all, &offer)
               ? cli_parts_choose(statement->context, statement->args,
                                  statement->view, &offer)
               : CLI_DONE;
}

static enum cli_exit read_record(struct cli_statement *statement)
{
    struct request *request = statement->request;
    struct store_view *view = NULL;
    struct store_row row;
    enum cli_exit code = cli_context_view(statement->context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_context_row(
            view, cli_args_positional(statement->args, 0),
            cli_args_has(statement->args, "versions") ? ASSAY_KIND_VERDICT : 0,
            &row);
    }
    if (code == CLI_DONE) {
        request->withdrawal.id = row.record.id;
        request->kind = row.record.payload.kind;
        request->last_lsn = store_view_last_lsn(view);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit prepare(struct cli_statement *statement)
{
    struct request *request = statement->request;
    struct cli_context *context = statement->context;
    enum store_withdrawn *reach = &request->withdrawal.reach;
    enum cli_exit code = read_record(statement);

    if (code == CLI_DONE && request->kind == ASSAY_KIND_VERDICT &&
        !context->effect.takes_versions && try_out(statement, *reach) &&
        request->is_current && *reach == STORE_WITH_COPIES &&
        cli_parts_asks(context, statement->args)) {
        code = propose_versions(statement);
    }
    if (context->effect.takes_versions) {
        *reach = STORE_WITH_VERSIONS;
    }
    return code;
}

/* The whole comes last, and takes the sources that its parts had used. */
static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes reason)
{
    const struct store_ids parts =
        cli_parts_ids(&statement->context->effect.taken_parts);
    struct request *request = statement->request;

    request->withdrawal.reason = reason;
    for (size_t i = 0; i < parts.count; i++) {
        struct store_withdrawal same = request->withdrawal;

        same.id = parts.items[i];
        same.reach = STORE_WITH_PARTS;
        store_act_withdraw(act, &same);
    }
    store_act_withdraw(act, &request->withdrawal);
}

static bool leads(struct store_view *view, const struct assay_id *wording)
{
    struct store_wordings wordings;
    struct store_item item;
    struct store_row row;

    return store_item_find(view, wording, &row, &item) == ASSAY_OK &&
           store_item_is_live(&item) && !item.is_waiting &&
           store_wordings_find(view, wording, STORE_FOR_PUBLIC, &wordings) ==
               ASSAY_OK &&
           assay_id_equal(&wordings.current, wording);
}

/* The view has the retraction. The earlier words may have had a name. */
static enum assay_err tell_of_earlier(struct store_view *view,
                                      const struct assay_id *claim)
{
    struct store_lineage earlier;
    char text[ASSAY_ID_TEXT_MAX];
    const enum assay_err err =
        store_wordings_list(view, claim, STORE_EVER_EARLIER, &earlier);

    for (size_t i = 1; i < earlier.count; i++) {
        if (earlier.entries[i].from_index == 0 &&
            leads(view, &earlier.entries[i].id)) {
            fmt_id_short(ASSAY_ID_CLAIM, earlier.entries[i].id.hash, 0, text);
            cli_note(
                "This undoes a rewording, so readers get the earlier wording "
                "%s again. To withdraw the whole check, use --all.",
                text);
        }
    }
    store_lineage_clear(&earlier);
    return err;
}

static void warn_of_edit(struct store_view *view,
                         const struct assay_record *edit)
{
    char name[ASSAY_ID_TEXT_MAX];
    struct assay_id current;

    if (store_version_current(view, edit, &current) == ASSAY_OK) {
        fmt_id_short(ASSAY_ID_VERDICT, current.hash, 0, name);
        cli_note("Warning: that verdict was edited, and readers keep its newer "
                 "version. To take the rating back, run: assay retract %s "
                 "--reason TEXT",
                 name);
    }
}

/* A verdict's id stands only for one version, and only for the verdict. */
static void tell_of_versions(struct store_act *act, const struct assay_id *id)
{
    struct store_target verdict;
    uint64_t cursor = 0;

    while (store_act_next_own(act, id, ASSAY_KIND_VERDICT, &cursor, &verdict)) {
        if (!verdict.item.is_waiting &&
            assay_record_names(&verdict.row.record, ASSAY_REL_MINOR_EDIT_OF,
                               id)) {
            warn_of_edit(store_act_view(act), &verdict.row.record);
            return;
        }
    }
}

static void warn(struct cli_statement *statement, struct store_act *act)
{
    const struct request *request = statement->request;
    struct cli_context *context = statement->context;
    struct store_trial trial = {NULL, NULL};

    if (takes_evidence(request) && context->effect.is_dry_run &&
        store_trial_begin(act->batch, &trial) == ASSAY_OK) {
        cli_stale_name(context, trial.after, &act->by.team, request->last_lsn);
    }
    store_trial_end(&trial);
    if (request->returning != 0 && context->effect.agreed == NULL) {
        char id[ASSAY_ID_TEXT_MAX];

        fmt_id_short(ASSAY_ID_VERDICT, request->returning_id.hash, 0, id);
        cli_note(
            "Warning: readers get the earlier rating again: %s. To withdraw "
            "that, too: assay retract %s --versions --reason TEXT",
            assay_rating_name(request->returning), id);
    }
    if (request->withdrawal.reach == STORE_WITH_PARTS ||
        context->effect.agreed != NULL) {
        return;
    }
    if (request->kind == ASSAY_KIND_VERDICT) {
        tell_of_versions(act, &request->withdrawal.id);
    } else if (request->kind == ASSAY_KIND_CLAIM) {
        (void)cli_context_err(
            context,
            tell_of_earlier(store_act_view(act), &request->withdrawal.id));
    }
}

static void tell_of_erasure(const struct cli_statement *statement,
                            const struct store_withdrawal *withdrawal)
{
    const bool takes_all = withdrawal->reach == STORE_WITH_PARTS;

    cli_erasing_warn(statement->context);
    if (store_erase_aside_has(statement->context->ledger, &withdrawal->id)) {
        cli_note("Your team's own ledgers keep a hidden copy of the text for "
                 "seven days, in case a stolen key erased it. To delete it "
                 "here now%s: assay erase %s%s",
                 takes_all ? ", along with your reason" : "",
                 cli_args_positional(statement->args, 0),
                 takes_all ? " --all" : "");
    }
}

static void tell(struct cli_statement *statement,
                 const struct store_outcome *outcome, enum cli_exit code)
{
    const struct request *request = statement->request;
    const struct store_withdrawal *withdrawal = &request->withdrawal;
    struct cli_context *context = statement->context;
    struct store_view *view = NULL;

    if (outcome->refusal == STORE_REFUSAL_ALREADY_WITHDRAWN) {
        cli_cover_tell_copy(context, &withdrawal->id);
    }
    if (outcome->refusal == STORE_REFUSAL_NOT_THE_AUTHOR &&
        !assay_id_equal(&outcome->culprit, &withdrawal->id)) {
        cli_note(NEEDS_EDITOR);
    }
    if (code != CLI_DONE) {
        return;
    }
    if (takes_evidence(request) && context->effect.agreed == NULL &&
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK) {
        cli_stale_name(context, view, &statement->signer.team,
                       request->last_lsn);
        store_view_end(view);
    }
    if (withdrawal->reach == STORE_WITH_PARTS &&
        statement->signer.role != ASSAY_ROLE_EDITOR) {
        cli_note("Only your own records were withdrawn. An editor can withdraw "
                 "those of your colleagues.");
    }
    if (withdrawal->eraser != NULL) {
        tell_of_erasure(statement, withdrawal);
    }
}

static enum cli_exit run_one(struct cli_context *context,
                             const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .name = "retract",
        .option = "reason",
        .hint = "Say why the record is withdrawn.",
        .prepare = prepare,
        .read = choose_parts,
        .plan = plan,
        .warn = warn,
        .then = tell};
    struct request request = {
        .withdrawal = {.reach = cli_args_has(args, "all") ? STORE_WITH_PARTS
                                                          : STORE_WITH_COPIES,
                       .eraser = cli_args_has(args, "erase") ? &import_eraser
                                                             : NULL}};

    if (cli_args_has(args, "versions") && cli_args_has(args, "all")) {
        cli_report("use either --all or --versions.");
        return CLI_USAGE;
    }
    context->effect.takes_versions |= cli_args_has(args, "versions");
    return cli_statement_make(context, args, &form, &request);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    return cli_whole_run(context, args, CLI_IMPORT_RETRACT, run_one);
}

const struct cli_command cli_cmd_retract = {
    .name = "retract",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Withdraw a record of your team.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "The record stays, marked as retracted. Its author and the team's "
        "editors can withdraw it. With --erase, its text is removed here, and "
        "other ledgers are asked to do the same. The saved copy of a page is "
        "deleted, too, unless another capture uses it.\n\nIf a verdict has "
        "replaced another, the earlier rating counts again. A terminal asks "
        "first, and proposes to withdraw all versions. In a script, use "
        "--versions for that.\n\n--all also withdraws "
        "what belongs to it: a claim's other wordings, your team's verdicts, "
        "sign-offs and answers, and the sources and saved pages that nothing "
        "else uses. If an editor does so, a colleague's edit that arrives "
        "later waits for an editor (see assay room list). The parts of a split "
        "claim go only if you choose them on a terminal. The command shows "
        "what changes for readers, and what stays. With the id of an import, "
        "the command withdraws all its checks; --all then adds their later "
        "wordings and corrections." CLI_HELP_REMOVING,
    .example = "assay retract claim1qqqqqqqq --reason \"Entered twice.\"",
    .run = run};
