/* SPDX-License-Identifier: Apache-2.0 */
/*
 * in_step.h - whether a peer has what this node has for it.
 *
 * A comparison only vouches for the records that the ledger had when it began.
 * Gossip brings later ones, but nobody confirms them. So whoever wants to know
 * starts another comparison, which is one short message each way if the ledgers
 * are equal.
 */
#ifndef ASSAY_NODE_PEERS_IN_STEP_H
#define ASSAY_NODE_PEERS_IN_STEP_H

#include "links.h"

/* Whether a comparison found no difference, and the ledger has grown since. */
static inline bool node_link_is_stale(const struct node_link *link,
                                      uint64_t last_lsn)
{
    return link->is_in_step && link->compared_lsn != last_lsn;
}

/* Starts a comparison on all stale links, and returns the ledger's last LSN.
 * No view may be open. */
uint64_t node_links_compare_stale(const struct node_given *given,
                                  struct node_links *links);

/* The own teams that a peer doesn't follow. */
struct node_unfollowed {
    size_t count;
    struct assay_id first;
    bool is_all;      /* It takes no checks from here at all. */
    bool is_its_desk; /* It is a desk node of the first, and so should. */
};

/* No view may be open. */
struct node_unfollowed node_link_unfollowed(const struct node_given *given,
                                            const struct node_link *link);

#endif
