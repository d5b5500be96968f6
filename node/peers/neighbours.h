/* SPDX-License-Identifier: Apache-2.0 */
/*
 * neighbours.h - which nodes to connect with, and which may connect.
 *
 * membership.h chooses the neighbours. This module does what it asks for, and
 * tells it what happens on links. It also keeps the operator's list of peers,
 * the nodes that the ledger's desks work with, and the limits for connections
 * from outside.
 */
#ifndef ASSAY_NODE_PEERS_NEIGHBOURS_H
#define ASSAY_NODE_PEERS_NEIGHBOURS_H

#include "kept.h"
#include "links.h"
#include "protocol/gossip_limits.h"
#include "refusals.h"
#include "store/teams/known_nodes.h"

struct node_neighbours; /* Opaque. */

struct node_neighbours_counts {
    size_t in_reserve;    /* Addresses that can replace a lost neighbour. */
    uint64_t accepted;    /* Connections from outside. */
    uint64_t turned_away; /* Beyond a limit. */
};

/* All that is given outlives it. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_neighbours_new(const struct node_given *given,
                                   struct node_links *links,
                                   struct node_neighbours **neighbours_out);
void node_neighbours_free(struct node_neighbours *neighbours);

/* Takes over the configuration: peers, permissions and rates. */
void node_neighbours_configure(struct node_neighbours *neighbours);

/* Takes the nodes that the ledger's desks work with. They may connect. Partners
 * are dialled if they have an address and the operator has given none, and
 * membership chooses among the allies. */
void node_neighbours_learn(struct node_neighbours *neighbours,
                           struct store_known_nodes nodes);

/* As node_peers_add, _remove and _accept. */
ASSAY_MUST_CHECK
enum assay_err node_neighbours_add(struct node_neighbours *neighbours,
                                   const struct node_address *address);
ASSAY_MUST_CHECK
enum assay_err node_neighbours_remove(struct node_neighbours *neighbours,
                                      const struct assay_key *node);
/* Whether one more connection from outside is within the limits. It may close
 * an idle one for it, and logs a refusal. */
bool node_neighbours_has_room(struct node_neighbours *neighbours,
                              const struct node_endpoint *at,
                              const struct node_net_origin *origin);

/* Takes a connection for which there is room. */
void node_neighbours_accept(struct node_neighbours *neighbours,
                            struct node_wire *wire);

/* What happens on links. A node that has proven its key and may not connect is
 * refused. */
void node_neighbours_meet(struct node_neighbours *neighbours,
                          struct node_link *link);
void node_neighbours_open(struct node_neighbours *neighbours,
                          const struct node_link *link);
void node_neighbours_synced(struct node_link *link);
void node_neighbours_over(struct node_neighbours *neighbours,
                          const struct node_link *link,
                          enum node_link_state before);
void node_neighbours_message(struct node_neighbours *neighbours,
                             struct node_link *link, struct assay_bytes bytes);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_neighbours_work(struct node_neighbours *neighbours);

/* The peers that it stays connected with, which include the members of small
 * alliances; false behind the last. */
bool node_neighbours_kept_at(const struct node_neighbours *neighbours,
                             size_t index, struct node_address *address_out);

/* Ends the pauses after which absent peers are dialled again. */
void node_neighbours_redial(struct node_neighbours *neighbours);

/* Where to dial a node that the ledger names; its addresses take turns. False
 * if it has none. */
bool node_neighbours_address(const struct node_neighbours *neighbours,
                             const struct assay_key *node, size_t turn,
                             struct node_address *address_out);

bool node_neighbours_is_kept(const struct node_neighbours *neighbours,
                             const struct assay_key *node);

/* Whether a node is kept, and not only because it is a remembered desk peer,
 * which may be a laptop that is shut. */
bool node_neighbours_is_dialled(const struct node_neighbours *neighbours,
                                const struct assay_key *node);

/* Whether it is kept, or one of the nodes that the ledger's desks work with. */
bool node_neighbours_is_known(const struct node_neighbours *neighbours,
                              const struct assay_key *node);

/* The kept peers that the operator has named; NULL behind the last. */
const struct node_address *
node_neighbours_listed_at(const struct node_neighbours *neighbours,
                          size_t index);

/* All nodes that the operator or the ledger names, some more than once; NULL
 * behind the last. */
const struct assay_key *
node_neighbours_named_at(const struct node_neighbours *neighbours,
                         size_t index);

/* Whether the ledger names a node, and only as an ally. */
bool node_neighbours_is_only_ally(const struct node_neighbours *neighbours,
                                  const struct assay_key *node);

void node_neighbours_count(const struct node_neighbours *neighbours,
                           struct node_neighbours_counts *counts_out);

/* Says goodbye to the neighbours. */
void node_neighbours_stop(struct node_neighbours *neighbours);

/* A node that was refused and is still not listed; NULL behind the last. */
const struct node_refused *
node_neighbours_refused_at(struct node_neighbours *neighbours, size_t index);

#endif
