/* SPDX-License-Identifier: Apache-2.0 */
#include "exchange.h"

#include "../process/clock.h"
#include "hosts.h"
#include "lanes.h"
#include "peer_door.h"
#include "web/problem.h"
#include "web/site/answer.h"
#include "web/site/error_page.h"

#include <microhttpd.h>
#include <stdlib.h>

/* With so many bytes on their way in, or out, only small bodies are served. */
#define IN_FLIGHT_MAX ((size_t)256 << 20)
#define SMALL_MAX ((size_t)128 << 10)

/* The same for the replies to one client, which must not use it all up. */
#define CLIENT_IN_FLIGHT_MAX (IN_FLIGHT_MAX / 8)

static bool has_room(size_t in_flight, size_t len)
{
    return len <= SMALL_MAX || in_flight < IN_FLIGHT_MAX;
}

static size_t *bytes_to_client(const struct node_exchange *exchange)
{
    return &exchange->all->clients
                .sending_bytes[exchange->job.client % NODE_CLIENTS_SLOTS];
}

static bool can_send(const struct node_exchange *exchange)
{
    const size_t len = exchange->reply->response.body.len;

    if (len > SMALL_MAX && exchange->job.client != 0 &&
        *bytes_to_client(exchange) >= CLIENT_IN_FLIGHT_MAX) {
        return false;
    }
    return exchange->reply->senders > 0 ||
           has_room(exchange->all->sending_bytes, len);
}

static bool is_form(const struct node_request *request)
{
    return !node_request_is_get(request) &&
           strcmp(request->web.method, "OPTIONS") != 0 &&
           !web_is_desk_call(&request->web) &&
           !web_is_pasted_text(&request->web);
}

static void set_refusal(struct node_exchange *exchange,
                        struct node_refusal refusal)
{
    struct web_response response = {0};

    web_problem(&response, refusal.status, refusal.detail);
    if (refusal.status == 429 && exchange->step == NODE_AT_HEAD) {
        response.retry_s =
            node_clients_wait_s(&exchange->all->clients, exchange->job.client,
                                is_form(&exchange->request), node_clock_us());
    }
    node_reply_release(exchange->reply);
    exchange->reply = node_reply_new(&response, NULL, NODE_IDENTITY);
}

/* A server under load, or asked by another name, doesn't read its ledger. */
static void show_error(struct node_exchange *exchange)
{
    const struct node_site *site = &exchange->all->site;
    const struct web_response *problem = &exchange->reply->response;
    struct web_request request = exchange->request.web;
    struct web_response page;

    if (problem->status < 400 || exchange->request.target == NULL) {
        return;
    }
    const bool is_known = node_hosts_have(
        site->config, assay_bytes_of(web_pairs_get(request.headers, "Host")),
        exchange->own_end.host);
    char *path = strndup(exchange->request.target,
                         strcspn(exchange->request.target, "?"));

    request.path = path;
    if (path != NULL && is_known &&
        web_error_page(site->room, &request, problem,
                       problem->status != 429 && problem->status != 503,
                       &page)) {
        node_reply_release(exchange->reply);
        exchange->reply = node_reply_new(&page, NULL, NODE_IDENTITY);
    }
    free(path);
}

static bool send_reply(struct node_exchange *exchange)
{
    struct node_exchanges *all = exchange->all;

    if (exchange->reply == NULL || !can_send(exchange)) {
        set_refusal(exchange, node_refusal_busy());
    }
    if (exchange->reply != NULL) {
        show_error(exchange);
    }
    struct node_reply *reply = exchange->reply;

    if (reply == NULL) {
        return false;
    }
    if (reply->senders++ == 0) {
        all->sending_bytes += reply->response.body.len;
    }
    *bytes_to_client(exchange) += reply->response.body.len;
    exchange->step = NODE_AT_END;
    node_connection_enter(&exchange->connection, NODE_CONNECTION_TRANSFER,
                          node_clock_ms());
    exchange->connection.body_len = reply->response.body.len;
    if (reply->response.file.is_open) {
        node_connections_stream(all->connections, &exchange->connection,
                                reply->response.file.size);
    }
    return node_reply_send(reply, exchange->request.web.headers,
                           exchange->handle);
}

static bool refuse(struct node_exchange *exchange, struct node_refusal refusal)
{
    set_refusal(exchange, refusal);
    return send_reply(exchange);
}

static struct node_refusal admit(struct node_exchange *exchange)
{
    struct node_exchanges *all = exchange->all;
    const struct node_request *request = &exchange->request;
    const struct web_request *web = &request->web;
    const bool is_write =
        !node_request_is_get(request) && strcmp(web->method, "OPTIONS") != 0;
    const char *announced = web_pairs_get(web->headers, "Content-Length");
    const uint64_t len = announced == NULL ? 0 : strtoull(announced, NULL, 10);

    if (!node_hosts_have(all->site.config, request->host,
                         exchange->own_end.host)) {
        return (struct node_refusal){
            421, "This server does not answer to that host name. Its operator "
                 "can add the name to hosts in [http]. A name that it had "
                 "before belongs in former-names."};
    }
    if (!all->site.is_public && web_pairs_get(web->headers, "Origin") != NULL &&
        node_hosts_is_cross_site(all->site.config, request->host,
                                 web->headers)) {
        return (struct node_refusal){
            403,
            "This room is not public. Its operator can set listen in [http]."};
    }
    if (is_write && !web_is_text_for_api(web) &&
        node_hosts_is_cross_site(all->site.config, request->host,
                                 web->headers)) {
        return (struct node_refusal){403, "Other sites may only read here."};
    }
    if (!node_clients_allow(&all->clients, exchange->job.client,
                            is_form(request), node_clock_us())) {
        return (struct node_refusal){
            429,
            "Your address has sent too many requests. Try again in a minute."};
    }
    exchange->body_max = is_write ? web_body_max(web) : request->query_body_max;
    if (len > exchange->body_max) {
        return (struct node_refusal){413,
                                     "The body is too large for this address."};
    }
    return has_room(all->received_bytes, len) ? (struct node_refusal){0, NULL}
                                              : node_refusal_busy();
}

static bool take_head(struct node_exchange *exchange, const char *method)
{
    struct node_refusal refusal =
        node_request_read_head(&exchange->request, exchange->handle, method);

    exchange->job.client = exchange->connection.client;
    if (exchange->job.client == 0) {
        exchange->job.client = node_clients_forwarded(
            &exchange->all->clients, exchange->request.web.headers);
    }
    if (refusal.status == 0) {
        refusal = admit(exchange);
    }
    if (refusal.status != 0) {
        return refuse(exchange, refusal);
    }
    exchange->step = NODE_AT_BODY;
    node_connection_enter(&exchange->connection, NODE_CONNECTION_TRANSFER,
                          node_clock_ms());
    return true;
}

/* The library cannot answer in the middle of a body, so too much ends the
 * connection. */
static bool take_piece(struct node_exchange *exchange, struct assay_bytes piece)
{
    struct assay_buffer *body = &exchange->request.body;
    const size_t before = body->len;

    if (piece.len > exchange->body_max - before ||
        !has_room(exchange->all->received_bytes, before + piece.len)) {
        return false;
    }
    assay_buffer_add(body, piece);
    exchange->all->received_bytes += body->len - before;
    exchange->connection.body_len = body->len;
    return true;
}

static void make_key(struct node_exchange *exchange)
{
    const struct node_request *request = &exchange->request;
    char name[NODE_ENDPOINT_TEXT_MAX + NODE_REQUEST_TARGET_MAX + 4];

    (void)snprintf(name, sizeof(name), "%d %.*s %s", (int)exchange->coding,
                   (int)request->host.len, (const char *)request->host.data,
                   request->target);
    node_cache_follow(&exchange->all->cache, exchange->all->site.room->ledger);
    exchange->key = node_cache_key(&exchange->all->cache, assay_bytes_of(name));
    exchange->has_key = true;
}

static bool let_peer_in(struct node_exchange *exchange)
{
    const struct node_refusal refusal = node_peer_door_open(exchange);

    if (refusal.status != 0) {
        return refuse(exchange, refusal);
    }
    exchange->step = NODE_AT_DOOR;
    /* To cut this connection would cut the peer's, too. */
    node_connection_enter(&exchange->connection, NODE_CONNECTION_WORKING,
                          node_clock_ms());
    return true;
}

static bool take_end(struct node_exchange *exchange)
{
    const struct web_request *web = &exchange->request.web;
    const struct node_refusal refusal =
        node_request_read_body(&exchange->request);
    const bool is_reader =
        node_request_is_get(&exchange->request) && !web_is_desk_call(web);

    if (refusal.status != 0) {
        return refuse(exchange, refusal);
    }
    if (!node_lanes_have_room(exchange)) {
        return refuse(exchange, node_refusal_busy());
    }
    if (node_peer_door_is_asked(&exchange->request)) {
        return let_peer_in(exchange);
    }
    exchange->coding = web_pairs_get(web->headers, "Range") != NULL
                           ? NODE_IDENTITY
                           : node_headers_coding(web_pairs_get(
                                 web->headers, "Accept-Encoding"));
    if (is_reader) {
        make_key(exchange);
    }
    if (node_lanes_find_cached(exchange)) {
        return send_reply(exchange);
    }
    exchange->step = NODE_AT_WORK;
    node_connection_enter(&exchange->connection, NODE_CONNECTION_WORKING,
                          node_clock_ms());
    MHD_suspend_connection(exchange->handle);
    node_lanes_add(exchange);
    return true;
}

bool node_exchange_step(struct node_exchange *exchange, const char *method,
                        struct assay_bytes piece)
{
    switch (exchange->step) {
    case NODE_AT_HEAD:
        return take_head(exchange, method);
    case NODE_AT_BODY:
        return piece.len > 0 ? take_piece(exchange, piece) : take_end(exchange);
    case NODE_AT_WORK:
        return send_reply(exchange);
    case NODE_AT_END:
    case NODE_AT_DOOR:
        break;
    }
    return false;
}

void node_exchange_reset(struct node_exchange *exchange)
{
    if (exchange->step == NODE_AT_END) {
        const size_t len = exchange->reply->response.body.len;

        *bytes_to_client(exchange) -= len;
        exchange->all->sending_bytes -=
            --exchange->reply->senders == 0 ? len : 0;
    }
    exchange->all->received_bytes -= exchange->request.body.len;
    node_reply_release(exchange->reply);
    node_request_clear(&exchange->request);
    exchange->reply = NULL;
    exchange->has_key = false;
    exchange->step = NODE_AT_HEAD;
    node_connection_enter(&exchange->connection, NODE_CONNECTION_IDLE,
                          node_clock_ms());
}
