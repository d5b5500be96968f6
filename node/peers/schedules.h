/* SPDX-License-Identifier: Apache-2.0 */
/*
 * schedules.h - carries out the schedules that are due.
 *
 * A laptop's clock may be wrong, and it may have been off while somebody
 * cancelled a schedule. So a node that has a server (store/acts/servers.h)
 * publishes nothing. If equal nodes are each other's servers, in a pair or a
 * ring, one publishes once it has compared ledgers after the hour. Every node
 * waits briefly for its peers when it starts or wakes (overdue.h).
 */
#ifndef ASSAY_NODE_PEERS_SCHEDULES_H
#define ASSAY_NODE_PEERS_SCHEDULES_H

#include "overdue.h"

/* Set the first three, and the rest to zero. */
struct node_schedules {
    const struct node_given *given;
    struct node_links *links;
    const struct node_neighbours *neighbours;

    uint64_t due_s;       /* Unix time of the next look; 0: now. */
    uint64_t asked_s;     /* When a look last asked for a comparison, */
    uint64_t asked_lsn;   /* and the newest schedule that it was for. */
    bool is_waiting;      /* The last look has asked. */
    size_t unequal_count; /* Comparisons since then that left differences. */

    struct node_overdue overdue;
    bool is_holding; /* The last look has held a schedule back for that. */
    uint64_t seen_s; /* When the clock was last read; UINT64_MAX: no hour was
                        set then. */
};

/* The ledger may have a new schedule. */
void node_schedules_note(struct node_schedules *schedules);

/* A comparison with a peer has ended. Returns whether a schedule needs another,
 * so that the sync is not over. No view may be open. */
bool node_schedules_synced(struct node_schedules *schedules,
                           const struct node_link *link, bool is_equal);

/* Publishes what is due. Returns when to call again, by node_clock_ms. No view
 * may be open. */
uint64_t node_schedules_work(struct node_schedules *schedules);

#endif
