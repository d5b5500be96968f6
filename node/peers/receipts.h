/* SPDX-License-Identifier: Apache-2.0 */
/*
 * receipts.h - signs this node's receipts, and fetches and hands on those of
 * others (PROTOCOL 7.4). This file has the links and the time; store/receipts/
 * does the work, on the pool.
 */
#ifndef ASSAY_NODE_PEERS_RECEIPTS_H
#define ASSAY_NODE_PEERS_RECEIPTS_H

#include "letters.h"

struct node_receipts; /* Opaque. */

/* All that is given outlives it. NULL without memory. */
struct node_receipts *node_receipts_new(const struct node_given *given,
                                        struct node_links *links);

/* Accepts NULL. */
void node_receipts_free(struct node_receipts *receipts);

/* False unless it is a well-formed message about receipts. */
bool node_receipts_take(struct node_receipts *receipts,
                        const struct node_link *link, struct assay_bytes bytes);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_receipts_work(struct node_receipts *receipts);

/* Begins nothing more. Free it when it has stopped. */
void node_receipts_stop(struct node_receipts *receipts);
bool node_receipts_have_stopped(const struct node_receipts *receipts);

#endif
