/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reply.h - a response that is ready to be sent, to any number of clients:
 * compressed, tagged, and with the headers that follow from its exposure.
 * Only one thread at a time may use a reply.
 */
#ifndef ASSAY_NODE_HTTP_REPLY_H
#define ASSAY_NODE_HTTP_REPLY_H

#include "compress.h"
#include "web/request.h"

#define NODE_REPLY_TAG_SIZE 35

struct MHD_Connection;
struct MHD_Response;

struct node_reply {
    struct web_response response;
    enum node_coding coding;
    char tag[NODE_REPLY_TAG_SIZE]; /* Empty: the reply must not be cached. */
    struct MHD_Response *whole;    /* Made on first use. */
    struct assay_buffer inputs;    /* As in store/inputs.h; owned. */
    size_t holders;
    size_t senders; /* How many of the holders are connections. */
};

/* Takes the response's body or file. A file can be sent only once. The caller
 * is the first holder. NULL: no memory. */
struct node_reply *node_reply_new(struct web_response *response,
                                  struct node_compressors *compressors,
                                  enum node_coding coding);

/* Accepts NULL. */
void node_reply_take_inputs(struct node_reply *reply,
                            struct assay_buffer *inputs);

struct node_reply *node_reply_hold(struct node_reply *reply);

/* Accepts NULL. */
void node_reply_release(struct node_reply *reply);

/* Queues all, a range or none of the body, as the request's headers ask. Hold
 * the reply until it has been sent. False: no memory. */
bool node_reply_send(struct node_reply *reply, struct web_pairs headers,
                     struct MHD_Connection *connection);

#endif
