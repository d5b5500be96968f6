/* SPDX-License-Identifier: Apache-2.0 */
/*
 * web_wire.h - a wire over a WebSocket whose opening handshake is done.
 */
#ifndef ASSAY_NODE_NET_WEB_WIRE_H
#define ASSAY_NODE_NET_WEB_WIRE_H

#include "socket.h"
#include "wire.h"

/* A ping goes out after so long without a frame, since proxies cut silent
 * connections, some after 30 seconds. */
#define NODE_WEB_WIRE_PING_MS 15000

/* Takes the socket, also when it fails. The caller fills in at and origin.
 * NULL: no memory. */
struct node_wire *node_web_wire_new(uv_loop_t *loop, struct node_socket *socket,
                                    bool is_client);

#endif
