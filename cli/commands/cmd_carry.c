/* SPDX-License-Identifier: Apache-2.0 */
#include "../write/statement.h"

static const struct cli_option options[] = {
    {"note", "TEXT", "your answer, or another note for readers", false, false},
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
    .summary = "Answer an objection, or pass another desk's record on.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "To answer an objection, give its id from \"assay inbox\", and your "
        "answer in --note. Your readers then see both under your check, and "
        "the desk that objected finds the answer in its inbox. If the "
        "objection is right, correct the check with \"assay edit\".\n\nWith "
        "any other record, the nodes that follow your desk keep that record "
        "too, even if they don't follow its author.",
    .example = "assay carry record1qqqqqqqq --note \"The study was repeated.\"",
    .run = run};
