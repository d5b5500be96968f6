/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/statement.h"

static enum cli_exit aim(struct cli_statement *statement)
{
    struct assay_id team;
    enum cli_exit code = cli_context_team(
        statement->view, cli_args_positional(statement->args, 0), &team);

    if (code != CLI_DONE) {
        return code;
    }
    if (assay_id_equal(&statement->signer.team, &team)) {
        cli_report("a team cannot vouch for itself. Nothing was saved.");
        return CLI_REFUSED;
    }
    return cli_builder_about(&statement->builder, ASSAY_REL_ON, &team);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {.kind = ASSAY_KIND_VOUCH,
                                                   .needs_root = true,
                                                   .is_once = true,
                                                   .option = "note",
                                                   .aim = aim};

    return cli_statement_make(context, args, &form, NULL);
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
