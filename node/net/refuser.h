/* SPDX-License-Identifier: Apache-2.0 */
/*
 * refuser.h - a handle that takes and closes the connections that nothing else
 * took, as when memory runs out. Each server needs one: libuv accepts no more
 * connections while one is left waiting.
 */
#ifndef ASSAY_NODE_NET_REFUSER_H
#define ASSAY_NODE_NET_REFUSER_H

#include <uv.h>

typedef void (*node_refuser_ended_fn)(void *context);

struct node_refuser {
    union {
        uv_handle_t any;
        uv_stream_t stream;
        uv_tcp_t tcp;
        uv_pipe_t pipe;
    } handle;
    uv_stream_t *server; /* Borrowed. */
    node_refuser_ended_fn ended;
    void *context;
};

/* For a server of TCP or a local socket. */
void node_refuser_begin(struct node_refuser *refuser, uv_stream_t *server);

/* Closes the connections that wait at the server. Call it at the end of each
 * connection callback. */
void node_refuser_refuse(struct node_refuser *refuser);

/* Calls ended when the loop has let go of the handle. */
void node_refuser_end(struct node_refuser *refuser, node_refuser_ended_fn ended,
                      void *context);

#endif
