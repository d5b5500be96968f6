/* SPDX-License-Identifier: Apache-2.0 */
/*
 * states.h - how this node stands with each node that it is meant to be
 * connected with, kept in the file of store/teams/peer_state.h.
 */
#ifndef ASSAY_NODE_PEERS_STATES_H
#define ASSAY_NODE_PEERS_STATES_H

#include "neighbours.h"

struct node_states; /* Opaque. */

/* All that is given outlives it. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_states_new(const struct node_given *given,
                               const struct node_links *links,
                               const struct node_neighbours *neighbours,
                               struct node_states **states_out);

/* Writes the file a last time. Accepts NULL. */
void node_states_free(struct node_states *states);

/* A link has another state, or has compared ledgers. */
void node_states_note(struct node_states *states, const struct node_link *link,
                      enum node_link_state before);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_states_work(struct node_states *states);

const struct store_peer_states *
node_states_all(const struct node_states *states);

struct store_peer_state node_states_get(const struct node_states *states,
                                        const struct assay_key *node);

#endif
