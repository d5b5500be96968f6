/* SPDX-License-Identifier: Apache-2.0 */
#include "../context.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/term.h"
#include "web/room/reports.h"

static void print_report(struct cli_term *term, const json_t *report)
{
    static const char *const details[] = {"time", "contact", "claim"};

    cli_put_text(term, CLI_BOLD, fmt_doc_text(report, "id"), CLI_LINE);
    for (size_t index = 0; index < sizeof(details) / sizeof(details[0]);
         index++) {
        cli_dot(term);
        cli_put_text(term, CLI_DIM, fmt_doc_text(report, details[index]),
                     CLI_LINE);
    }
    cli_end(term);
    cli_node_begin(term, true);
    cli_put_text(term, CLI_PLAIN, fmt_doc_text(report, "text"), CLI_PROSE);
    cli_end(term);
    cli_node_end(term);
}

static void print_reports(const json_t *list)
{
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    for (size_t index = 0; index < json_array_size(list); index++) {
        print_report(&term, json_array_get(list, index));
    }
    cli_term_close(&term);
    if (json_array_size(list) == 0) {
        cli_note("No open reports from readers.");
    }
}

static enum cli_exit list_all(struct cli_context *context,
                              const struct web_visit *visit)
{
    struct fmt_doc doc = {false};
    json_t *list = fmt_doc_list(&doc);
    size_t count = 0;
    const struct assay_id *teams = web_visit_teams(visit, &count);
    enum assay_err err = web_visit_err(visit);

    for (size_t index = 0; err == ASSAY_OK && index < count; index++) {
        err = web_reports_list(context->ledger, &teams[index], list);
    }
    enum cli_exit code = json_array_size(list) > 0 ? CLI_DONE : CLI_NO;
    if (err != ASSAY_OK) {
        code = cli_report_err("readers' reports", err, NULL);
    } else if (context->json) {
        json_t *document = fmt_doc_begin(&doc, "assay-reports/1");

        fmt_doc_put(&doc, document, "reports", json_incref(list));
        enum cli_exit printed = cli_doc_print(&doc, document);
        code = printed == CLI_DONE ? code : printed;
    } else {
        print_reports(list);
    }
    json_decref(list);
    return code;
}

static enum cli_exit close_one(const struct web_visit *visit, const char *id)
{
    size_t count = 0;
    const struct assay_id *teams = web_visit_teams(visit, &count);
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (size_t index = 0; err == ASSAY_E_NOT_FOUND && index < count; index++) {
        err = web_reports_close(visit->room->ledger, &teams[index], id);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("there is no open report \"%s\". See: assay room reports",
                   id);
        return CLI_NO;
    }
    return err == ASSAY_OK ? CLI_DONE : cli_report_err(id, err, NULL);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    size_t count = cli_args_count(args, "done");
    struct web_visit visit;
    enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code != CLI_DONE) {
        return code;
    }
    const struct web_room room = {.ledger = context->ledger};
    enum assay_err err = web_visit_begin(&visit, &room, STORE_NOW);
    if (err != ASSAY_OK) {
        return cli_report_err("the reading room", err, NULL);
    }
    if (count == 0) {
        code = list_all(context, &visit);
    }
    for (size_t index = 0; code == CLI_DONE && index < count; index++) {
        code = close_one(&visit, cli_args_value_at(args, "done", index));
    }
    web_visit_end(&visit);
    return code;
}

static const struct cli_option options[] = {
    {"done", "REPORT", "delete a report that you have dealt with", false, true},
    {0}};

const struct cli_command cli_cmd_room_reports = {
    .name = "room",
    .sub = "reports",
    .summary = "List the mistakes that readers have reported.",
    .arguments = "",
    .options = options,
    .details = "Reports come from \"Tell the desk about a mistake\" on a "
               "claim's page. They stay on this machine.",
    .example = "assay room reports",
    .run = run,
};
