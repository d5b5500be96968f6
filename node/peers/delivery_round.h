/* SPDX-License-Identifier: Apache-2.0 */
/*
 * delivery_round.h - asks the peer of one link about all tracked records that
 * its desk is not known to have. delivery.h is its only user.
 *
 * A round is as many probes as that takes, one after the other. The pause after
 * a round is as long as the link has been asked so far, so it doubles.
 */
#ifndef ASSAY_NODE_PEERS_DELIVERY_ROUND_H
#define ASSAY_NODE_PEERS_DELIVERY_ROUND_H

#include "links.h"
#include "store/delivery/recipients.h"

/* The longest pause between two questions to one node. */
#define NODE_DELIVERY_PAUSE_MAX_MS ((uint64_t)6 * 3600 * 1000)

/* One of the ledger's own desks. */
struct node_delivery_desk {
    struct store_answers answers;
    struct store_recipients recipients;
};

/* Marks the tracked records that a recipient is still to be asked about, and
 * returns when the newest of them became public; 0 if there is none. */
uint64_t node_delivery_find_open(const struct node_delivery_desk *desk,
                                 const struct store_recipient *recipient,
                                 bool is_open_out[STORE_TRACKED_MAX]);

/* Lets a link's rounds begin anew, at a time. */
void node_round_restart(struct node_link *link, uint64_t at_ms);

/* Sends the next probe if it is due, and tells when more will be. UINT64_MAX:
 * not before an answer or a restart. */
uint64_t node_round_work(struct node_link *link, struct store_view *view,
                         const struct node_delivery_desk *desks, size_t count);

/* Notes the answer to the link's probe. */
void node_round_take(struct node_link *link, struct assay_session_probed probed,
                     struct node_delivery_desk *desks, size_t count);

/* Frees what belongs to a link that is over. */
void node_round_end(struct node_link *link);

#endif
