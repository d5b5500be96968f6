/* SPDX-License-Identifier: Apache-2.0 */
#include "../write/statement.h"

static const struct cli_option options[] = {
    {"note", "TEXT", "a note for readers", false, false},
    {NULL, NULL, NULL, false, false}};

static enum cli_exit aim(struct cli_statement *statement)
{
    const char *text = cli_args_positional(statement->args, 0);
    struct assay_id id;
    enum cli_exit exit_code = cli_context_record(statement->view, text, 0, &id);

    return exit_code == CLI_DONE
               ? cli_builder_about(&statement->builder, ASSAY_REL_ON, &id)
               : exit_code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {.kind = ASSAY_KIND_CARRY,
                                                   .is_once = true,
                                                   .option = "note",
                                                   .aim = aim};

    return cli_statement_make(context, args, &form, NULL);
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
