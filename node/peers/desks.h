/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desks.h - keeps the nodes of one desk agreed on its decisions, and moves a
 * desk from one node to another. This file decides when desk_job.h has a turn
 * on the pool.
 */
#ifndef ASSAY_NODE_PEERS_DESKS_H
#define ASSAY_NODE_PEERS_DESKS_H

#include "../captures/captures.h"
#include "links.h"

struct node_desks; /* Opaque. */

/* All that is given outlives it. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_desks_new(const struct node_given *given,
                              struct node_links *links,
                              struct node_captures *captures,
                              struct node_desks **desks_out);

/* Accepts NULL. */
void node_desks_free(struct node_desks *desks);

/* A link has opened, or is over. */
void node_desks_note(struct node_desks *desks, const struct node_link *link);

void node_desks_message(struct node_desks *desks, struct node_link *link,
                        struct assay_bytes bytes);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_desks_work(struct node_desks *desks);

/* Whether all seems to be said, so that a sync may end. */
bool node_desks_are_idle(const struct node_desks *desks);

/* Whether the decisions of the desks' connected nodes are here. */
bool node_desks_have_merged(const struct node_desks *desks);

/* Begins nothing more. Free it when it has stopped. */
void node_desks_stop(struct node_desks *desks);
bool node_desks_have_stopped(const struct node_desks *desks);

#endif
