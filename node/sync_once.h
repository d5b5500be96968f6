/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sync_once.h - the result of "assayd --sync-once", which assay sync starts
 * when no node runs.
 */
#ifndef ASSAY_NODE_SYNC_ONCE_H
#define ASSAY_NODE_SYNC_ONCE_H

#include "peers/peers.h"

struct node;

/* Prints how the sync went, with --json as docs/engineers/json.md says, and
 * notes it in the node. */
void node_sync_once_print(struct node *node,
                          const struct node_sync_result *result);

#endif
