/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_nodes.h"

#include "formats/text/display.h"
#include "protocol/reading/ascii.h"
#include "report.h"
#include "store/acts/admit.h"
#include "store/keys/node_key.h"
#include "store/teams/desk_peers.h"
#include "store/teams/grants.h"
#include "store/teams/known_nodes.h"
#include "sync.h"
#include "system/array.h"

#include <stdio.h>

static void set_place(struct cli_desk_node *node, struct assay_bytes place)
{
    if (place.len > 0) {
        (void)snprintf(node->place, sizeof(node->place), "%.*s", (int)place.len,
                       (const char *)place.data);
    }
}

static struct assay_bytes name_of_key(struct store_view *view,
                                      const struct assay_id *team,
                                      const struct assay_key *key)
{
    struct assay_bytes name = ASSAY_BYTES_NONE;
    struct store_team_grant grant;
    uint64_t after = 0;

    while (store_team_grants_next(view, team, &after, &grant) == ASSAY_OK) {
        if (assay_key_equal(&grant.log.key, key) && grant.name.len > 0) {
            name = grant.name;
        }
    }
    return name;
}

/* The name of the member who has added it; or none. */
static struct assay_bytes name_of_owner(struct store_view *view,
                                        const struct assay_id *team,
                                        const struct assay_key *key)
{
    struct assay_desk_node named = {.cursor = 0};
    struct assay_key member;

    while (store_team_next_node(view, team, &named) == ASSAY_OK) {
        if (!assay_key_equal(&named.key, key)) {
            continue;
        }
        if (!named.by->is_root) {
            return name_of_key(view, team, &named.by->key);
        }
        if (store_admission_carried_for(view, &named, &member)) {
            return name_of_key(view, team, &member);
        }
    }
    return ASSAY_BYTES_NONE;
}

/* A place that the user has given comes before one that a member has signed,
 * which must not lead into a private network unasked. */
static void find_place(struct store_view *view, const struct assay_id *team,
                       struct assay_bytes announced, struct cli_desk_node *node)
{
    struct assay_id cursor = {{0}};
    struct store_desk_peer peer;

    if (assay_ascii_has(announced, 0, "https:") ||
        store_known_nodes_is_private(view, team)) {
        set_place(node, announced);
    }
    while (store_desk_peers_next(view, &cursor, &peer) == ASSAY_OK) {
        if (assay_key_equal(&peer.node, &node->key)) {
            set_place(node, assay_bytes_of(peer.place));
            node->is_remembered = !peer.is_for_sync;
            if (peer.is_for_sync) {
                return;
            }
        }
    }
}

void cli_desk_node_describe(struct store_ledger *ledger,
                            struct store_view *view,
                            const struct assay_id *team,
                            const struct assay_key *key,
                            struct cli_desk_node *node_out)
{
    const struct assay_bytes announced =
        store_team_last_address(view, team, key);
    const struct assay_bytes name = name_of_owner(view, team, key);
    char *label = node_out->label;
    char id[ASSAY_ID_TEXT_MAX];
    struct store_key_info own;

    *node_out = (struct cli_desk_node){
        .key = *key,
        .is_here = store_node_key_find(ledger, &own) == ASSAY_OK &&
                   assay_key_equal(&own.key, key),
        .is_announced = announced.len > 0};
    find_place(view, team, announced, node_out);
    fmt_id_short(ASSAY_ID_NODE, key->bytes, 0, id);
    if (node_out->is_here) {
        (void)snprintf(label, CLI_NODE_LABEL_SIZE, "this ledger's node (%.20s)",
                       id);
    } else if (announced.len > 0) {
        (void)snprintf(label, CLI_NODE_LABEL_SIZE, "the server at %.*s (%.20s)",
                       (int)announced.len, (const char *)announced.data, id);
    } else if (name.len > 0) {
        (void)snprintf(label, CLI_NODE_LABEL_SIZE, "the node of %.*s (%.20s)",
                       (int)name.len, (const char *)name.data, id);
    } else if (node_out->place[0] != '\0') {
        (void)snprintf(label, CLI_NODE_LABEL_SIZE, "the node at %s (%.20s)",
                       node_out->place, id);
    } else {
        (void)snprintf(label, CLI_NODE_LABEL_SIZE, "the node %.20s", id);
    }
}

struct cli_desk_node cli_desk_node_of(const struct cli_context *context,
                                      const struct assay_id *key)
{
    struct cli_desk_node node = {.label = "a node"};
    struct store_view *view = NULL;
    struct assay_key bytes;

    memcpy(bytes.bytes, key->hash, ASSAY_KEY_SIZE);
    if (store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK) {
        cli_desk_node_describe(context->ledger, view, &context->effect.team,
                               &bytes, &node);
    }
    store_view_end(view);
    return node;
}

enum cli_exit cli_desk_node_named(struct cli_context *context, const char *text,
                                  struct cli_desk_node *node_out)
{
    struct assay_buffer list = {};
    struct store_view *view = NULL;
    char id[ASSAY_ID_TEXT_MAX];
    size_t count = 0;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        cli_desk_nodes_list(context->ledger, view, &context->effect.team,
                            &list);
    }
    const struct cli_desk_node *nodes = system_array_items(&list);

    for (size_t i = 0; i < list.len / sizeof(*nodes); i++) {
        assay_id_format(ASSAY_ID_NODE, nodes[i].key.bytes, id);
        if (strlen(text) > strlen("node1") &&
            strncmp(id, text, strlen(text)) == 0) {
            *node_out = nodes[i];
            count++;
        }
    }
    if (code == CLI_DONE && count != 1) {
        cli_report(
            "\"%s\" is not one of the desk's nodes. See: assay desk list",
            text);
        code = CLI_USAGE;
    }
    store_view_end(view);
    assay_buffer_clear(&list);
    return code;
}

void cli_desk_nodes_list(struct store_ledger *ledger, struct store_view *view,
                         const struct assay_id *team,
                         struct assay_buffer *nodes)
{
    struct assay_desk_node named = {.cursor = 0};
    struct cli_desk_node node;

    while (store_team_next_node(view, team, &named) == ASSAY_OK) {
        if (!cli_desk_nodes_have(nodes, &named.key)) {
            cli_desk_node_describe(ledger, view, team, &named.key, &node);
            SYSTEM_ARRAY_ADD(nodes, node);
        }
    }
}

bool cli_desk_nodes_have(const struct assay_buffer *nodes,
                         const struct assay_key *key)
{
    const struct cli_desk_node *list = system_array_items(nodes);

    for (size_t i = 0; i < nodes->len / sizeof(*list); i++) {
        if (assay_key_equal(&list[i].key, key)) {
            return true;
        }
    }
    return false;
}

void cli_desk_nodes_strike(struct assay_buffer *list,
                           const struct assay_key *key)
{
    struct cli_desk_node *nodes = system_array_items(list);
    size_t kept = 0;

    for (size_t i = 0; i < list->len / sizeof(*nodes); i++) {
        if (!nodes[i].is_here && !assay_key_equal(&nodes[i].key, key)) {
            nodes[kept++] = nodes[i];
        }
    }
    list->len = kept * sizeof(*nodes);
}

enum cli_exit cli_desk_nodes_sync(struct cli_context *context,
                                  const struct cli_args *args,
                                  struct assay_buffer *left)
{
    const struct cli_desk_node *nodes = system_array_items(left);
    struct cli_sync sync = {.asks_peers = true};

    for (size_t i = 0; i < left->len / sizeof(*nodes); i++) {
        cli_sync_add(&sync, &nodes[i].key, nodes[i].place);
    }
    (void)cli_sync_run(context, args, &sync);
    const struct cli_sync_result *results = system_array_items(&sync.results);

    for (size_t i = 0; i < sync.results.len / sizeof(*results); i++) {
        if (results[i].has_node && results[i].progress.is_synced) {
            cli_desk_nodes_strike(left, &results[i].progress.node);
        } else if (results[i].has_node) {
            cli_sync_report(&sync, &results[i]);
        }
    }
    cli_sync_clear(&sync);
    return cli_context_open(context, STORE_WRITE);
}
