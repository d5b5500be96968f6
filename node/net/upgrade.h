/* SPDX-License-Identifier: Apache-2.0 */
/*
 * upgrade.h - the client's way from a connected socket to a WebSocket: a tunnel
 * through a proxy, TLS, and the opening handshake. It never waits.
 */
#ifndef ASSAY_NODE_NET_UPGRADE_H
#define ASSAY_NODE_NET_UPGRADE_H

#include "../config/endpoint.h"
#include "socket.h"
#include "system/proxy.h"
#include "websocket.h"

/* Of a request or a response; web servers allow about as much. */
#define NODE_UPGRADE_HEAD_MAX 8192

enum node_upgrade_step {
    NODE_UPGRADE_TUNNEL,
    NODE_UPGRADE_TLS,
    NODE_UPGRADE_WEBSOCKET,
    NODE_UPGRADE_DONE
};

/* Fill in the first four, and leave zeros in the others. */
struct node_upgrade {
    const struct node_address *address;
    const struct system_proxy *proxy; /* NULL: none is between. */
    struct node_authorities *authorities;
    struct node_socket socket;

    enum node_upgrade_step step;
    char key[NODE_WEBSOCKET_KEY_SIZE];
    size_t request_len; /* 0: this step has not made its request yet. */
    size_t sent_len;
    size_t response_len;
    char head[NODE_UPGRADE_HEAD_MAX];
};

/* Goes as far as it can. 0: the socket carries a WebSocket; UV_EAGAIN: call it
 * again when the socket is as it awaits; else see the failure. */
int node_upgrade_run(struct node_upgrade *upgrade,
                     struct node_failure *failure_out);

/* After a failure: where the web server redirects to; no bytes if it doesn't.
 * Borrows from upgrade. */
struct assay_bytes node_upgrade_location(const struct node_upgrade *upgrade);

/* Whether that redirect is permanent. */
bool node_upgrade_has_moved(const struct node_upgrade *upgrade);

#endif
