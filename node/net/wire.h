/* SPDX-License-Identifier: Apache-2.0 */
/*
 * wire.h - what carries a peer's bytes, in order: a TCP connection, or a
 * WebSocket (web_wire.h). No function calls a hook before it has returned.
 */
#ifndef ASSAY_NODE_NET_WIRE_H
#define ASSAY_NODE_NET_WIRE_H

#include "net.h"

struct node_wire;

/* Errors are libuv's numbers. */
struct node_wire_hooks {
    uv_buf_t (*room)(void *context); /* Where the next bytes go; not empty. */
    void (*read)(void *context, ssize_t len); /* Below 0: nothing more comes. */
    void (*written)(void *context, int status);
    void (*closed)(void *context); /* The wire is freed. */
};

/* Those that return a number return 0 or an error. */
struct node_wire_kind {
    int (*set_reading)(struct node_wire *wire, bool is_on);
    /* One at a time; the bytes are borrowed until written or closed. */
    int (*write)(struct node_wire *wire, uv_buf_t bytes);
    int (*shutdown)(struct node_wire *wire); /* Nothing more is written. */
    void (*close)(struct node_wire *wire);
};

struct node_wire {
    const struct node_wire_kind *kind;
    /* The other end; for a WebSocket from outside, as the proxy in front names
     * it. The port is 0 then. */
    struct node_endpoint at;
    struct node_net_origin origin;
    bool is_web;
    /* Where permanent redirects alone have led the dial; or empty. */
    char moved_to[NODE_PLACE_TEXT_MAX];
    const struct node_wire_hooks *hooks; /* The owner sets these two. */
    void *context;
};

/* Takes a connected, malloc'ed handle, also when it fails. NULL: no memory. */
struct node_wire *node_wire_of_tcp(uv_tcp_t *tcp);

/* Cuts it; the loop frees it. A wire needs no hooks for this. */
static inline void node_wire_close(struct node_wire *wire)
{
    wire->kind->close(wire);
}

#endif
