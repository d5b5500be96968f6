/* SPDX-License-Identifier: Apache-2.0 */
/*
 * room.h - the node's reading room: opens and closes its HTTP server.
 */
#ifndef ASSAY_NODE_ROOM_H
#define ASSAY_NODE_ROOM_H

#include "http/server.h"

/* Begins as zeros. */
struct node_room {
    struct node_server *server; /* NULL: the node serves no HTTP. */
    struct node_config config;  /* Only [http]; a reload frees the node's. */
    struct web_room web;
};

struct node;

/* Serves on the sockets that were kept, else as configured, else not at all.
 * The errors of node_server_open. */
ASSAY_MUST_CHECK
enum assay_err node_room_open(struct node *node, struct node_sockets *kept,
                              struct node_config_fault *fault_out);

/* Starts the server anew on the same sockets if a key of [http] has changed. */
void node_room_configure(struct node *node);

/* With kept_out, new connections wait until the room is open again. */
void node_room_close(struct node *node, struct node_sockets *kept_out);

#endif
