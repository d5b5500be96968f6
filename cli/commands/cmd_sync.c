/* SPDX-License-Identifier: Apache-2.0 */
/* assay sync: bring the ledger in step with a node's. */
#include <stdio.h>

#include "../client.h"
#include "../render/json.h"
#include "../report.h"
#include "../run_assayd.h"
#include "../terminal/term.h"
#include "formats/text/display.h"

/* What takes longer is explained to a person. */
#define PATIENCE_MS 2000

static enum cli_exit print_json(const struct assay_control_progress *progress)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-sync/1");

    fmt_doc_put_id(&doc, document, "node", ASSAY_ID_NODE, progress->node.bytes);
    fmt_doc_put_bool(&doc, document, "is_synced", progress->is_synced);
    fmt_doc_put_number(&doc, document, "records_in", progress->records_in);
    fmt_doc_put_number(&doc, document, "records_out", progress->records_out);
    fmt_doc_put_number(&doc, document, "bytes_in", progress->bytes_in);
    fmt_doc_put_number(&doc, document, "bytes_out", progress->bytes_out);
    fmt_doc_put_bool(&doc, document, "shares_no_team",
                     progress->shares_no_team);
    return cli_doc_print_line(&doc, document);
}

static void print_plain(const struct assay_control_progress *progress)
{
    char node[ASSAY_ID_TEXT_MAX];
    char in[FMT_NUMBER_MAX];
    char out[FMT_NUMBER_MAX];

    fmt_id_short(ASSAY_ID_NODE, progress->node.bytes, 0, node);
    fmt_number(progress->records_in, in);
    fmt_number(progress->records_out, out);
    (void)printf("%s %s: %s new records received, %s sent.\n",
                 progress->is_synced ? "In step with" : "Not in step with",
                 node, in, out);
}

/* Where nobody is followed, being in step means nothing, and looks as if the
 * other side had nothing. */
static enum cli_exit tell_if_alone(struct cli_client *client,
                                   bool shares_no_team)
{
    struct assay_control request = {.type = ASSAY_CONTROL_ASK_STATUS};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    enum cli_exit code = cli_client_ask(client, &request);

    while (cli_client_more(client, &answer, &code)) {
        if (answer.type == ASSAY_CONTROL_STATUS &&
            !answer.as.status.follows_all && answer.as.status.teams == 0) {
            cli_note(ASSAY_CONTROL_FOLLOWS_NOBODY);
        } else if (answer.type == ASSAY_CONTROL_STATUS && shares_no_team) {
            cli_note(ASSAY_CONTROL_SHARES_NO_TEAM);
        }
    }
    return code;
}

/* What the node says of each peer; the last word is its DONE or FAILED. */
static enum cli_exit ask_node(struct cli_context *context,
                              struct cli_client *client, const char *address,
                              bool *shares_no_team_out)
{
    struct assay_control request = {.type = ASSAY_CONTROL_SYNC,
                                    .as.address = assay_bytes_of(address)};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    enum cli_exit code = cli_client_ask(client, &request);

    if (code == CLI_DONE && cli_is_terminal(stderr) &&
        cli_client_is_silent(client, PATIENCE_MS)) {
        cli_note("Still waiting for the other node. Ctrl-C ends this command, "
                 "but the sync goes on.");
    }
    while (cli_client_more(client, &answer, &code)) {
        *shares_no_team_out |= answer.type == ASSAY_CONTROL_PROGRESS &&
                               answer.as.progress.shares_no_team;
        if (answer.type == ASSAY_CONTROL_PROGRESS && context->json) {
            code = print_json(&answer.as.progress);
        } else if (answer.type == ASSAY_CONTROL_PROGRESS) {
            print_plain(&answer.as.progress);
        }
    }
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *address = cli_args_positional(args, 0);
    struct cli_client *client = NULL;
    bool shares_no_team = false;
    enum cli_exit code = CLI_DONE;

    if (cli_client_open(context, args, address != NULL, &client) == CLI_DONE) {
        code = ask_node(context, client, address, &shares_no_team);
        if (code == CLI_DONE) {
            code = tell_if_alone(client, shares_no_team);
        }
        cli_client_close(client);
        return code;
    }
    if (address == NULL) {
        return CLI_ENVIRONMENT; /* That no node runs was said. */
    }
    return cli_sync_exec(context, address);
}

static const struct cli_option options[] = {CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_sync = {
    .name = "sync",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Exchange new records with another node now.",
    .arguments = "[NODE@HOST:PORT]",
    .positional_max = 1,
    .options = options,
    .details =
        "If a node is running for this ledger, the node does the work; without "
        "an address, it syncs with all its peers. If no node is running, you "
        "must give an address: NODE@HOST:PORT, or NODE@https://HOST/ with the "
        "address of that node's room. The exit code is 1 if the ledgers still "
        "differ, "
        "and 4 if the other node cannot be reached.",
    .example = "assay sync node1qxy...@desk.example.org:7117",
    .run = run,
};
