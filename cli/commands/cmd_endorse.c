/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/import_commands.h"
#include "../report.h"
#include "../write/sign_publication.h"
#include "../write/statement.h"

static const struct cli_option options[] = {
    {"note", "TEXT", "a note for readers", false, false},
    {"at", "TIME", "with the last sign-off: publish at this time", false,
     false},
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

/* A sign-off is another person's of the same team. */
static enum cli_exit check_verdict(struct store_view *view,
                                   const struct cli_signer *signer,
                                   const struct assay_id *verdict)
{
    struct store_row row;
    const struct assay_authority *author = NULL;
    const struct assay_authority *by = NULL;
    enum cli_exit exit_code = cli_builder_target(view, verdict, &row, &author);

    if (exit_code == CLI_DONE) {
        exit_code = cli_builder_signer(view, signer, &by);
    }
    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    if (!assay_id_equal(&author->team, &by->team)) {
        cli_report("that verdict belongs to another team. You can approve only "
                   "verdicts of your own team.");
        return CLI_REFUSED;
    }
    if (assay_key_equal(&author->key, &by->key) ||
        assay_validity_same_person(author, by)) {
        cli_report(
            "that verdict is your own. Another member has to approve it.");
        return CLI_REFUSED;
    }
    if (by->role != ASSAY_ROLE_EDITOR) {
        cli_note("Your approval is recorded, but only an editor's counts as a "
                 "sign-off");
    }
    return CLI_DONE;
}

static enum cli_exit aim(struct cli_statement *statement)
{
    const char *text = cli_args_positional(statement->args, 0);
    struct assay_id verdict;
    enum cli_exit exit_code =
        cli_context_record(statement->view, text, ASSAY_KIND_VERDICT, &verdict);

    if (exit_code == CLI_DONE) {
        exit_code =
            check_verdict(statement->view, &statement->signer, &verdict);
    }
    return exit_code == CLI_DONE
               ? cli_builder_about(&statement->builder, ASSAY_REL_ON, &verdict)
               : exit_code;
}

static enum cli_exit run_one(struct cli_context *context,
                             const struct cli_args *args)
{
    static const struct cli_statement_form form = {.kind = ASSAY_KIND_ENDORSE,
                                                   .is_once = true,
                                                   .option = "note",
                                                   .aim = aim};
    enum cli_exit code = cli_publication_options(context, args);

    return code == CLI_DONE ? cli_statement_make(context, args, &form, NULL)
                            : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    return cli_whole_run(context, args, CLI_IMPORT_ENDORSE, run_one);
}

const struct cli_command cli_cmd_endorse = {
    .name = "endorse",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Approve a colleague's verdict.",
    .arguments = "VERDICT",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "An editor's approval is a sign-off. The verdict is published "
               "once it has as many sign-offs as your team requires. Its "
               "claim, sources, saved pages and the notes of its approvals go "
               "out with it. See: assay help publish\n\nWith the id of an "
               "import, the command approves all its verdicts.",
    .example = "assay endorse verdict1qqqqqqqq --as editor",
    .run = run};
