/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sync_once.h - "assayd --sync-once", which assay sync starts when no node
 * runs. It syncs with all its nodes side by side, and ends when nothing is left
 * to fetch.
 */
#ifndef ASSAY_NODE_SYNC_ONCE_H
#define ASSAY_NODE_SYNC_ONCE_H

#include "options.h"
#include "peers/peers.h"

struct node;

enum node_exit node_sync_once_begin(struct node *node);

/* The hook of the peers, with the node as its context. */
void node_sync_once_synced(void *context,
                           const struct node_sync_result *result);

#endif
