/* SPDX-License-Identifier: Apache-2.0 */
/*
 * connections.h - the server's connections, their deadlines, and which one has
 * to go when there are too many. For one thread.
 */
#ifndef ASSAY_NODE_HTTP_CONNECTIONS_H
#define ASSAY_NODE_HTTP_CONNECTIONS_H

#include "../config/config.h"

#include <sys/queue.h>

/* Sending or receiving so many bytes earns another millisecond: 64 kbit/s. */
#define NODE_CONNECTION_BYTES_PER_MS 8

/* In the order in which they are evicted. */
enum node_connection_state {
    NODE_CONNECTION_IDLE,     /* It waits for a head, or for the rest of one. */
    NODE_CONNECTION_TRANSFER, /* A body comes or goes. */
    NODE_CONNECTION_WORKING,  /* The client waits for us; never evicted. */
    NODE_CONNECTION_CUT
};

struct node_connection {
    TAILQ_ENTRY(node_connection) link;
    int fd;          /* Borrowed. */
    uint64_t client; /* See clients.h. */
    enum node_connection_state state;
    uint64_t since_ms;
    uint64_t body_len; /* Received so far, or to be sent. */
    bool is_stream;    /* It sends a file. */
};

struct node_connections {
    TAILQ_HEAD(, node_connection) list;
    const struct node_config_http *config;
};

void node_connection_enter(struct node_connection *connection,
                           enum node_connection_state state, uint64_t now_ms);

/* Whether the client has closed its side, or the connection is broken. */
bool node_connection_has_left(const struct node_connection *connection);

/* Adds a connection, and cuts one if a limit is passed. Cutting shuts the
 * socket down; its owner then sees the end, and removes the connection. */
void node_connections_add(struct node_connections *all,
                          struct node_connection *connection);
void node_connections_remove(struct node_connections *all,
                             struct node_connection *connection);

/* Notes that a connection sends a file. Streams may take half of the
 * connections, so that pages get through; beyond that the oldest is cut, and
 * its player asks for the rest. */
void node_connections_stream(struct node_connections *all,
                             struct node_connection *connection, uint64_t size);

/* Cuts the connections that are overdue. */
void node_connections_sweep(struct node_connections *all, uint64_t now_ms);

#endif
