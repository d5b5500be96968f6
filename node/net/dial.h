/* SPDX-License-Identifier: Apache-2.0 */
/*
 * dial.h - connects to a host by name or address. The addresses of a name are
 * tried one after the other, IPv6 and IPv4 in turn, until one answers.
 */
#ifndef ASSAY_NODE_NET_DIAL_H
#define ASSAY_NODE_NET_DIAL_H

#include <uv.h>

#include "failure.h"
#include "resolver.h"

/* How long a dial may take, with the lookup of the name: a little less than
 * membership waits for it. */
#define NODE_DIAL_MS 14000

/* How long one address is tried at most. A lost SYN is repeated after one and
 * after three seconds. */
#define NODE_DIAL_TRY_MS 3500

struct node_dial; /* Opaque. */

/* The result. tcp is connected and malloc'ed, and the receiver's: end it with
 * node_net_close. NULL: the dial failed. */
typedef void (*node_dial_fn)(void *context, uv_tcp_t *tcp,
                             const struct node_failure *failure);

/* Begins to dial the host and port of an address, under its rules. done is
 * called once, after this has returned, unless the dial is cancelled; cancel it
 * before the resolver is freed. ASSAY_E_NOMEM; ASSAY_E_BUSY: too many names are
 * being looked up. */
ASSAY_MUST_CHECK
enum assay_err node_dial_start(uv_loop_t *loop, struct node_resolver *resolver,
                               const struct node_address *to, node_dial_fn done,
                               void *context, struct node_dial **dial_out);

/* Gives up a dial before done is called. */
void node_dial_cancel(struct node_dial *dial);

/* Drops the addresses that are not public. False, with the failure, if there
 * was one. */
bool node_dial_keep_public(struct node_lookup_found *found,
                           struct node_failure *failure_out);

#endif
