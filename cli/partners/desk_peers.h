/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_peers.h - the remembered nodes of a desk (store/teams/desk_peers.h), for
 * commands that also work through a node's socket alone. Nothing is said, and
 * the context's ledger must not be open.
 */
#ifndef ASSAY_CLI_PARTNERS_DESK_PEERS_H
#define ASSAY_CLI_PARTNERS_DESK_PEERS_H

#include "../sync.h"

enum cli_peer_memory {
    CLI_PEER_NOT_NOTED, /* There is no ledger to write in, or it has no room. */
    CLI_PEER_NOTED,     /* It counts once the node has joined the desk. */
    CLI_PEER_REMEMBERED
};

/* Notes a NODE@PLACE that the running node has accepted. */
enum cli_peer_memory cli_desk_peers_remember(const struct cli_context *context,
                                             const char *address);

/* Notes where a sync has reached a node of one of the ledger's desks. A node
 * with a new key takes the place of the one that was remembered there, and so
 * does a room's. */
void cli_desk_peers_note_synced(const struct cli_context *context,
                                const char *address);

/* Adds the desks' nodes that have a place, and the rooms that the ledger reads.
 * With ties, desks without such a node add their partners and keepers. */
void cli_desk_peers_add_all(const struct cli_context *context, bool with_ties,
                            struct cli_sync *sync);

/* Whether the ledger has an entry for a node. */
bool cli_desk_peers_have(const struct cli_context *context,
                         const struct assay_key *node, bool must_be_in_force);

#endif
