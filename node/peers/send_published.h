/* SPDX-License-Identifier: Apache-2.0 */
/*
 * send_published.h - sends the texts of drafts to the neighbours once they are
 * published.
 */
#ifndef ASSAY_NODE_PEERS_SEND_PUBLISHED_H
#define ASSAY_NODE_PEERS_SEND_PUBLISHED_H

#include "links.h"

struct node_publishing {
    const struct node_given *given;
    struct node_links *links;
};

/* Notes a record or body that is new in the ledger. True if peers may now give
 * bodies that they have kept back. */
bool node_publishing_note(const struct node_publishing *publishing,
                          const struct assay_record *record);

/* If a record is a publish record, sends what it releases to the neighbours,
 * oldest first, so that an approval follows the words. Call it before the
 * record is passed on. source is the number of the link that brought it, or 0.
 */
void node_publishing_send(const struct node_publishing *publishing,
                          const struct assay_record *publish, uint64_t source);

/* Whether a record is sent with its publish record, and not by itself. */
bool node_publishing_is_released(struct store_view *view,
                                 const struct assay_record *record);

/* For a record that was written here. Gossip can't carry a membership whose
 * name stays in the desk, and the new member's own node waits for it. */
void node_publishing_welcome(const struct node_publishing *publishing,
                             struct store_view *view,
                             const struct assay_record *record);

#endif
