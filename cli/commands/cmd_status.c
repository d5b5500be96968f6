/* SPDX-License-Identifier: Apache-2.0 */
/* assay status: how the node of this ledger is. */
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>

#include "../client.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "store/desk/files.h"

static struct store_files_missing
missing_of(const struct assay_control_status *status)
{
    char dir[PATH_MAX];

    (void)snprintf(dir, sizeof(dir), "%.*s", (int)status->ledger.len,
                   (const char *)status->ledger.data);
    return store_files_noted_missing(dir);
}

static enum cli_exit print_json(const struct assay_control_status *status)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-status/1");
    json_t *listen = fmt_doc_list(&doc);
    const struct store_files_missing missing = missing_of(status);

    fmt_doc_put_id(&doc, document, "node", ASSAY_ID_NODE, status->node.bytes);
    fmt_doc_put_text(&doc, document, "version", status->version);
    fmt_doc_put_text(&doc, document, "ledger", status->ledger);
    fmt_doc_put_number(&doc, document, "uptime_s", status->uptime_s);
    fmt_doc_put_number(&doc, document, "records", status->records);
    fmt_doc_put_number(&doc, document, "last_lsn", status->last_lsn);
    fmt_doc_put_number(&doc, document, "connections", status->connections);
    fmt_doc_put_number(&doc, document, "neighbours", status->active);
    fmt_doc_put_number(&doc, document, "in_reserve", status->passive);
    fmt_doc_put_number(&doc, document, "queued", status->queued);
    fmt_doc_put_number(&doc, document, "waiting", status->waiting);
    fmt_doc_put_number(&doc, document, "added", status->added);
    fmt_doc_put_number(&doc, document, "refused", status->refused);
    fmt_doc_put_bool(&doc, document, "is_blocked", status->is_blocked);
    fmt_doc_put_bool(&doc, document, "follows_all", status->follows_all);
    fmt_doc_put_number(&doc, document, "teams", status->teams);
    fmt_doc_put_number(&doc, document, "missing_own_captures", missing.own);
    fmt_doc_put_number(&doc, document, "missing_other_captures",
                       missing.others);
    for (size_t i = 0; i < status->listen_count; i++) {
        fmt_doc_add_text(&doc, listen, status->listen[i]);
    }
    fmt_doc_put(&doc, document, "listen", listen);
    return cli_doc_print(&doc, document);
}

static void print_number(const char *what, uint64_t number)
{
    char text[FMT_NUMBER_MAX];

    fmt_number(number, text);
    (void)printf("  %-26s %s\n", what, text);
}

static void print_text(const char *what, struct assay_bytes text)
{
    (void)printf("  %-26s ", what);
    cli_term_line(stdout, text);
}

static void print_plain(const struct assay_control_status *status)
{
    const struct store_files_missing missing = missing_of(status);

    cli_print_id(ASSAY_ID_NODE, status->node.bytes);
    print_text("ledger", status->ledger);
    print_text("version", status->version);
    (void)printf("  %-26s %" PRIu64 " h %" PRIu64 " min\n", "up",
                 status->uptime_s / 3600, status->uptime_s / 60 % 60);
    for (size_t i = 0; i < status->listen_count; i++) {
        print_text(i == 0 ? "listens on" : "", status->listen[i]);
    }
    print_number("records", status->records);
    print_number("connections", status->connections);
    print_number("neighbours among them", status->active);
    print_number("known addresses", status->passive);
    if (status->follows_all) {
        (void)printf("  %-26s %s\n", "teams followed", "any");
    } else {
        print_number("teams followed", status->teams);
    }
    print_number("records from peers", status->added);
    print_number("refused", status->refused);
    print_number("being checked or saved", status->queued);
    print_number("waiting for older records", status->waiting);
    print_number("own saved pages missing", missing.own);
    print_number("other saved pages missing", missing.others);
    if (status->is_blocked) {
        (void)printf("  The node cannot write to the ledger. To see why, read "
                     "its log.\n");
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct assay_control request = {.type = ASSAY_CONTROL_ASK_STATUS};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    struct cli_client *client = NULL;
    enum cli_exit code = cli_client_open(context, args, false, &client);

    if (code == CLI_DONE) {
        code = cli_client_ask(client, &request);
    }
    if (code == CLI_DONE) {
        code = cli_client_next(client, &answer);
    }
    if (code == CLI_DONE && answer.type != ASSAY_CONTROL_STATUS) {
        cli_report("the node sent an unexpected answer.");
        code = CLI_ENVIRONMENT;
    } else if (code == CLI_DONE && context->json) {
        code = print_json(&answer.as.status);
    } else if (code == CLI_DONE) {
        print_plain(&answer.as.status);
    }
    cli_client_close(client);
    return code;
}

static const struct cli_option options[] = {CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_status = {
    .name = "status",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Show the node's status.",
    .arguments = "",
    .options = options,
    .details = "The exit code is 4 if no node is running.",
    .example = "assay status",
    .run = run,
};
