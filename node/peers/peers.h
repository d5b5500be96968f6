/* SPDX-License-Identifier: Apache-2.0 */
/*
 * peers.h - what a node does with other nodes.
 *
 *   peers.c ──► neighbours.c ─┐
 *      ├──────► records.c ────┼──► links.c ──► net/peer.c ──► the session
 *      ├──────► waits.c ──────┘        │
 *      ▲                               │  events, in order
 *      └───────────────────────────────┘  (taken by peers.c)
 *
 * Each file owns its data and calls only files below it. What happens on links
 * waits in links.c. Before the loop sleeps, peers.c takes these events, hands
 * each to the files that it concerns, and then does what is due. It calls the
 * owner's hooks from there, too, so they may call any function of this file.
 */
#ifndef ASSAY_NODE_PEERS_PEERS_H
#define ASSAY_NODE_PEERS_PEERS_H

#include "../operator/metrics.h"
#include "waits.h"

struct node_peers; /* Opaque. */

struct node_peers_config {
    struct node_given given;
    void *context;
    void (*news)(void *context); /* The ledger has new records. */
    void (*synced)(void *context, const struct node_sync_result *result);
    void (*idle)(void *context);    /* NULL, or: no connection is left, and no
                                       captured bytes are being written. */
    void (*restart)(void *context); /* A mirror must start over. */
    void (*failed)(void *context, enum assay_err err); /* The ledger is damaged:
                                                          the node must end. */
};

/* All that is given outlives it. ASSAY_E_NOMEM, and what the ledger says. */
ASSAY_MUST_CHECK
enum assay_err node_peers_new(const struct node_peers_config *config,
                              struct node_peers **peers_out);

/* Takes over the configuration, which has changed in place. */
void node_peers_configure(struct node_peers *peers);

/* Whether this node is a mirror that is not in step. On any thread. */
bool node_peers_is_behind(const struct node_peers *peers);

/* Whether it is one that has not been in step since it started. Likewise. */
bool node_peers_is_starting(const struct node_peers *peers);

/* As node_catch_up_await. */
bool node_peers_await_catch_up(const struct node_peers *peers);

/* Takes a connection that waits at a server, or refuses it. */
void node_peers_accept(struct node_peers *peers, uv_stream_t *server);

/* The same for a socket on which the HTTP server has opened a WebSocket. */
void node_peers_accept_web(struct node_peers *peers, int fd,
                           const struct node_network *from);

/* Stays connected with a node, until it is removed. ASSAY_E_EXISTS;
 * ASSAY_E_LIMIT: too many; ASSAY_E_PEER: it has this node's own key. */
ASSAY_MUST_CHECK
enum assay_err node_peers_add(struct node_peers *peers,
                              const struct node_address *address);

/* The index-th node that was configured or added; NULL behind the last. */
const struct node_address *node_peers_kept_at(struct node_peers *peers,
                                              size_t index);

/* Disconnects from a node and stops dialling it, until it is added again or a
 * sync with it is asked for. ASSAY_E_NOT_FOUND: it was neither added nor
 * connected; it is not dialled all the same. */
ASSAY_MUST_CHECK
enum assay_err node_peers_remove(struct node_peers *peers,
                                 const struct assay_key *node);

/* Compares and exchanges records with a node, or where address is NULL with
 * all that are connected or kept. synced is called for each. ASSAY_E_NOT_FOUND:
 * there is none; ASSAY_E_BUSY: too many syncs are waited for. */
ASSAY_MUST_CHECK
enum assay_err node_peers_sync(struct node_peers *peers, uint64_t client,
                               const struct node_address *address);

/* The client has gone, and hears no result. */
void node_peers_sync_forget(struct node_peers *peers, uint64_t client);

/* Says goodbye, writes what was taken in, and calls done later. */
void node_peers_stop(struct node_peers *peers, void (*done)(void *context));

/* Frees it after done was called; accepts NULL. */
void node_peers_free(struct node_peers *peers);

/* --- status.c */

/* Fills in what a status and the metrics say of peers and records. */
void node_peers_status(const struct node_peers *peers,
                       struct assay_control_status *status);
void node_peers_measure(const struct node_peers *peers,
                        struct node_metrics_values *values);

/* The index-th connection, or listed peer without one; false behind the last.
 * Texts are valid until the next call. Begin with 0, which also compares again
 * with the peers that were in step when the ledger had less. */
bool node_peers_at(struct node_peers *peers, size_t index,
                   struct assay_control_peer *peer_out);

/* The same for the nodes that were refused lately. */
bool node_peers_refused_at(struct node_peers *peers, size_t index,
                           struct assay_control_peer *peer_out);

#endif
