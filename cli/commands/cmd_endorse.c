/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/import_commands.h"
#include "../finish/finish.h"
#include "../query/waiting_verdict.h"
#include "../report.h"
#include "../write/confirm.h"
#include "../write/statement.h"

static const struct cli_option options[] = {
    {"note", "TEXT", "a note for readers", false, false},
    {"at", "TIME", "with the last sign-off: publish at this time", false,
     false},
    CLI_FINISH_OPTIONS,
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

/* Words are looked up in the dry run that comes before the question. The real
 * run then signs the verdict that was shown. */
static enum cli_exit read_words(struct cli_statement *statement,
                                const char *words)
{
    struct cli_effect *effect = &statement->context->effect;
    struct assay_id *verdict = statement->request;
    enum cli_exit code = CLI_DONE;

    if (!effect->has_shown) {
        code =
            cli_waiting_verdict_find(statement->context, statement->view,
                                     &statement->signer, words, &effect->shown);
        effect->has_shown = code == CLI_DONE;
    }
    *verdict = effect->shown;
    return code;
}

/* Only an id that says so is looked for among the claims. */
static enum cli_exit read_request(struct cli_statement *statement)
{
    const char *text = cli_args_positional(statement->args, 0);
    struct assay_id_prefix prefix;
    const bool is_id =
        assay_id_parse(assay_bytes_of(text), &prefix, NULL) == ASSAY_OK;
    const bool is_claim = is_id && prefix.type == ASSAY_ID_CLAIM;

    if (!is_id && strncmp(text, "verdict1", strlen("verdict1")) != 0 &&
        cli_confirm_asks(statement->args)) {
        return read_words(statement, text);
    }
    /* A page notice has no prefix of its own. The planner tests the kind. */
    if (is_id && prefix.type == ASSAY_ID_RECORD) {
        return cli_statement_record(statement);
    }
    return cli_context_record(statement->view, text,
                              is_claim ? ASSAY_KIND_CLAIM : ASSAY_KIND_VERDICT,
                              statement->request);
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes note)
{
    store_act_approve(act, statement->request, note);
}

static void warn(struct cli_statement *statement, struct store_act *act)
{
    (void)statement;
    if ((act->outcome.hints & STORE_HINT_NO_SIGNOFF) != 0) {
        cli_note("Your approval is recorded, but only an editor's counts as a "
                 "sign-off");
    }
}

static enum cli_exit run_one(struct cli_context *context,
                             const struct cli_args *args)
{
    static const struct cli_statement_form form = {.name = "endorse",
                                                   .option = "note",
                                                   .read = read_request,
                                                   .plan = plan,
                                                   .warn = warn};
    const enum cli_exit code = cli_act_options(context, args);

    context->signs_as_editor = true;
    struct assay_id id;

    return code == CLI_DONE ? cli_statement_make(context, args, &form, &id)
                            : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    if (!cli_finish_is_named(args, "a verdict")) {
        return CLI_USAGE;
    }
    return cli_args_has(args, "thread")
               ? cli_finish_thread(context, args, true)
               : cli_whole_run(context, args, CLI_IMPORT_ENDORSE, run_one);
}

const struct cli_command cli_cmd_endorse = {
    .name = "endorse",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Approve a colleague's verdict.",
    .arguments = "[VERDICT]",
    .positional_min = 0,
    .positional_max = 1,
    .options = options,
    .details = "An editor's approval is a sign-off. The verdict is published "
               "once it has as many sign-offs as your team requires. Its "
               "claim, sources, saved pages and the notes of its approvals go "
               "out with it. See: assay help publish\n\nOn a terminal, you can "
               "give a few words of the claim in place of the id. The command "
               "then shows the verdict, and asks. Scripts and --yes need the "
               "id.\n\nWith the id of an "
               "import, the command approves all its verdicts. With a claim "
               "that was split, it approves the verdicts of all parts, and "
               "publishes the claim with them.\n\n" CLI_FINISH_HELP,
    .example = "assay endorse verdict1qqqqqqqq --as editor",
    .run = run};
