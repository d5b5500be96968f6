/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_nodes.h - the nodes of a desk, with the names by which people know them.
 */
#ifndef ASSAY_CLI_DESK_NODES_H
#define ASSAY_CLI_DESK_NODES_H

#include "context.h"
#include "protocol/buffer.h"
#include "protocol/kinds/roster.h"
#include "store/view.h"

#define CLI_NODE_LABEL_SIZE (ASSAY_NAME_MAX + ASSAY_ADDRESS_MAX + 64)

struct cli_desk_node {
    struct assay_key key;
    bool is_here; /* It is this ledger's node. */
    /* Such as "the node of Ben Ito (node1qxyz9k2m)". */
    char label[CLI_NODE_LABEL_SIZE];
    /* What follows the "@" where it may be dialled; or empty. */
    char place[ASSAY_ADDRESS_MAX + 1];
    bool is_remembered; /* Only a desk peer's entry gives that place. */
    bool is_announced;  /* A desk record gives partners its address. */
};

/* Fills in a node of a team, which need not be part of its desk. */
void cli_desk_node_describe(struct store_ledger *ledger,
                            struct store_view *view,
                            const struct assay_id *team,
                            const struct assay_key *key,
                            struct cli_desk_node *node_out);

/* The same for the node of a choice, as the ledger is without any batch. */
struct cli_desk_node cli_desk_node_of(const struct cli_context *context,
                                      const struct assay_id *key);

/* The node of that desk whose id begins with a text. CLI_USAGE, which is said,
 * unless there is one. */
enum cli_exit cli_desk_node_named(struct cli_context *context, const char *text,
                                  struct cli_desk_node *node_out);

/* Adds each node of a team's desk once, as struct cli_desk_node. */
void cli_desk_nodes_list(struct store_ledger *ledger, struct store_view *view,
                         const struct assay_id *team,
                         struct assay_buffer *nodes);

bool cli_desk_nodes_have(const struct assay_buffer *nodes,
                         const struct assay_key *key);

/* Removes a node from a list, and this ledger's own. */
void cli_desk_nodes_strike(struct assay_buffer *list,
                           const struct assay_key *key);

/* Syncs with the nodes of a list, and leaves those in it that are not in step
 * afterwards. No view may be open. The ledger is then open for writing. */
enum cli_exit cli_desk_nodes_sync(struct cli_context *context,
                                  const struct cli_args *args,
                                  struct assay_buffer *left);

#endif
