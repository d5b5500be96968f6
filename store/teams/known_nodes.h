/* SPDX-License-Identifier: Apache-2.0 */
/*
 * known_nodes.h - the nodes that a ledger's desks work with, so that no
 * configuration has to name them. Errors are the view's, the keyring's and
 * ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_KNOWN_NODES_H
#define ASSAY_STORE_TEAMS_KNOWN_NODES_H

#include "../write/batch.h"
#include "ties.h"

/* Of one team. Its members can name any number. */
#define STORE_TEAM_NODES_MAX 32

struct store_known_node {
    struct assay_key key;
    char address[ASSAY_ADDRESS_MAX + 1]; /* Of its room; empty: it calls us. */
    bool allows_private; /* The address need not be a public one. */
    bool is_only_ally;   /* No partnership, move or own desk needs it. */
    bool is_remembered;  /* From desk_peers.h; the address may be HOST:PORT. */
    uint32_t alliances;  /* A bit for each one in which it is, as in struct
                            assay_ally. Only store_known_nodes_find sets it. */
};

/* Each node once for each of its addresses; a later one is more likely right.
 */
struct store_known_nodes {
    struct store_known_node *list; /* The caller frees it. */
    size_t count;
};

/* Whether the team's records show that a node was part of its desk, and is no
 * longer. */
bool store_known_nodes_was_removed(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_key *key);

/* Whether a node is part of one of the ledger's own desks. */
bool store_known_nodes_is_own(struct store_ledger *ledger,
                              const struct assay_key *key);

/* Adds the nodes of a tie's team: its desk nodes, and those from the link,
 * the roster or a contact until the team's records are here and say better. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_add(struct store_view *view,
                                     const struct store_tie *tie,
                                     struct store_known_nodes *nodes);

/* Keeps a node that the ledger's owner has named: one whose room the ledger
 * reads, or without an address one that may connect. An address that is known
 * stays. ASSAY_E_LIMIT beyond 256 nodes. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_keep(struct store_batch *batch,
                                      const struct store_known_node *node);

/* ASSAY_E_NOT_FOUND unless it was kept. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_forget(struct store_batch *batch,
                                        const struct assay_key *key);

/* Gives the room that is kept at an address another address and node, if there
 * is one. With only_node, the room of another node stays. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_move(struct store_batch *batch,
                                      const char *address,
                                      const struct assay_key *only_node,
                                      struct store_known_node to);

/* Adds the nodes that are kept. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_add_kept(struct store_view *view,
                                          struct store_known_nodes *nodes);

/* Adds the desk peers (desk_peers.h) that a running node works with. */
ASSAY_MUST_CHECK
enum assay_err
store_known_nodes_add_remembered(struct store_ledger *ledger,
                                 struct store_view *view,
                                 struct store_known_nodes *nodes);

/* The kept nodes, those of all ties of the own teams, the own teams' other
 * servers, and last the desk peers. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_find(struct store_ledger *ledger,
                                      struct store_view *view,
                                      struct store_known_nodes *nodes_out);

/* Whether the nodes of a team may have private addresses. */
bool store_known_nodes_is_private(struct store_view *view,
                                  const struct assay_id *team);

/* Lets the nodes of a team, and of its alliance, have private addresses. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_allow_private(struct store_batch *batch,
                                               const struct assay_id *team);

/* A hash of the local entries on which these nodes and the followed teams
 * depend. */
ASSAY_MUST_CHECK
enum assay_err store_known_nodes_digest(struct store_view *view,
                                        uint8_t digest_out[ASSAY_HASH_SIZE]);

#endif
