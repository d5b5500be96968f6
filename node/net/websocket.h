/* SPDX-License-Identifier: Apache-2.0 */
/*
 * websocket.h - a stream of bytes in the frames of a WebSocket (RFC 6455), and
 * the opening handshake. No I/O.
 */
#ifndef ASSAY_NODE_NET_WEBSOCKET_H
#define ASSAY_NODE_NET_WEBSOCKET_H

#include "protocol/buffer.h"

/* The last part of the address, behind that of a room. */
#define NODE_WEBSOCKET_PATH "peer"

#define NODE_WEBSOCKET_PROTOCOL "assay.1"

/* In base64, with a final zero: 16 random bytes, and a SHA-1. */
#define NODE_WEBSOCKET_KEY_SIZE 25
#define NODE_WEBSOCKET_ACCEPT_SIZE 29

struct node_websocket; /* Opaque. */

enum node_websocket_state {
    NODE_WEBSOCKET_OPEN,
    NODE_WEBSOCKET_CLOSED, /* The other side sends nothing more. */
    NODE_WEBSOCKET_BROKEN
};

void node_websocket_new_key(char key_out[NODE_WEBSOCKET_KEY_SIZE]);

/* The server's answer to a key; false if the key is malformed. */
bool node_websocket_accept(const char *key,
                           char accept_out[NODE_WEBSOCKET_ACCEPT_SIZE]);

/* The status in the head of an HTTP response; 0 if it is none. */
unsigned node_websocket_status(struct assay_bytes head);

/* Whether the head of a response agrees to the request with this key. */
bool node_websocket_is_accepted(struct assay_bytes head, const char *key);

/* NULL: no memory. */
struct node_websocket *node_websocket_new(bool is_client);
void node_websocket_free(struct node_websocket *websocket);

/* Replaces received bytes by those of the stream that they carry, which are
 * never more. */
enum node_websocket_state
node_websocket_decode(struct node_websocket *websocket, uint8_t *data,
                      size_t *len);

/* Each queues a frame; bytes are copied. After a close, frames are dropped.
 * False: no memory. */
bool node_websocket_write(struct node_websocket *websocket,
                          struct assay_bytes bytes);
void node_websocket_ping(struct node_websocket *websocket);
void node_websocket_close(struct node_websocket *websocket);

/* Adds the queued frames, answers to pings among them. False: no memory. */
bool node_websocket_encode(struct node_websocket *websocket,
                           struct assay_buffer *out);

#endif
