/* SPDX-License-Identifier: Apache-2.0 */
#include "web_wire.h"

#include "protocol/check.h"
#include "websocket.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>

/* Then other connections have their turn. */
#define READS_AT_ONCE 32

#define HANDLE_COUNT 3

struct web_wire {
    struct node_wire wire;
    struct node_socket socket;
    struct node_websocket *websocket;
    uv_poll_t poll;
    uv_idle_t soon; /* For work that the socket does not announce. */
    uv_timer_t ping;
    size_t closed_count;
    int polled;      /* The events that poll waits for. */
    int read_awaits; /* TLS may have to write before it can read. */
    bool is_reading;
    bool is_writing; /* The owner waits for written. */
    bool is_closing;
    int write_error;
    struct assay_buffer out;
    size_t out_pos;
};

static void pump(struct web_wire *web);

static void on_soon(uv_idle_t *idle)
{
    (void)uv_idle_stop(idle);
    pump(idle->data);
}

static void pump_soon(struct web_wire *web)
{
    if (!web->is_closing) {
        ASSAY_CHECK(uv_idle_start(&web->soon, on_soon) == 0);
    }
}

/* One read; false if the next has to wait. */
static bool receive(struct web_wire *web)
{
    const struct node_wire *wire = &web->wire;
    const uv_buf_t room = wire->hooks->room(wire->context);
    const ssize_t got =
        node_socket_receive(&web->socket, (uint8_t *)room.base, room.len);
    size_t len = got > 0 ? (size_t)got : 0;
    ssize_t end = got < 0 ? got : 0;

    if (got == UV_EAGAIN) {
        web->read_awaits = web->socket.awaits;
        return false;
    }
    const enum node_websocket_state state =
        node_websocket_decode(web->websocket, (uint8_t *)room.base, &len);

    if (state != NODE_WEBSOCKET_OPEN) {
        end = state == NODE_WEBSOCKET_CLOSED ? UV_EOF : UV_EPROTO;
    }
    if (len > 0) {
        wire->hooks->read(wire->context, (ssize_t)len);
    }
    if (end != 0) {
        web->is_reading = false;
        wire->hooks->read(wire->context, end);
    }
    return true;
}

/* Sends until nothing is left, which returns 0. */
static int send_all(struct web_wire *web)
{
    for (;;) {
        if (web->out_pos == web->out.len) {
            web->out_pos = 0;
            web->out.len = 0;
            if (!node_websocket_encode(web->websocket, &web->out)) {
                return UV_ENOMEM;
            }
        }
        if (web->out.len == 0) {
            return 0;
        }
        const ssize_t sent = node_socket_send(
            &web->socket, (struct assay_bytes){web->out.data + web->out_pos,
                                               web->out.len - web->out_pos});

        if (sent < 0) {
            return (int)sent;
        }
        web->out_pos += (size_t)sent;
        (void)uv_timer_again(&web->ping);
    }
}

static void on_poll(uv_poll_t *poll, int status, int events)
{
    struct web_wire *web = poll->data;

    (void)events;
    if (status != 0) {
        web->polled = 0; /* libuv has stopped it; the socket says why. */
    }
    pump(web);
}

static void pump(struct web_wire *web)
{
    size_t reads = 0;

    while (web->is_reading && reads < READS_AT_ONCE && receive(web)) {
        reads++;
    }
    if (reads == READS_AT_ONCE) {
        pump_soon(web);
    }
    const int status = web->write_error != 0 ? web->write_error : send_all(web);
    const int events = (web->is_reading ? web->read_awaits : 0) |
                       (status == UV_EAGAIN ? UV_WRITABLE : 0);

    if (events != web->polled) {
        web->polled = events;
        (void)uv_poll_start(&web->poll, events, on_poll);
    }
    if (status == UV_EAGAIN) {
        return;
    }
    web->write_error = status;
    if (web->is_writing) {
        web->is_writing = false;
        web->wire.hooks->written(web->wire.context, status);
    }
}

static void on_ping(uv_timer_t *timer)
{
    struct web_wire *web = timer->data;

    if (web->out.len == 0) {
        node_websocket_ping(web->websocket);
        pump(web);
    }
}

static int set_reading(struct node_wire *wire, bool is_on)
{
    struct web_wire *web = (struct web_wire *)wire;

    web->is_reading = is_on;
    if (is_on) {
        pump_soon(web); /* TLS may hold bytes already. */
    }
    return 0;
}

static int write_bytes(struct node_wire *wire, uv_buf_t bytes)
{
    struct web_wire *web = (struct web_wire *)wire;

    if (!node_websocket_write(
            web->websocket,
            (struct assay_bytes){(uint8_t *)bytes.base, bytes.len})) {
        return UV_ENOMEM;
    }
    web->is_writing = true;
    pump_soon(web);
    return 0;
}

static int shut_down(struct node_wire *wire)
{
    struct web_wire *web = (struct web_wire *)wire;

    node_websocket_close(web->websocket);
    pump_soon(web);
    return 0;
}

static void on_closed(uv_handle_t *handle)
{
    struct web_wire *web = handle->data;

    if (++web->closed_count < HANDLE_COUNT) {
        return;
    }
    node_socket_close(&web->socket);
    node_websocket_free(web->websocket);
    assay_buffer_clear(&web->out);
    if (web->wire.hooks != NULL) {
        web->wire.hooks->closed(web->wire.context);
    }
    free(web);
}

static void close_wire(struct node_wire *wire)
{
    struct web_wire *web = (struct web_wire *)wire;

    web->is_closing = true;
    uv_close((uv_handle_t *)&web->poll, on_closed);
    uv_close((uv_handle_t *)&web->soon, on_closed);
    uv_close((uv_handle_t *)&web->ping, on_closed);
}

struct node_wire *node_web_wire_new(uv_loop_t *loop, struct node_socket *socket,
                                    bool is_client)
{
    static const struct node_wire_kind kind = {.set_reading = set_reading,
                                               .write = write_bytes,
                                               .shutdown = shut_down,
                                               .close = close_wire};
    struct node_websocket *websocket = node_websocket_new(is_client);
    struct web_wire *web = calloc(1, sizeof(*web));
    const int on = 1;

    if (websocket == NULL || web == NULL ||
        uv_poll_init(loop, &web->poll, socket->fd) != 0) {
        node_socket_close(socket);
        node_websocket_free(websocket);
        free(web);
        return NULL;
    }
    (void)setsockopt(socket->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    web->wire = (struct node_wire){.kind = &kind, .is_web = true};
    web->websocket = websocket;
    web->read_awaits = UV_READABLE;
    web->socket = *socket;
    *socket = (struct node_socket){.fd = -1};
    ASSAY_CHECK(uv_idle_init(loop, &web->soon) == 0);
    ASSAY_CHECK(uv_timer_init(loop, &web->ping) == 0);
    web->poll.data = web;
    web->soon.data = web;
    web->ping.data = web;
    ASSAY_CHECK(uv_timer_start(&web->ping, on_ping, NODE_WEB_WIRE_PING_MS,
                               NODE_WEB_WIRE_PING_MS) == 0);
    return &web->wire;
}
