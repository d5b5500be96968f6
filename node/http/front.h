/* SPDX-License-Identifier: Apache-2.0 */
/*
 * front.h - takes each request from libmicrohttpd to its reply.
 *
 *   head ─► limits ─► body ─► cache ─► queue ─► a worker ─► reply
 *
 * All but the worker's step runs on one thread, so nothing here has a lock.
 */
#ifndef ASSAY_NODE_HTTP_FRONT_H
#define ASSAY_NODE_HTTP_FRONT_H

#include "../config/network.h"
#include "../process/log.h"
#include "present/readers/room.h"
#include "web/request.h"

#include <uv.h>

/* Answers a request; called on several threads at once. */
typedef void (*node_answer_fn)(void *context, const struct present_room *room,
                               const struct web_request *request,
                               struct web_response *response);

/* Takes a socket on which a WebSocket was opened; called on the server's own
 * thread, which must not wait. */
typedef void (*node_take_peer_fn)(void *context, int fd,
                                  const struct node_network *from);

/* What is served. Everything is borrowed, and constant while it is served. */
struct node_site {
    const struct node_config_http *config;
    const struct present_room *room;
    bool is_public; /* Else the scripts of other sites may not even read. */
    struct node_log log;
    node_answer_fn answer;
    node_take_peer_fn take_peer; /* NULL: nodes are refused. */
    void *context;
};

struct node_front; /* Opaque. */

/* The eventfd is written when the front wants to run. NULL: no memory or no
 * threads. */
struct node_front *node_front_new(const struct node_site *site, int wake_fd);

/* A descriptor that is readable when the front wants to run. */
int node_front_fd(struct node_front *front);

/* Serves a copy of a connection's descriptor. */
void node_front_add(struct node_front *front, const uv_tcp_t *tcp);

/* Does what can be done without waiting. */
void node_front_run(struct node_front *front);

/* Enforces deadlines. Returns whether there are connections; while there are,
 * call it several times a second. */
bool node_front_sweep(struct node_front *front);

/* Waits for the answers that are being made, and closes all connections.
 * Accepts NULL. */
void node_front_free(struct node_front *front);

#endif
