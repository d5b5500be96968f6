/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/statement.h"
#include "formats/text/display.h"
#include "protocol/kind_row.h"
#include "store/desk/schedule.h"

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

static void warn_of_hour(const struct cli_statement *statement)
{
    const struct assay_id *target = &statement->builder.store.about[0].id;
    const struct assay_authority us = {.team = statement->signer.team};
    struct store_schedule schedule;
    struct store_row row;
    char when[FMT_TIME_MAX];
    char id[ASSAY_ID_TEXT_MAX];

    if (store_view_by_id(statement->view, target, &row) != ASSAY_OK) {
        return;
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    if (store_schedule_find(statement->view, on != NULL ? on : target, &us,
                            &schedule) == ASSAY_OK &&
        schedule.state == STORE_SCHEDULE_SET) {
        fmt_time_words(schedule.at_s, when);
        fmt_id_short(ASSAY_ID_RECORD, schedule.id.hash, 0, id);
        cli_note("An objection doesn't stop this check from going out at %s. "
                 "To stop it: assay retract %s",
                 when, id);
    }
}

static enum cli_exit aim(struct cli_statement *statement)
{
    enum cli_exit exit_code =
        read_target(statement->view, cli_args_positional(statement->args, 0),
                    &statement->builder);

    if (exit_code != CLI_DONE) {
        return exit_code;
    }
    warn_of_hour(statement);
    return cli_builder_about_options(&statement->builder, statement->view,
                                     statement->args, "cite", ASSAY_KIND_SOURCE,
                                     ASSAY_REL_CITES);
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
    .team = CLI_TEAM_HEEDED,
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
