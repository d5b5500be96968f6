/* SPDX-License-Identifier: Apache-2.0 */
#include "../write/statement.h"

static const struct cli_option options[] = {
    {"note", "TEXT", "a note for readers", false, false},
    {NULL, NULL, NULL, false, false}};

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes note)
{
    store_act_carry(act, statement->request, note);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .option = "note", .read = cli_statement_record, .plan = plan};
    struct assay_id id;

    return cli_statement_make(context, args, &form, &id);
}

const struct cli_command cli_cmd_carry = {
    .name = "carry",
    .sub = NULL,
    .team = CLI_TEAM_HEEDED,
    .summary = "Share another team's record with your followers.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Nodes that follow your team will then keep the record, too, "
               "even if they do not follow the team that wrote it.",
    .example = "assay carry record1qqqqqqqq",
    .run = run};
