/* SPDX-License-Identifier: Apache-2.0 */
/*
 * request.h - turns what libmicrohttpd has read into a web_request, or into a
 * refusal.
 */
#ifndef ASSAY_NODE_HTTP_REQUEST_H
#define ASSAY_NODE_HTTP_REQUEST_H

#include "../config/config.h"
#include "target.h"

/* A post that is pasted into the search box makes a long address. */
#define NODE_REQUEST_TARGET_MAX 12288
#define NODE_REQUEST_HEAD_MAX 20480
#define NODE_REQUEST_HEADERS_MAX 64

struct MHD_Connection;

/* A status of 0 refuses nothing. */
struct node_refusal {
    unsigned status;
    const char *detail; /* Static. */
};

/* Begins as zeros. It borrows from the library until the request is over. */
struct node_request {
    struct web_request web;
    struct assay_bytes host;
    char *target; /* As it was sent. Set by the caller; malloc'ed. */
    struct assay_buffer body; /* Filled by the caller. */
    /* Of a POST that stands for a GET, and has its query as its body; else 0.
     */
    size_t query_body_max;
    char *decoded_target;
    char *decoded_form;
    struct node_fields query;
    struct node_fields form;
    struct web_pair headers[NODE_REQUEST_HEADERS_MAX];
};

struct node_refusal node_request_read_head(struct node_request *request,
                                           struct MHD_Connection *connection,
                                           const char *method);
struct node_refusal node_request_read_body(struct node_request *request);

/* GET or HEAD. */
bool node_request_is_get(const struct node_request *request);

/* Leaves zeros. */
void node_request_clear(struct node_request *request);

struct node_refusal node_refusal_busy(void);

#endif
