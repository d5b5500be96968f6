/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/statement.h"
#include "protocol/kind_row.h"

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason (- reads standard input; without it, an editor opens)", false,
     false},
    {"cite", "SOURCE", "a source for the reason (repeatable)", false, true},
    {NULL, NULL, NULL, false, false}};

/* What the challenge answers: a verdict, a source or a claim. */
static enum cli_exit read_target(struct store_view *view, const char *text,
                                 struct cli_builder *builder)
{
    struct store_row row;
    enum cli_exit exit_code = cli_context_row(view, text, 0, &row);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    uint64_t kind = row.record.payload.kind;
    if (!assay_kind_replies_to(ASSAY_KIND_CHALLENGE, kind)) {
        cli_report(
            "%s is a %s. Only verdicts, sources and claims can be challenged.",
            text, assay_kind_name(kind));
        return CLI_USAGE;
    }
    return cli_builder_about(builder, ASSAY_REL_ON, &row.record.id);
}

static enum cli_exit aim(struct cli_statement *statement)
{
    enum cli_exit exit_code =
        read_target(statement->view, cli_args_positional(statement->args, 0),
                    &statement->builder);

    return exit_code == CLI_DONE
               ? cli_builder_about_options(&statement->builder, statement->view,
                                           statement->args, "cite",
                                           ASSAY_KIND_SOURCE, ASSAY_REL_CITES)
               : exit_code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .kind = ASSAY_KIND_CHALLENGE,
        .option = "reason",
        .hint = "Say what is wrong, and why.",
        .aim = aim};

    return cli_statement_make(context, args, &form, NULL);
}

const struct cli_command cli_cmd_challenge = {
    .name = "challenge",
    .sub = NULL,
    .summary = "Object to a verdict, a source or a claim.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "Anyone with a team can object. The objection is shown next to "
               "the record.",
    .example = "assay challenge verdict1qqqqqqqq --reason \"The study is of "
               "2023.\" --cite source1qqqqqqqq",
    .run = run};
