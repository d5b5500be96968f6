/* SPDX-License-Identifier: Apache-2.0 */
/*
 * catch_up.h - a node whose ledger was restored asks the others before it
 * serves.
 *
 * A backup lacks what was taken back after it. So until the node has caught up,
 * it serves no room, carries out no set hour, and sends no words or files of
 * the backup. Envelopes and decisions flow all the time, so two restored nodes
 * don't wait for each other.
 *
 * It waits for every node that its settings or its ledger name: briefly for one
 * that is not connected, and for a connected one as long as records come. Who
 * was asked is in the ledger (store/teams/restored.h), so a restart loses
 * nothing, a late mirror is still asked (recovery.h), and commands can list the
 * rest or end the wait.
 *
 * Allies pass on each other's records. So the node doesn't wait for one without
 * a link while another has one, and in a large alliance one answer stands for
 * all (store/teams/large_alliances.h).
 */
#ifndef ASSAY_NODE_PEERS_CATCH_UP_H
#define ASSAY_NODE_PEERS_CATCH_UP_H

#include "desks.h"
#include "neighbours.h"
#include "store/teams/restored.h"

#include <stdatomic.h>

/* Set the first four, and call node_catch_up_begin. */
struct node_catch_up {
    const struct node_given *given;
    struct node_links *links;
    const struct node_neighbours *neighbours;
    const struct node_desks *desks;

    bool was_restored;
    atomic_bool is_behind;
    uint64_t began_ms;
    uint64_t progress_ms; /* When something last came. */
    uint64_t due_ms;
    uint64_t commits;
    uint64_t last_lsn;
    size_t refusals_left; /* To be noted. */
};

/* The errors of a view. */
ASSAY_MUST_CHECK enum assay_err
node_catch_up_begin(struct node_catch_up *catch_up);

/* What the ledger has noted about a node, and a new note; false if that can't
 * be written. */
enum store_asking node_catch_up_asking(const struct node_catch_up *catch_up,
                                       const struct assay_key *node);
bool node_catch_up_note(struct node_catch_up *catch_up,
                        const struct store_restored_node *node);

/* A link has ended before it was open. */
void node_catch_up_unopened(struct node_catch_up *catch_up,
                            const struct node_link *link);

/* A comparison with a peer has ended. */
void node_catch_up_synced(struct node_catch_up *catch_up,
                          const struct node_link *link);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_catch_up_work(struct node_catch_up *catch_up);

/* Whether the node may serve. In its first seconds this waits for that, since
 * catching up mostly takes no longer. On any thread but the loop's. */
bool node_catch_up_await(const struct node_catch_up *catch_up);

#endif
