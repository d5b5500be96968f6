/* SPDX-License-Identifier: Apache-2.0 */
/*
 * listener.h - the sockets that accept connections.
 */
#ifndef ASSAY_NODE_NET_LISTENER_H
#define ASSAY_NODE_NET_LISTENER_H

#include <uv.h>

#include "../config/config.h"
#include "../process/log.h"

/* More than a host has addresses. */
#define NODE_LISTENERS_MAX 64

/* Called for a new connection, which waits at server (node_net_accept). One
 * that it leaves there is closed. */
typedef void (*node_accept_fn)(void *context, uv_stream_t *server);

struct node_listeners; /* Opaque. */

/*
 * Binds every address that the endpoints resolve to, or else the sockets fds.
 * If the machine has no IPv6 (or IPv4), such addresses are skipped with a line
 * in the log. Blocks while names are resolved. ASSAY_E_BUSY (the port is
 * taken), ASSAY_E_ACCESS, ASSAY_E_NOT_FOUND (the name has no address),
 * ASSAY_E_IO, ASSAY_E_NOMEM; fault_out says where and why.
 */
ASSAY_MUST_CHECK
enum assay_err node_listeners_open(uv_loop_t *loop, const struct node_log *log,
                                   const struct node_list *endpoints,
                                   struct node_listeners **listeners_out,
                                   struct node_config_fault *fault_out);
ASSAY_MUST_CHECK
enum assay_err node_listeners_inherit(uv_loop_t *loop, const int *fds,
                                      size_t fd_count,
                                      struct node_listeners **listeners_out,
                                      struct node_config_fault *fault_out);

/* Begins to listen. */
ASSAY_MUST_CHECK
enum assay_err node_listeners_start(struct node_listeners *listeners,
                                    node_accept_fn accept, void *context,
                                    struct node_config_fault *fault_out);

/* How many there are, and the address and port of the index-th. */
size_t node_listeners_count(const struct node_listeners *listeners);
const struct node_endpoint *
node_listeners_at(const struct node_listeners *listeners, size_t index);

/* Duplicates the node_listeners_count sockets, for node_listeners_inherit.
 * ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err node_listeners_copy(const struct node_listeners *listeners,
                                   int fds_out[NODE_LISTENERS_MAX]);

/* Closes them; the loop frees them. Accepts NULL. */
void node_listeners_close(struct node_listeners *listeners);

#endif
