/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reach.h - makes a wire to a node's address, whichever way that leads.
 *
 * A room is reached through the proxy that system/proxy.h chooses. If its
 * address redirects (redirect.h), the next one is reached in the same way.
 */
#ifndef ASSAY_NODE_NET_REACH_H
#define ASSAY_NODE_NET_REACH_H

#include "dial.h"
#include "socket.h"
#include "wire.h"

/* What all reaches share. It outlives them. */
struct node_reacher {
    uv_loop_t *loop;
    struct node_resolver *resolver;
    struct node_authorities authorities;
};

struct node_reach; /* Opaque. */

/* The result: a wire, which is the receiver's, or a failure. */
typedef void (*node_reach_fn)(void *context, struct node_wire *wire,
                              const struct node_failure *failure);

/* done is called once, within NODE_DIAL_MS and after this has returned, unless
 * the reach is cancelled. The errors of node_dial_start. */
ASSAY_MUST_CHECK
enum assay_err node_reach_start(struct node_reacher *reacher,
                                const struct node_address *address,
                                node_reach_fn done, void *context,
                                struct node_reach **reach_out);

/* Gives it up before done is called. */
void node_reach_cancel(struct node_reach *reach);

#endif
