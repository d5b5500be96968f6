/* SPDX-License-Identifier: Apache-2.0 */
/* assay open: the reading room in a browser. */
#include "../query/resolve.h"
#include "../report.h"
#include "../room_node.h"
#include "../thread_option.h"
#include "formats/text/shell.h"
#include "present/readers/visit.h"
#include "web/query.h"

#include <stdio.h>

#define PAGE_SIZE 160

static enum cli_exit find_page(const struct cli_context *context,
                               const struct assay_id *claim,
                               char page_out[PAGE_SIZE])
{
    const struct present_room room = {.ledger = context->ledger};
    struct present_visit visit;
    struct store_row row;
    char id[ASSAY_ID_TEXT_MAX];
    const enum assay_err err = present_visit_begin(&visit, &room, STORE_NOW);

    if (err != ASSAY_OK) {
        return cli_report_err("the ledger", err, NULL);
    }
    const bool is_shown =
        store_view_by_id(visit.view, claim, &row) == ASSAY_OK &&
        present_visit_shows(&visit, &row);

    present_visit_end(&visit);
    assay_id_format(ASSAY_ID_CLAIM, claim->hash, id);
    if (!is_shown) {
        cli_report(
            "this claim has no page: it is unpublished, hidden, or from a team "
            "that the room does not show. To read it here: assay chain %s",
            id);
        return CLI_NO;
    }
    (void)snprintf(page_out, PAGE_SIZE, "claim/%s/", id);
    return CLI_DONE;
}

static enum cli_exit find_thread_page(struct cli_context *context,
                                      struct store_view *view, const char *text,
                                      char page_out[PAGE_SIZE])
{
    struct present_thread_work work;
    char id[ASSAY_ID_TEXT_MAX];
    enum cli_exit code = cli_thread_find(context, view, text, nullptr, &work);

    if (code == CLI_DONE && !work.is_page_public) {
        cli_report("this thread has no page, since no published check quotes "
                   "it. See: assay thread %s",
                   fmt_shell_word(text).text);
        code = CLI_NO;
    }
    assay_id_format(ASSAY_ID_CAPTURE, work.page.hash, id);
    (void)snprintf(page_out, PAGE_SIZE, "thread/%s/", id);
    present_thread_work_clear(&work);
    return code;
}

static enum cli_exit find_named_page(struct cli_context *context,
                                     const char *text, bool is_thread,
                                     char page_out[PAGE_SIZE])
{
    struct store_view *view = NULL;
    struct assay_id claim;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = is_thread ? find_thread_page(context, view, text, page_out)
                         : cli_resolve_claim(context, view, text, &claim);
    }
    store_view_end(view);
    return code == CLI_DONE && !is_thread ? find_page(context, &claim, page_out)
                                          : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const struct cli_room_settings settings = {
        .port = cli_args_value(args, "port")};
    const char *claim = cli_args_positional(args, 0);
    const char *thread = cli_args_value(args, "thread");
    struct cli_room_node node;
    char page[PAGE_SIZE] = "";
    uint64_t port = 0;

    if ((claim != NULL) + (thread != NULL) + cli_args_has(args, "operator") >
        1) {
        cli_report("give either a claim, --thread or --operator.");
        return CLI_USAGE;
    }
    if (!web_query_number(settings.port, &port) || port > UINT16_MAX) {
        cli_report("--port must be a number from 0 to 65535.");
        return CLI_USAGE;
    }
    enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code == CLI_DONE && (claim != NULL || thread != NULL)) {
        code = find_named_page(context, claim != NULL ? claim : thread,
                               thread != NULL, page);
    }
    if (code == CLI_DONE) {
        code = cli_room_node_start(context, args, &settings, &node);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (cli_args_has(args, "operator")) {
        (void)snprintf(page, sizeof(page), "operator/?ticket=%s", node.ticket);
    }
    cli_room_node_show(&node, page, !cli_args_has(args, "no-browser"));
    return cli_room_node_wait(&node);
}

static const struct cli_option options[] = {
    CLI_THREAD_OPTION("show the page of this thread"),
    {"operator", NULL, "show the node's health, size and peers", false, false},
    {"port", "N", "the port to serve on (default: 8420, or else a free one)",
     false, false},
    {"no-browser", NULL, "only print the address", false, false},
    CLI_CLIENT_OPTION,
    {0},
};

const struct cli_command cli_cmd_open = {
    .name = "open",
    .summary = "Open the reading room, or a claim's page, in the browser.",
    .arguments = "[CLAIM]",
    .positional_min = 0,
    .positional_max = 1,
    .options = options,
    .details =
        "The pages show what the public would see. If no node is running, the "
        "command runs one until Ctrl-C, without peers and for this machine "
        "only. A running node that serves no pages starts to serve them to "
        "this machine; one that does keeps its port.\n\nThe address of the "
        "operator's page contains a secret and works for an hour.",
    .example = "assay open claim1qxyzabcd",
    .run = run,
};
