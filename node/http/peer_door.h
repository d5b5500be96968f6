/* SPDX-License-Identifier: Apache-2.0 */
/*
 * peer_door.h - ROOM/peer, where other nodes come in by a WebSocket. After the
 * opening handshake the socket leaves the HTTP server for good.
 */
#ifndef ASSAY_NODE_HTTP_PEER_DOOR_H
#define ASSAY_NODE_HTTP_PEER_DOOR_H

#include "exchange.h"

/* Whether a request is one for this door. */
bool node_peer_door_is_asked(const struct node_request *request);

/* Queues the reply that opens the WebSocket, unless it refuses. */
struct node_refusal node_peer_door_open(struct node_exchange *exchange);

#endif
