/* SPDX-License-Identifier: Apache-2.0 */
/*
 * neighbours_internal.h - shared by neighbours.c, which connects membership
 * with the links, and by neighbours_admit.c and neighbours_keep.c.
 */
#ifndef ASSAY_NODE_PEERS_NEIGHBOURS_INTERNAL_H
#define ASSAY_NODE_PEERS_NEIGHBOURS_INTERNAL_H

#include "neighbours.h"
#include "protocol/gossip/membership.h"

struct node_neighbours {
    const struct node_given *given;
    struct node_links *links;
    struct assay_membership *membership;
    struct assay_membership_actions actions;
    struct node_kept kept;
    struct node_known known;
    struct node_refusals refusals;
    bool is_stopping;
    uint64_t accepted;
    uint64_t turned_away;
    uint64_t refused_count; /* Of these, not yet logged. */
    uint64_t refused_told_ms;
};

/* Gives membership an event, and does what it asks for. */
void node_neighbours_step(struct node_neighbours *neighbours,
                          struct assay_membership_event *event);

/* The same for an event that is about an address alone. */
void node_neighbours_step_address(struct node_neighbours *neighbours,
                                  enum assay_membership_event_type type,
                                  const struct node_address *address);

#endif
