/* SPDX-License-Identifier: Apache-2.0 */
/*
 * once.h - the result of "assayd --sync-once", which assay sync starts when no
 * node runs.
 */
#ifndef ASSAY_NODE_ONCE_H
#define ASSAY_NODE_ONCE_H

#include "peers/peers.h"

struct node;

/* Prints how the sync went, with --json as docs/engineers/json.md says, and
 * notes it in the node. */
void node_once_print(struct node *node, const struct node_sync_result *result);

#endif
