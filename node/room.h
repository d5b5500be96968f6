/* SPDX-License-Identifier: Apache-2.0 */
/*
 * room.h - the node's reading room: opens and closes its HTTP server.
 */
#ifndef ASSAY_NODE_ROOM_H
#define ASSAY_NODE_ROOM_H

#include "http/server.h"
#include "operator/ticket.h"
#include "process/loop_call.h"

#define NODE_ROOM_URL_SIZE (NODE_ENDPOINT_TEXT_MAX + sizeof("http:///"))

/* Begins as zeros. */
struct node_room {
    struct node_server *server; /* NULL: the node serves no HTTP. */
    struct node_config config;  /* Only [http]; a reload frees the node's. */
    struct present_room web;
    bool is_mirror;
    struct web_languages *languages;
    struct node_loop_calls *loop_calls;
    struct node_ticket_key ticket_key;
};

struct node;

/* Serves on the sockets that were kept, else as configured, else not at all.
 * The errors of node_server_open. */
ASSAY_MUST_CHECK
enum assay_err node_room_open(struct node *node, struct node_sockets *kept,
                              struct node_config_fault *fault_out);

/* Gives the room's address on this machine. A closed room is opened at
 * HOST:PORT, or on the loopback if the address is empty. */
ASSAY_MUST_CHECK
enum assay_err node_room_demand(struct node *node, struct assay_bytes address,
                                char url_out[NODE_ROOM_URL_SIZE],
                                struct node_config_fault *fault_out);

/* Notes the teams of [http] write in the ledger, where the desk, the room and
 * the policy look for them. The errors of a batch. */
ASSAY_MUST_CHECK
enum assay_err node_room_host(struct node *node);

/* Starts the server anew on the same sockets if a key of [http] or a file of a
 * language has changed. */
void node_room_configure(struct node *node);

/* With kept_out, new connections wait until the room is open again. */
void node_room_close(struct node *node, struct node_sockets *kept_out);

#endif
