/* SPDX-License-Identifier: Apache-2.0 */
/* assay desk open: the desk in a browser. */
#include "../report.h"
#include "../room_node.h"
#include "store/teams/access_entries.h"
#include "store/teams/follows.h"
#include "store/teams/hosted.h"
#include "web/query.h"

#include <stdio.h>
#include <stdlib.h>

/* A browser keeps keys by address, so the port must not change by itself. */
#define PORT "8420"

#define PAGE_SIZE 64

struct opening {
    struct cli_context *context;
    const struct cli_args *args;
    struct store_teams teams; /* To serve from now on. */
    char code[STORE_SECRET_SIZE];
};

typedef enum assay_err (*change_fn)(struct store_batch *batch,
                                    struct opening *opening);

static enum cli_exit change(struct opening *opening, change_fn how)
{
    struct cli_context *context = opening->context;
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(context, how(batch, opening));
    }
    return cli_context_batch_end(context, batch, code);
}

static enum assay_err host(struct store_batch *batch, struct opening *opening)
{
    const struct store_teams *teams = &opening->teams;
    enum assay_err err = teams->count == 0
                             ? store_access_issue_code(batch, opening->code)
                             : ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < teams->count; i++) {
        struct store_view *view = store_batch_view(batch);
        struct assay_id record;

        if (!store_hosted_has(view, &teams->ids[i]) ||
            store_hosted_only_invites(view, &teams->ids[i], &record)) {
            err = store_hosted_add(batch, &teams->ids[i]);
        }
    }
    return err;
}

static enum assay_err replace_peers(struct store_batch *batch,
                                    struct opening *opening)
{
    struct store_access access = {.sort = STORE_ACCESS_PEER};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_access_next(store_batch_view(batch), 0, &access);
        err = err == ASSAY_OK ? store_access_remove(batch, &access) : err;
    }
    err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    for (size_t i = 0;
         err == ASSAY_OK && i < cli_args_count(opening->args, "peer"); i++) {
        const struct assay_bytes address =
            assay_bytes_of(cli_args_value_at(opening->args, "peer", i));

        access = store_access_named(STORE_ACCESS_PEER, address);
        access.text = address;
        access.until_s = UINT64_MAX;
        err = store_access_put(batch, &access);
    }
    return err;
}

static enum cli_exit dial(const struct opening *opening,
                          struct assay_bytes address)
{
    const struct assay_control request = {.type = ASSAY_CONTROL_PEER_ADD,
                                          .as.address = address};
    struct cli_client *client = NULL;
    enum cli_exit code =
        cli_client_open(opening->context, opening->args, false, &client);

    if (code == CLI_DONE) {
        code = cli_client_order(client, &request);
    }
    cli_client_close(client);
    return code;
}

/* New addresses are kept only once the node has accepted them. */
static enum cli_exit connect_peers(struct opening *opening)
{
    const size_t count = cli_args_count(opening->args, "peer");
    struct store_access access = {.sort = STORE_ACCESS_PEER};
    struct store_view *view = NULL;
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < count; i++) {
        code =
            dial(opening,
                 assay_bytes_of(cli_args_value_at(opening->args, "peer", i)));
    }
    if (count > 0 || cli_args_has(opening->args, "forget-peers")) {
        return code == CLI_DONE ? change(opening, replace_peers) : code;
    }
    code = cli_context_view(opening->context, STORE_NOW, &view);
    while (code == CLI_DONE &&
           store_access_next(view, 0, &access) == ASSAY_OK) {
        code = dial(opening, access.text);
    }
    store_view_end(view);
    return code;
}

/* Serves --team, else the ledger's own teams, else lets the browser found one.
 */
static enum cli_exit choose_teams(struct opening *opening)
{
    struct cli_context *context = opening->context;
    struct store_view *view = NULL;
    struct assay_id *own = NULL;
    struct assay_id team;
    size_t count = 1;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = context->team_option != NULL
                   ? cli_context_any_team(view, context->team_option, &team)
                   : cli_context_own_teams(context, view, &own, &count);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        opening->teams = (struct store_teams){own != NULL ? own : &team, count};
        code = change(opening, host);
        opening->teams = (struct store_teams){NULL, 0};
    }
    free(own);
    return code;
}

static enum cli_exit serve(struct opening *opening,
                           const struct cli_room_settings *settings)
{
    struct cli_context *context = opening->context;
    struct cli_room_node node;
    char page[PAGE_SIZE];
    enum cli_exit code =
        cli_room_node_start(context, opening->args, settings, &node);

    if (code != CLI_DONE) {
        return code;
    }
    code = connect_peers(opening);
    store_ledger_close(context->ledger);
    context->ledger = NULL;
    if (code != CLI_DONE) {
        cli_room_node_stop(&node);
        return code;
    }
    for (const char *const *option = settings->options;
         node.child == 0 && option != NULL && *option != NULL; option += 2) {
        cli_note("A node runs already, so %s is not used.", *option);
    }
    (void)snprintf(page, sizeof(page), "desk/%s%s",
                   opening->code[0] == '\0' ? "" : "#token=", opening->code);
    cli_room_node_show(&node, page, !cli_args_has(opening->args, "no-browser"));
    return cli_room_node_wait(&node);
}

static enum cli_exit run_open(struct cli_context *context,
                              const struct cli_args *args)
{
    const char *more[5] = {NULL};
    size_t count = 0;

    if (cli_args_has(args, "listen")) {
        more[count++] = "--listen";
        more[count++] = cli_args_value(args, "listen");
    }
    if (cli_args_has(args, "config")) {
        more[count++] = "--config";
        more[count++] = cli_args_value(args, "config");
    }
    const struct cli_room_settings settings = {
        .port =
            cli_args_has(args, "port") ? cli_args_value(args, "port") : PORT,
        .options = count > 0 ? more : NULL};
    struct opening opening = {.context = context, .args = args};
    uint64_t port = 0;

    if (!web_query_number(settings.port, &port) || port > UINT16_MAX) {
        cli_report("--port must be a number from 0 to 65535.");
        return CLI_USAGE;
    }
    enum cli_exit code = cli_context_open_or_make(context);
    if (code == CLI_DONE) {
        code = choose_teams(&opening);
    }
    return code == CLI_DONE ? serve(&opening, &settings) : code;
}

static const struct cli_option options[] = {
    {"peer", "NODE@HOST:PORT",
     "another desk node, remembered for next time (repeatable)", false, true},
    {"forget-peers", NULL, "forget the remembered nodes", false, false},
    {"listen", "HOST:PORT",
     "accept connections from other nodes at this address", false, false},
    {"config", "FILE",
     "settings for the node, such as [mail]; see assayd.conf(5)", false, false},
    {"port", "N", "the port of the page (default: " PORT ")", false, false},
    {"no-browser", NULL, "only print the address", false, false},
    CLI_CLIENT_OPTION,
    {0},
};

const struct cli_command cli_cmd_desk_open = {
    .name = "desk",
    .sub = "open",
    .team = CLI_TEAM_HEEDED,
    .summary = "Open the desk app. \"assay desk\" does the same.",
    .arguments = "",
    .options = options,
    .details = "The command creates a ledger if there is none, and runs a node "
               "until Ctrl-C if none is running. The first time, the page lets "
               "you create your desk. To work for an existing desk, give its "
               "team's whole id with --team, and its node with --peer.\n\n"
               "Your key stays in the browser, which keeps it for one address, "
               "so always use the same port. The ledger serves the desk until: "
               "assay trust remove TEAM",
    .example = "assay desk open",
    .run = run_open,
};
