/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pause.h - a node stops for a repair of its ledger, and starts again in the
 * same process.
 *
 * The repair holds a lock (flock) on the folder db before it asks for the
 * pause. So the node goes on when the repair ends, in whatever way.
 */
#ifndef ASSAY_NODE_PAUSE_H
#define ASSAY_NODE_PAUSE_H

#include "http/server.h"
#include "peers/neighbours.h"
#include "peers/peers.h"

/* What outlasts the pause. Begins as zeros. */
struct node_pause {
    bool is_asked;
    int sockets[NODE_LISTENERS_MAX]; /* The next listeners take them over. */
    size_t socket_count;
    struct node_address peers[NODE_KEPT_MAX];
    size_t peer_count;
    struct node_sockets http;
};

/* Saves the sockets and the list of peers. ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err node_pause_begin(struct node_pause *pause,
                                const struct node_listeners *listeners,
                                struct node_peers *peers);

/* Blocks while the ledger in dir is being repaired. */
void node_pause_wait(const char *dir);

/* After a pause, adds and removes peers as the operator did before. */
void node_pause_end(struct node_pause *pause, const struct node_config *config,
                    struct node_peers *peers);

#endif
