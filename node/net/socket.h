/* SPDX-License-Identifier: Apache-2.0 */
/*
 * socket.h - a connected socket that never blocks, with or without TLS.
 */
#ifndef ASSAY_NODE_NET_SOCKET_H
#define ASSAY_NODE_NET_SOCKET_H

#include <uv.h>

#include "failure.h"

struct ssl_ctx_st;
struct ssl_st;

/* The authorities that are trusted: the system's, or those of $SSL_CERT_FILE.
 * Begins as zeros, and is loaded on first use. */
struct node_authorities {
    struct ssl_ctx_st *context;
};

struct node_socket {
    int fd;             /* -1: none. */
    struct ssl_st *tls; /* NULL: plain. */
    int awaits;         /* After UV_EAGAIN: UV_READABLE or UV_WRITABLE. */
};

/* Sockets that use them may live on. */
void node_authorities_clear(struct node_authorities *authorities);

/* Begins or continues the TLS handshake with the server of a host name or
 * address. 0, UV_EAGAIN, or UV_EPROTO with the failure. */
int node_socket_secure(struct node_socket *socket,
                       struct node_authorities *authorities, const char *host,
                       struct node_failure *failure_out);

/* How many bytes were moved, or UV_EAGAIN, UV_EOF or another error. After
 * UV_EAGAIN, send the same bytes again. */
ssize_t node_socket_receive(struct node_socket *socket, uint8_t *out,
                            size_t cap);
ssize_t node_socket_send(struct node_socket *socket, struct assay_bytes bytes);

void node_socket_close(struct node_socket *socket);

#endif
