/* SPDX-License-Identifier: Apache-2.0 */
/*
 * delivery.h - asks other desks whether they have our desks' corrections and
 * removals (PROTOCOL 5.8), and keeps the answers (store/delivery/answers.h).
 *
 * A node that is connected is asked over its link, in rounds with growing
 * pauses. A partner is always dialled anyway, so it is only noted as away.
 * Allies are dialled for one sync, a few at a time, which also gives
 * them what they lack. Nothing is sent once every desk has everything.
 */
#ifndef ASSAY_NODE_PEERS_DELIVERY_H
#define ASSAY_NODE_PEERS_DELIVERY_H

#include "states.h"
#include "waits.h"

/* The client in whose name it waits. */
#define NODE_DELIVERY_CLIENT (UINT64_MAX - 1)

/* Set the first five, and leave zeros in the others. */
struct node_delivery {
    const struct node_given *given;
    struct node_links *links;
    const struct node_neighbours *neighbours;
    const struct node_states *states;
    struct node_waits *waits;

    struct node_delivery_desk *desks;
    size_t desk_count;
    bool has_looked;     /* At the ledger, since it last grew. */
    bool has_recipients; /* They are up to date. */
    struct node_delivery_rest *rests;
    size_t rest_count;
    size_t dial_count; /* Syncs that it waits for. */
    uint64_t due_ms;
    uint64_t look_ms; /* When it may read the ledger and save again. */
};

/* Saves the answers, and frees all. */
void node_delivery_clear(struct node_delivery *delivery);

/* The ledger has new records. */
void node_delivery_news(struct node_delivery *delivery);

/* Its desks may have other partners or allies. */
void node_delivery_learn(struct node_delivery *delivery);

/* A link has opened, or is over. */
void node_delivery_note(struct node_delivery *delivery, struct node_link *link);

/* A link has ended a comparison. */
void node_delivery_compared(struct node_delivery *delivery,
                            struct node_link *link);

/* A link's session has answered. */
void node_delivery_probed(struct node_delivery *delivery,
                          struct node_link *link,
                          struct assay_session_probed probed);

/* One of its syncs has ended. */
void node_delivery_synced(struct node_delivery *delivery,
                          const struct node_sync_result *result);

/* Ends all pauses: a person wants to know. */
void node_delivery_hurry(struct node_delivery *delivery);

/* Does what is due, and tells when more will be; UINT64_MAX: never. No view may
 * be open. */
uint64_t node_delivery_work(struct node_delivery *delivery);

/* How many desks lack a record that is overdue; a desk counts once for each of
 * our desks. No view may be open. */
uint64_t node_delivery_count_lacking(const struct node_delivery *delivery);

#endif
