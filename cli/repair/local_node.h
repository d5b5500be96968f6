/* SPDX-License-Identifier: Apache-2.0 */
/*
 * local_node.h - the node that serves a ledger which is to be repaired: it
 * pauses for the repair, and then fetches what was lost.
 */
#ifndef ASSAY_CLI_REPAIR_LOCAL_NODE_H
#define ASSAY_CLI_REPAIR_LOCAL_NODE_H

#include "../client.h"

struct cli_local_node {
    struct cli_context *context; /* Borrowed, as args and folder are. */
    const struct cli_args *args;
    const char *folder;
    int lock_fd;     /* While it is open, no node starts. Begins as -1. */
    bool is_running; /* A node was paused. */
    bool had_peers;
};

/* Waits until a running node has closed the ledger. Whatever the answer, call
 * cli_local_node_resume. Not CLI_DONE: the reason was said, here and below. */
enum cli_exit cli_local_node_pause(struct cli_local_node *node);

/* Lets the node start again, and waits until it answers. */
enum cli_exit cli_local_node_resume(struct cli_local_node *node);

/* Syncs with an address, also where no node is running. NULL: with the peers of
 * the running node. */
enum cli_exit cli_local_node_sync(struct cli_local_node *node,
                                  const char *address);

#endif
