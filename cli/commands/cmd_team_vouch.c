/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/statement.h"

static enum cli_exit read_team(struct cli_statement *statement)
{
    const enum cli_exit code = cli_context_team(
        statement->view, cli_args_positional(statement->args, 0),
        statement->request);

    if (code == CLI_DONE &&
        assay_id_equal(&statement->signer.team, statement->request)) {
        cli_report("a team cannot vouch for itself. Nothing was saved.");
        return CLI_REFUSED;
    }
    return code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes note)
{
    struct store_draft vouch =
        store_draft_on(ASSAY_KIND_VOUCH, statement->request);

    store_act_put_once(act, &vouch, note);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .needs_root = true, .option = "note", .read = read_team, .plan = plan};
    struct assay_id team;

    return cli_statement_make(context, args, &form, &team);
}

static const struct cli_option options[] = {
    {"note", "TEXT", "how your team knows that team", false, false},
    {0},
};

const struct cli_command cli_cmd_team_vouch = {
    .name = "team",
    .sub = "vouch",
    .team = CLI_TEAM_HEEDED,
    .summary = "Vouch for another team that yours knows.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Other desks see this and decide for themselves. To count a "
               "team's verdicts here, use: assay trust add TEAM",
    .example = "assay team vouch \"Inland Desk\" --note \"Met at the 2025 "
               "summit.\"",
    .run = run,
};
