/* SPDX-License-Identifier: Apache-2.0 */
/*
 * kept.h - the peers that a node stays connected with: those of the operator,
 * its desks' partners and their other servers. neighbours_keep.c does the
 * dialling.
 */
#ifndef ASSAY_NODE_PEERS_KEPT_H
#define ASSAY_NODE_PEERS_KEPT_H

#include "known.h"
#include "protocol/gossip/membership.h"

/* Peers that the operator can list. With the neighbours that membership looks
 * for, they make ASSAY_ACTIVE_MAX. */
#define NODE_KEPT_MAX ASSAY_ACTIVE_MAX

/* Those from the ledger leave room for any that the operator may add, and for
 * allies. */
#define NODE_KEPT_LEARNT_MAX (NODE_KEPT_MAX * 5 / 8)

struct node_kept_peer {
    struct node_address address;
    bool is_configured; /* Else a reload leaves it. */
    bool is_learnt;     /* From the ledger, not from the operator. */
    uint64_t away_ms;   /* A learnt one: since when it is not connected. */
    uint64_t retry_ms;  /* When to dial it again; 0 while it is connected. */
    size_t turn;        /* Which of its addresses is tried. */
};

struct node_kept {
    struct node_kept_peer list[NODE_KEPT_MAX];
    size_t count;
};

/* NULL if the node is not kept. */
struct node_kept_peer *node_kept_find(struct node_kept *kept,
                                      const struct assay_key *node);

/* The last peer takes its place. */
void node_kept_remove(struct node_kept *kept, struct node_kept_peer *peer);

#endif
