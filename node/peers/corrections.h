/* SPDX-License-Identifier: Apache-2.0 */
/*
 * corrections.h - gets the corrections and removals of records that this node
 * holds of teams which no exchange covers, and offers them to others (PROTOCOL
 * 5.7).
 *
 *   this node                          a peer
 *   holds: its logs of such teams  ->  keeps the list while the link lasts
 *   fetches the heads it lacks     <-  offer: now, and when it gets more
 *   withholds the records meanwhile <- proof: if the fetch takes long
 *
 * Both sides play both parts. This file has the links and the time;
 * store/peers/corrections.h finds the corrections, on the pool.
 */
#ifndef ASSAY_NODE_PEERS_CORRECTIONS_H
#define ASSAY_NODE_PEERS_CORRECTIONS_H

#include "records.h"

struct node_corrections; /* Opaque. */

/* All that is given outlives it. NULL without memory. */
struct node_corrections *node_corrections_new(const struct node_given *given,
                                              struct node_links *links,
                                              struct node_records *records);

/* Accepts NULL. */
void node_corrections_free(struct node_corrections *corrections);

/* What happens on a link: an exchange has ended; a desk message has come, for
 * which this says whether it was about corrections. */
void node_corrections_synced(struct node_corrections *corrections,
                             const struct node_link *link);
bool node_corrections_take(struct node_corrections *corrections,
                           const struct node_link *link,
                           struct assay_bytes bytes);

/* The ledger has new records, perhaps also some that were fetched by name. */
void node_corrections_news(struct node_corrections *corrections,
                           bool has_named);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_corrections_work(struct node_corrections *corrections);

/* Whether the peer has offered a correction that has not arrived. No view may
 * be open. */
bool node_corrections_are_awaited(const struct node_corrections *corrections,
                                  const struct node_link *link);

/* Whether a link that exists only for a sync may be closed. */
bool node_corrections_are_idle(const struct node_corrections *corrections);

/* Begins nothing more. Free it when it has stopped. */
void node_corrections_stop(struct node_corrections *corrections);
bool node_corrections_have_stopped(const struct node_corrections *corrections);

#endif
