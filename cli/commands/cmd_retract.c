/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/import_commands.h"
#include "../erasing.h"
#include "../help.h"
#include "../render/stale.h"
#include "../report.h"
#include "../write/choices.h"
#include "../write/covers.h"
#include "../write/statement.h"
#include "formats/text/shell.h"
#include "store/write/erase_aside.h"
#include "store/write/trial.h"
#include "workflow/import/erasure_marks.h"

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason (- reads standard input; without it, an editor opens)", false,
     false},
    {"erase", NULL, "ask all ledgers to remove its text, too", false, false},
    {"all", NULL, "also withdraw the records that belong to it", false, false},
    {"go-back", NULL, "give readers the earlier rating or wording again", false,
     false},
    {"versions", NULL, "all versions, also by the id of a replaced verdict",
     false, false},
    CLI_CHECK_OPTION,
    CLI_PARTS_OPTIONS,
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

struct request {
    struct store_withdrawal withdrawal;
    uint64_t kind;     /* Of the record that was named. */
    uint64_t last_lsn; /* Before the retractions. */
};

static bool takes_all(const struct request *request)
{
    return request->withdrawal.reach == STORE_WITH_PARTS ||
           (request->kind == ASSAY_KIND_CLAIM &&
            request->withdrawal.eraser != NULL);
}

static bool takes_evidence(const struct request *request)
{
    return takes_all(request) || request->kind == ASSAY_KIND_SOURCE ||
           request->kind == ASSAY_KIND_CAPTURE;
}

static enum cli_exit read_record(struct cli_statement *statement)
{
    struct request *request = statement->request;
    struct store_row row;
    const enum cli_exit code = cli_context_row(
        statement->view, cli_args_positional(statement->args, 0),
        cli_args_has(statement->args, "versions") ? ASSAY_KIND_VERDICT : 0,
        &row);

    if (code == CLI_DONE) {
        request->withdrawal.id = row.record.id;
        request->kind = row.record.payload.kind;
        request->last_lsn = store_view_last_lsn(statement->view);
    }
    return code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes reason)
{
    struct request *request = statement->request;

    request->withdrawal.reason = reason;
    store_act_withdraw(act, &request->withdrawal);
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
}

static void tell_of_erasure(const struct cli_statement *statement)
{
    const struct request *request = statement->request;
    const bool is_whole =
        takes_all(request) && !cli_choices_keeps_check(statement->context);

    cli_erasing_warn(statement->context);
    if (store_erase_aside_has(statement->context->ledger,
                              &request->withdrawal.id)) {
        cli_note("Your team's own ledgers keep a hidden copy of the text for "
                 "seven days, in case a stolen key erased it. To delete it "
                 "here now%s: assay erase %s%s",
                 is_whole ? ", along with your reason" : "",
                 fmt_shell_word(cli_args_positional(statement->args, 0)).text,
                 is_whole ? " --all" : "");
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
        cli_note("Some versions are a colleague's, so only an editor can "
                 "withdraw them all. To withdraw only yours, add --go-back.");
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
    if (takes_all(request) && statement->signer.role != ASSAY_ROLE_EDITOR) {
        cli_note("Only your own records were withdrawn. An editor can withdraw "
                 "those of your colleagues.");
    }
    if (withdrawal->eraser != NULL) {
        tell_of_erasure(statement);
    }
}

static enum cli_exit run_one(struct cli_context *context,
                             const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .name = "retract",
        .has_choices = true,
        .removes = true,
        .option = "reason",
        .hint = "Say why the record is withdrawn.",
        .read = read_record,
        .plan = plan,
        .warn = warn,
        .then = tell};
    const bool has_all = cli_choices_take_all(args);
    const bool has_versions = cli_args_has(args, "versions");
    struct request request = {
        .withdrawal = {.reach = has_versions ? STORE_WITH_VERSIONS
                                : has_all    ? STORE_WITH_PARTS
                                             : STORE_WITH_COPIES,
                       .eraser = cli_args_has(args, "erase") ? &import_eraser
                                                             : NULL}};

    if (has_all + has_versions + cli_args_has(args, "go-back") > 1) {
        cli_report("use only one of --all, --versions and --go-back.");
        return CLI_USAGE;
    }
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
        "editors can withdraw it. A verdict that counts goes with all its "
        "versions, and no earlier rating or wording comes back unless you "
        "choose --go-back.\n\nWith --erase, its text is removed here, and "
        "other ledgers are asked to do the same. The saved copy of a page is "
        "deleted, too, unless another capture uses it. To erase a claim is to "
        "erase its whole check, as with --all.\n\n--all also withdraws "
        "what belongs to it: a claim's other wordings, your team's verdicts, "
        "sign-offs and answers, and the sources and saved pages that nothing "
        "else uses. You decide about the published parts of a split claim: a "
        "terminal asks, and a script needs an option. If an editor removes a "
        "check, a colleague's edit that arrives later waits for an editor (see "
        "assay room list). The command shows "
        "what changes for readers, and what stays. With the id of an import, "
        "the command withdraws all its checks; --all then adds their later "
        "wordings and corrections." CLI_HELP_REMOVING,
    .example = "assay retract claim1qqqqqqqq --reason \"Entered twice.\"",
    .run = run};
