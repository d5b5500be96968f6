/* SPDX-License-Identifier: Apache-2.0 */
/* assay peer: with whom the node of this ledger shall speak. */
#include <stdlib.h>
#include <string.h>

#include "../client.h"
#include "../optional_ledger.h"
#include "../partners/desk_peers.h"
#include "../partners/rooms.h"
#include "../report.h"
#include "protocol/rules/holding.h"
#include "store/teams/desk_peers.h"
#include "store/teams/suppliers.h"
#include "store/url/split.h"

static enum cli_exit begin_batch(struct cli_context *context,
                                 struct store_batch **batch_out)
{
    const enum cli_exit code = cli_context_open(context, STORE_WRITE);

    return code == CLI_DONE ? cli_context_batch(context, batch_out) : code;
}

static enum cli_exit allow(struct cli_context *context,
                           const struct store_known_node *node)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = begin_batch(context, &batch);

    if (code == CLI_DONE) {
        code = cli_context_err(context, store_known_nodes_keep(batch, node));
    }
    code = cli_context_batch_end(context, batch, code);
    if (code == CLI_DONE) {
        cli_note("That node may now connect and copy all that was published, "
                 "even if it is hidden here. This lasts until: assay "
                 "peer remove NODE");
    }
    return code;
}

static enum cli_exit dial(struct cli_context *context,
                          const struct cli_args *args)
{
    struct assay_control request = {
        .type = ASSAY_CONTROL_PEER_ADD,
        .as.address = assay_bytes_of(cli_args_positional(args, 0))};
    struct cli_client *client = NULL;
    enum cli_exit code = cli_client_open(context, args, false, &client);

    if (code == CLI_DONE) {
        code = cli_client_order(client, &request);
    }
    cli_client_close(client);
    if (code != CLI_DONE) {
        return code;
    }
    cli_note("The node is connecting now. To see if it succeeds: assay peers");
    switch (cli_desk_peers_remember(context, cli_args_positional(args, 0))) {
    case CLI_PEER_REMEMBERED:
        cli_note("It is a node of your desk, so it is remembered until: assay "
                 "peer remove NODE");
        break;
    case CLI_PEER_NOTED:
        cli_note("It is remembered once it is a node of your desk. To keep any "
                 "other peer after a restart, add it to peers in the node's "
                 "configuration; see assayd.conf(5).");
        break;
    case CLI_PEER_NOT_NOTED:
        cli_note("To keep this peer after a restart, add it to peers in the "
                 "node's configuration; see assayd.conf(5).");
        break;
    }
    return CLI_DONE;
}

static enum cli_exit run_add(struct cli_context *context,
                             const struct cli_args *args)
{
    struct store_known_node node = {.allows_private = false};

    if (assay_desk_parse_node(assay_bytes_of(cli_args_positional(args, 0)),
                              &node.key)) {
        return allow(context, &node);
    }
    return dial(context, args);
}

static enum cli_exit find_node(const struct cli_context *context,
                               const char *text, struct assay_key *key_out)
{
    const struct assay_bytes id = {(const uint8_t *)text, strcspn(text, "@")};
    struct store_known_node node;

    if (assay_desk_parse_node(id, key_out)) {
        return CLI_DONE;
    }
    if (!store_url_begins(assay_bytes_of(text), 0)) {
        cli_report("\"%s\" is not a complete node id. Node ids start with "
                   "node1. See: assay peers",
                   text);
        return CLI_USAGE;
    }
    if (!cli_rooms_find(context, text, &node)) {
        cli_report("this ledger does not read %s. See: assay peers", text);
        return CLI_NO;
    }
    *key_out = node.key;
    return CLI_DONE;
}

static bool is_kept(const struct cli_context *context,
                    const struct assay_key *key)
{
    const struct store_known_nodes kept = cli_rooms_kept(context);
    bool is_found = false;

    for (size_t i = 0; i < kept.count; i++) {
        is_found |= assay_key_equal(&kept.list[i].key, key);
    }
    free(kept.list);
    return is_found;
}

static enum cli_exit erase_entries(struct cli_context *context,
                                   const struct assay_key *key)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = begin_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err =
        assay_allow_not_found(store_known_nodes_forget(batch, key));

    if (err == ASSAY_OK) {
        err = store_desk_peers_forget(batch, key);
    }
    return cli_context_batch_end(context, batch, cli_context_err(context, err));
}

/* A running node sees the change, and disconnects. */
static enum cli_exit forget(struct cli_context *context,
                            const struct assay_key *key)
{
    const enum cli_exit code = erase_entries(context, key);

    if (code == CLI_DONE) {
        cli_note("The ledger has forgotten this node. Trusted teams stay. See: "
                 "assay trust list");
    }
    return code;
}

/* A running node may have the same peer by its address, too. */
static enum cli_exit remove_if_running(struct cli_context *context,
                                       const struct cli_args *args,
                                       const struct assay_control *request)
{
    struct cli_client *client = NULL;

    if (cli_client_open(context, args, true, &client) != CLI_DONE) {
        return CLI_DONE;
    }
    const enum cli_exit code = cli_client_order_if_needed(client, request);

    cli_client_close(client);
    return code;
}

static enum cli_exit disconnect(struct cli_context *context,
                                const struct cli_args *args,
                                const struct assay_control *request)
{
    struct cli_client *client = NULL;
    enum cli_exit code = cli_client_open(context, args, false, &client);

    if (code == CLI_DONE) {
        code = cli_client_order(client, request);
    }
    if (code == CLI_DONE) {
        cli_note(
            "The node no longer connects to this peer. The peer can still "
            "connect to the node if allow in the configuration permits it.");
    }
    cli_client_close(client);
    return code;
}

static enum cli_exit run_remove(struct cli_context *context,
                                const struct cli_args *args)
{
    struct assay_control request = {.type = ASSAY_CONTROL_PEER_REMOVE};
    const char *text = cli_args_positional(args, 0);
    enum cli_exit code = find_node(context, text, &request.as.node);

    if (code != CLI_DONE) {
        return code;
    }
    struct store_ledger *ledger = cli_optional_ledger_open(context);

    if (ledger != NULL) {
        store_suppliers_note(ledger, context->now_s, &request.as.node, NULL);
    }
    store_ledger_close(ledger);
    if (store_url_begins(assay_bytes_of(text), 0)) {
        return forget(context, &request.as.node);
    }
    if (is_kept(context, &request.as.node) ||
        cli_desk_peers_have(context, &request.as.node, true)) {
        code = forget(context, &request.as.node);
        return code == CLI_DONE ? remove_if_running(context, args, &request)
                                : code;
    }
    if (cli_desk_peers_have(context, &request.as.node, false)) {
        code = erase_entries(context, &request.as.node);
    }
    return code == CLI_DONE ? disconnect(context, args, &request) : code;
}

static const struct cli_option options[] = {CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_peer_add = {
    .name = "peer",
    .sub = "add",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Stay connected with another node, or let it connect.",
    .arguments = "NODE@HOST:PORT|NODE",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "With an address, another node of your desk is remembered until "
               "you remove it, also if it joins the desk later. Any other peer "
               "lasts until the node stops; to keep it, add it to peers in the "
               "configuration; see assayd.conf(5). From now on, "
               "the peer may connect here, too.\n\nA whole id without an "
               "address lets that node connect, until you remove it. assay "
               "peers shows who was refused.",
    .example = "assay peer add node1qxy...@desk.example.org:7117",
    .run = run_add,
};

const struct cli_command cli_cmd_peer_remove = {
    .name = "peer",
    .sub = "remove",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Disconnect from a node and stop dialling it.",
    .arguments = "NODE|URL",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "The removal is permanent for a reading room that this ledger "
               "syncs from, for a remembered node of your desk, and for a node "
               "that was added without an "
               "address.\n\nOtherwise this lasts until assay peer add names "
               "the peer again, or until the node reads a configuration that "
               "names it. To stop the peer from connecting here, remove it "
               "from allow in the configuration; see assayd.conf(5).",
    .example = "assay peer remove node1qxy...",
    .run = run_remove,
};
