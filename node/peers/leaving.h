/* SPDX-License-Identifier: Apache-2.0 */
/*
 * leaving.h - tells an alliance or a partner that one of this node's desks has
 * left it.
 *
 * Leaving ends all connections with the members. If the node was off or cut off
 * at that moment, they would go on counting the desk. So it syncs with one of
 * them, trying one after the other, and that one tells the rest. After a
 * restart it does so again, unless it has heard from a member since. Several
 * alliances take turns, so a dead one holds up no other.
 *
 * A partner may have no address, so it may also dial in once. Either way it
 * gets the ledger as it was at the separation, and nothing that came later.
 */
#ifndef ASSAY_NODE_PEERS_LEAVING_H
#define ASSAY_NODE_PEERS_LEAVING_H

#include "states.h"
#include "waits.h"

/* The client in whose name it waits. */
#define NODE_LEAVING_CLIENT UINT64_MAX

/* Set the first three, and leave zeros in the others. */
struct node_leaving {
    const struct node_given *given;
    struct node_waits *waits;
    const struct node_states *states;

    bool has_looked;            /* For separations, since the last note. */
    uint64_t seen_lsn;          /* The last one that it has found. */
    struct assay_buffer untold; /* The first is the one of the running sync. */
    bool is_syncing;
    bool asks_keeper;
};

void node_leaving_clear(struct node_leaving *leaving);

/* The ledger may have a new separation. */
void node_leaving_note(struct node_leaving *leaving);

/* A link's node has proven its key. Sets its parted_lsn if it is to be told. */
void node_leaving_meet(struct node_leaving *leaving, struct node_link *link);

/* A comparison has ended on a link. */
void node_leaving_compared(struct node_leaving *leaving,
                           const struct node_link *link);

/* One of its syncs has ended. */
void node_leaving_synced(struct node_leaving *leaving,
                         const struct node_sync_result *result);

/* Does what is due, and tells when more will be; UINT64_MAX: never. No view may
 * be open. */
uint64_t node_leaving_work(struct node_leaving *leaving);

#endif
