/* SPDX-License-Identifier: Apache-2.0 */
/*
 * waits.h - clients that wait for a sync, and the connections that exist for
 * syncs alone.
 *
 * Several clients may wait for one node, and one client for several nodes.
 */
#ifndef ASSAY_NODE_PEERS_WAITS_H
#define ASSAY_NODE_PEERS_WAITS_H

#include "neighbours.h"
#include "protocol/messages/control.h"

/* Syncs that are waited for at a time. */
#define NODE_WAITS_MAX 64

/* How long a client waits before it hears that the sync is still running. */
#define NODE_WAIT_MS 120000

/* How long a sync with all peers waits for the hello of one that was absent. */
#define NODE_ABSENT_MS 3000

/* How long it waits for any word of a connected one. That is twice as long as a
 * peer may have to put off an exchange (PROTOCOL 4.10). */
#define NODE_SILENT_MS 8000

/* How long a connection stays to fetch what records name, counted from the end
 * of its sync. */
#define NODE_LEAVE_MS 30000

/* How long a peer that got records may be silent before the connection ends. It
 * asks for their saved pages and bodies only when it has stored them. */
#define NODE_QUIET_MS 300

struct node_waits; /* Opaque. */

/* How a sync with one node ended. */
struct node_sync_result {
    uint64_t client;
    bool is_last;        /* No further result follows for the client. */
    bool are_all_synced; /* Of the last: with all nodes. */
    bool is_absent;      /* The node has not answered, or has refused us. */
    bool is_left_out;    /* It was absent before, too, so it fails no sync with
                            all. */
    bool is_unreached;   /* The node could not be connected with. */
    enum store_peer_reason reason; /* Why not. */
    const char *why;               /* What went wrong; NULL: nothing. */
    struct assay_control_progress progress;
    const struct assay_key *refused; /* Our key, if the peer refused it. */
};

/* What went wrong, and what to do, for the person who waits. */
#define NODE_SYNC_WHY_MAX 512
void node_sync_why(const struct node_sync_result *result,
                   char out[NODE_SYNC_WHY_MAX]);

/* All that is given outlives it. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_waits_new(const struct node_given *given,
                              struct node_links *links,
                              struct node_neighbours *neighbours,
                              struct node_waits **waits_out);
void node_waits_free(struct node_waits *waits);

/* As node_peers_sync and node_peers_sync_forget. */
ASSAY_MUST_CHECK
enum assay_err node_waits_begin(struct node_waits *waits, uint64_t client,
                                const struct node_address *address);
void node_waits_forget(struct node_waits *waits, uint64_t client);

/* What happens on a link: its node has proven its key; a sync has ended, and
 * why says what went wrong or is NULL; the link is over. */
void node_waits_meet(struct node_waits *waits, struct node_link *link);
void node_waits_synced(struct node_waits *waits, const struct node_link *link,
                       const char *why);
void node_waits_over(struct node_waits *waits, const struct node_link *link,
                     enum node_link_state before);

/* Takes a result; false where there is none. Its why may belong to a link, so
 * take it before the next event. */
bool node_waits_take(struct node_waits *waits,
                     struct node_sync_result *result_out);

/* Ends waits that took too long, and closes connections that no sync needs any
 * more. While captured bytes are fetched, they stay. A peer could ask for
 * corrections for ever, so these hold a connection for NODE_LEAVE_MS at most.
 * Tells when more will be due; UINT64_MAX: never. */
uint64_t node_waits_work(struct node_waits *waits, bool is_idle,
                         bool is_correcting);

/* Ends all waits: the node is stopping. */
void node_waits_stop(struct node_waits *waits);

#endif
