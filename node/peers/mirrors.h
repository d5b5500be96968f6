/* SPDX-License-Identifier: Apache-2.0 */
/*
 * mirrors.h - both ends of PROTOCOL 7.3: a mirror's rounds, and the first
 * node's answers. This file has the links and the time; store/mirror/ does the
 * work, on the pool.
 */
#ifndef ASSAY_NODE_PEERS_MIRRORS_H
#define ASSAY_NODE_PEERS_MIRRORS_H

#include "../captures/captures.h"
#include "letters.h"

struct node_mirrors; /* Opaque. */

/* All that is given outlives it. NULL without memory. */
struct node_mirrors *node_mirrors_new(const struct node_given *given,
                                      struct node_links *links,
                                      struct node_captures *captures);

/* Accepts NULL. */
void node_mirrors_free(struct node_mirrors *mirrors);

/* On the pool: answers a want, unless its list is unknown. The errors of
 * store/mirror/source.h. */
ASSAY_MUST_CHECK
enum assay_err node_mirrors_answer(struct store_ledger *ledger,
                                   struct node_letters *replies, uint32_t link,
                                   struct assay_desk_message message);

/* False if it is a message about a desk, or malformed. */
bool node_mirrors_take(struct node_mirrors *mirrors,
                       const struct node_link *link, struct assay_bytes bytes);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_mirrors_work(struct node_mirrors *mirrors);

/* Whether this node is a mirror that is not in step. On any thread. */
bool node_mirrors_is_behind(struct node_mirrors *mirrors);

/* Whether it is one that has not been in step since it started. Likewise. */
bool node_mirrors_is_starting(struct node_mirrors *mirrors);

/* True once, when the node must open its ledger again. */
bool node_mirrors_take_restart(struct node_mirrors *mirrors);

/* Begins nothing more. Free it when it has stopped. */
void node_mirrors_stop(struct node_mirrors *mirrors);
bool node_mirrors_have_stopped(const struct node_mirrors *mirrors);

#endif
