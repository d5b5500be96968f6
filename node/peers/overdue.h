/* SPDX-License-Identifier: Apache-2.0 */
/*
 * overdue.h - the short wait before a node that was away publishes.
 *
 * A node that has just started or woken may lack a cancellation that its peers
 * have, above all if its machine was rolled back to a snapshot. So it first
 * compares ledgers on every link that it has or is making, and gives the nodes
 * that it knows a moment to connect. A node without links that knows no other
 * doesn't wait.
 */
#ifndef ASSAY_NODE_PEERS_OVERDUE_H
#define ASSAY_NODE_PEERS_OVERDUE_H

#include "neighbours.h"

/* Two ledgers may differ for good, as when one refuses a record of another
 * team. After so many comparisons, a cancellation would have come. */
#define NODE_UNEQUAL_MAX 3

/* With more peers, the wait lasts until its time is up. */
#define NODE_OVERDUE_PEERS_MAX 64

struct node_overdue_peer {
    struct assay_key node;
    size_t comparisons_left;
    bool may_be_stale; /* The next comparison may have begun before a sleep. */
};

/* Zeros: the node is not waiting. */
struct node_overdue {
    bool is_waiting;
    uint64_t began_ms;
    size_t count;
    struct node_overdue_peer peers[NODE_OVERDUE_PEERS_MAX];
};

/* Begins the wait, and asks the connected peers for a comparison. */
void node_overdue_begin(struct node_overdue *overdue, struct node_links *links);

/* A comparison has ended. Returns whether this peer needs another. */
bool node_overdue_synced(struct node_overdue *overdue,
                         const struct assay_key *node, bool is_equal);

/* Whether anybody is still worth waiting for. */
bool node_overdue_must_wait(const struct node_overdue *overdue,
                            const struct node_given *given,
                            const struct node_links *links,
                            const struct node_neighbours *neighbours);

#endif
