/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_peers.h - how this ledger's node has reached the other nodes of its
 * desk, so that it and assay sync find them again. Errors are those of the
 * view or the batch. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_DESK_PEERS_H
#define ASSAY_STORE_TEAMS_DESK_PEERS_H

#include "../write/batch.h"
#include "protocol/kinds/roster.h"

struct store_desk_peer {
    struct assay_key node;
    /* HOST:PORT, or the address of its room; empty: it calls us. */
    char place[ASSAY_ADDRESS_MAX + 1];
    bool allows_private;
    bool is_for_sync; /* Only commands dial it, and a running node doesn't. */
    /* If an invitation has brought the nodes together: who has asked to join
     * which team. The node that has brought a desk here has only the team.
     * Otherwise zeros. */
    struct assay_key member;
    struct assay_id team;
};

/* Replaces the entry for the same node and member. ASSAY_E_LIMIT beyond 256 of
 * one team. */
ASSAY_MUST_CHECK
enum assay_err store_desk_peers_put(struct store_batch *batch,
                                    const struct store_desk_peer *peer);

/* Moves to the next entry, in force or not; begin with a cursor of zeros.
 * ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err store_desk_peers_next(struct store_view *view,
                                     struct assay_id *cursor,
                                     struct store_desk_peer *peer_out);

/* Removes the entry for the same node and member, if there is one. */
ASSAY_MUST_CHECK
enum assay_err store_desk_peers_remove(struct store_batch *batch,
                                       const struct store_desk_peer *peer);

/* Gives the entries at a place another place and node. With only_node, entries
 * of other nodes stay. */
ASSAY_MUST_CHECK
enum assay_err store_desk_peers_move(struct store_batch *batch,
                                     const char *place,
                                     const struct assay_key *only_node,
                                     const struct store_desk_peer *to);

/* Removes all entries of a node, if it has any. */
ASSAY_MUST_CHECK
enum assay_err store_desk_peers_forget(struct store_batch *batch,
                                       const struct assay_key *node);

/* Removes the entries from a key's requests to a team, unless it is a member.
 */
ASSAY_MUST_CHECK
enum assay_err store_desk_peers_forget_request(struct store_batch *batch,
                                               const struct assay_id *team,
                                               const struct assay_key *key);

bool store_desk_peer_is_invited(const struct store_desk_peer *peer);

/* An entry from an invitation is in force while its member may sign, and one
 * with only a team while that is hosted and has not removed the node. Any other
 * is while its node belongs to one of the ledger's desks, or to a desk that has
 * this node, too. So the order of adding peers and nodes doesn't matter. */
bool store_desk_peer_is_in_force(struct store_ledger *ledger,
                                 struct store_view *view,
                                 const struct store_desk_peer *peer);

#endif
