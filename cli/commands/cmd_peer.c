/* SPDX-License-Identifier: Apache-2.0 */
/* assay peer: with whom the node of this ledger shall speak. */
#include <string.h>

#include "../client.h"
#include "../report.h"

static enum cli_exit run_add(struct cli_context *context,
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
    if (code == CLI_DONE) {
        cli_note("The node is connecting now. To see if it succeeds: assay "
                 "peers. To keep this peer after a restart, add it to peers in "
                 "the node's configuration.");
    }
    cli_client_close(client);
    return code;
}

static enum cli_exit run_remove(struct cli_context *context,
                                const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct assay_control request = {.type = ASSAY_CONTROL_PEER_REMOVE};
    struct assay_bytes id = {(const uint8_t *)text, strcspn(text, "@")};
    struct cli_client *client = NULL;
    struct assay_id_prefix prefix;
    enum cli_exit code = CLI_DONE;

    if (assay_id_parse(id, &prefix, NULL) != ASSAY_OK ||
        prefix.type != ASSAY_ID_NODE || prefix.bit_count != 256) {
        cli_report("\"%s\" is not a complete node id. Node ids start with "
                   "node1. See: assay peers",
                   text);
        return CLI_USAGE;
    }
    memcpy(request.as.node.bytes, prefix.bytes, sizeof(prefix.bytes));
    code = cli_client_open(context, args, false, &client);
    if (code == CLI_DONE) {
        code = cli_client_order(client, &request);
    }
    if (code == CLI_DONE) {
        cli_note(
            "The node no longer connects to this peer. The peer can still "
            "connect to the node if allow in the configuration permits it.");
    }
    cli_client_close(client);
    return code;
}

static const struct cli_option options[] = {CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_peer_add = {
    .name = "peer",
    .sub = "add",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Connect the node to another one and stay connected.",
    .arguments = "NODE@HOST:PORT",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "This lasts until the node stops. To keep the peer, add it to "
               "peers in the configuration; see assayd.conf(5). From now on, "
               "the peer may connect here, too.",
    .example = "assay peer add node1qxy...@desk.example.org:7117",
    .run = run_add,
};

const struct cli_command cli_cmd_peer_remove = {
    .name = "peer",
    .sub = "remove",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Disconnect from a node and stop dialling it.",
    .arguments = "NODE",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "This lasts until assay peer add names the peer again, or until "
               "the node reads a configuration that names it. To stop the peer "
               "from connecting here, remove it from allow in the "
               "configuration; see assayd.conf(5).",
    .example = "assay peer remove node1qxy...",
    .run = run_remove,
};
