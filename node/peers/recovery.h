/* SPDX-License-Identifier: Apache-2.0 */
/*
 * recovery.h - a restored node takes back what its mirrors have (PROTOCOL 7.3).
 *
 * A mirror empties its ledger as soon as it hears the state of a restored node.
 * So its want for the state is held here until it has given everything back and
 * the node has caught up, and only then goes on to mirrors.h. Mirrors are asked
 * one at a time. This file has both ends; store/mirror/recovery.h does the
 * work, on the pool.
 */
#ifndef ASSAY_NODE_PEERS_RECOVERY_H
#define ASSAY_NODE_PEERS_RECOVERY_H

#include "catch_up.h"
#include "mirrors.h"

struct node_recovery; /* Opaque. */

/* All that is given outlives it. NULL without memory. */
struct node_recovery *node_recovery_new(struct node_catch_up *catch_up,
                                        struct node_mirrors *mirrors,
                                        struct node_captures *captures);

/* Accepts NULL. */
void node_recovery_free(struct node_recovery *recovery);

/* False if the message is for another file. */
bool node_recovery_take(struct node_recovery *recovery,
                        const struct node_link *link, struct assay_bytes bytes);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_recovery_work(struct node_recovery *recovery);

/* Begins nothing more. Free it when it has stopped. */
void node_recovery_stop(struct node_recovery *recovery);
bool node_recovery_has_stopped(const struct node_recovery *recovery);

#endif
