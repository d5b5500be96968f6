/* SPDX-License-Identifier: Apache-2.0 */
/*
 * server.h - the HTTP server of the reading room. It has a thread and a loop of
 * its own, so that readers and peers never wait for each other.
 */
#ifndef ASSAY_NODE_HTTP_SERVER_H
#define ASSAY_NODE_HTTP_SERVER_H

#include "../net/listener.h"
#include "front.h"

struct node_server; /* Opaque. */

/* Listening sockets that pass from one server to the next. */
struct node_sockets {
    int fds[NODE_LISTENERS_MAX];
    size_t count;
};

/* Takes the kept sockets; if there are none, listens as configured. The errors
 * of node_listeners_open. */
ASSAY_MUST_CHECK
enum assay_err node_server_open(const struct node_site *site,
                                struct node_sockets *kept,
                                struct node_server **server_out,
                                struct node_config_fault *fault_out);

const struct node_listeners *
node_server_listeners(const struct node_server *server);

/* Waits for the answers that are being made. Accepts NULL for both. */
void node_server_close(struct node_server *server,
                       struct node_sockets *kept_out);

#endif
