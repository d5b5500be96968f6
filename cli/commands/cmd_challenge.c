/* SPDX-License-Identifier: Apache-2.0 */
#include "../report.h"
#include "../write/statement.h"
#include "formats/text/display.h"
#include "store/desk/schedule.h"

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason (- reads standard input; without it, an editor opens)", false,
     false},
    {"cite", "SOURCE", "a source for the reason (repeatable)", false, true},
    {NULL, NULL, NULL, false, false}};

struct request {
    struct assay_id target;
    struct cli_ids cites;
};

static void warn_of_hour(struct cli_statement *statement, struct store_act *act)
{
    const struct assay_id *target = statement->request;
    struct store_view *view = store_act_view(act);
    const struct assay_authority us = {.team = statement->signer.team};
    struct store_schedule schedule;
    struct store_row row;
    char when[FMT_TIME_MAX];
    char id[ASSAY_ID_TEXT_MAX];

    if (store_view_by_id(view, target, &row) != ASSAY_OK) {
        return;
    }
    const struct assay_id *on = assay_record_about(&row.record, ASSAY_REL_ON);
    if (store_schedule_find(view, on != NULL ? on : target, &us, &schedule) ==
            ASSAY_OK &&
        schedule.state == STORE_SCHEDULE_SET) {
        fmt_time_words(schedule.at_s, when);
        fmt_id_short(ASSAY_ID_RECORD, schedule.id.hash, 0, id);
        cli_note("An objection doesn't stop this check from going out at %s. "
                 "To stop it: assay retract %s",
                 when, id);
    }
}

static enum cli_exit read_request(struct cli_statement *statement)
{
    struct request *request = statement->request;
    const enum cli_exit code = cli_statement_record(statement);

    return code == CLI_DONE
               ? cli_statement_ids(statement, "cite", ASSAY_KIND_SOURCE,
                                   &request->cites)
               : code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes reason)
{
    const struct request *request = statement->request;

    store_act_challenge(act, &request->target, reason,
                        cli_ids_of(&request->cites));
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    static const struct cli_statement_form form = {
        .name = "challenge",
        .option = "reason",
        .hint = "Say what is wrong, and why.",
        .read = read_request,
        .plan = plan,
        .warn = warn_of_hour};
    struct request request = {.cites.count = 0};

    return cli_statement_make(context, args, &form, &request);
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
    .details =
        "Anyone with a team can object. The objection is shown next to "
        "the record.\n\nAn objection to a check of yours appears in \"assay "
        "inbox\". To answer it in public: assay carry RECORD --note TEXT",
    .example = "assay challenge verdict1qqqqqqqq --reason \"The study is of "
               "2023.\" --cite source1qqqqqqqq",
    .run = run};
