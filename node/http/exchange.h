/* SPDX-License-Identifier: Apache-2.0 */
/*
 * exchange.h - the steps of one request on a connection. Not for other folders.
 */
#ifndef ASSAY_NODE_HTTP_EXCHANGE_H
#define ASSAY_NODE_HTTP_EXCHANGE_H

#include "cache.h"
#include "clients.h"
#include "connections.h"
#include "front.h"
#include "request.h"
#include "store/captures/remote.h"
#include "store/reads.h"
#include "workers.h"

/* lanes.h says what each is for. */
enum node_lane {
    NODE_LANE_BUILT_IN,
    NODE_LANE_DESK,
    NODE_LANE_FORMS,
    NODE_LANE_SEARCH,
    NODE_LANE_TEXTS,
    NODE_LANE_READERS,
    NODE_LANE_COSTLY,
    NODE_LANE_FILES,
    NODE_LANE_DRAWING,
    NODE_LANE_COUNT
};

/* What all exchanges share. */
struct node_exchanges {
    struct node_site site;
    struct node_compressors *compressors;
    struct node_workers lanes[NODE_LANE_COUNT];
    TAILQ_HEAD(, node_exchange) at_work; /* Those that have a job. */
    struct node_cache cache;
    struct node_clients clients;
    struct node_connections *connections;
    size_t received_bytes; /* Of the bodies that are in memory. */
    size_t sending_bytes;
    uint64_t silent_until_ms; /* Failures don't flood the log. */
};

enum node_exchange_step {
    NODE_AT_HEAD,
    NODE_AT_BODY,
    NODE_AT_WORK,
    NODE_AT_END,
    NODE_AT_DOOR /* It becomes a WebSocket. */
};

/* Lives as long as its connection, for one request after the other. */
struct node_exchange {
    struct node_exchanges *all;
    struct MHD_Connection *handle;
    struct node_connection connection;
    struct node_endpoint own_end;
    struct node_network from;

    enum node_exchange_step step;
    struct node_request request;
    size_t body_max;
    enum node_coding coding;
    bool has_key;
    struct node_cache_key key;
    struct node_job job;
    enum node_lane lane;
    TAILQ_ENTRY(node_exchange) link;  /* In at_work. */
    struct node_exchange *next_equal; /* Which waits for this one's reply. */
    atomic_bool is_cancelled;
    struct store_reads reads;
    bool may_draw;
    struct store_patience patience; /* For files from the bucket. */
    uint64_t put_off;               /* As in struct present_room. */
    struct node_reply *reply;
};

/* Goes on with a request: after its head, with a piece of its body, after the
 * body, and after the work. False: close the connection. */
bool node_exchange_step(struct node_exchange *exchange, const char *method,
                        struct assay_bytes piece);

/* Frees what the last request held. */
void node_exchange_reset(struct node_exchange *exchange);

#endif
