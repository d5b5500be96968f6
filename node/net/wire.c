/* SPDX-License-Identifier: Apache-2.0 */
#include "wire.h"

#include <stdlib.h>

struct tcp_wire {
    struct node_wire wire;
    uv_tcp_t *tcp;
    uv_write_t write;
    uv_shutdown_t shutdown;
};

static uv_stream_t *stream_of(const struct node_wire *wire)
{
    return (uv_stream_t *)((const struct tcp_wire *)wire)->tcp;
}

static void on_alloc(uv_handle_t *handle, size_t size, uv_buf_t *buffer)
{
    const struct node_wire *wire = handle->data;

    (void)size;
    *buffer = wire->hooks->room(wire->context);
}

static void on_read(uv_stream_t *stream, ssize_t len, const uv_buf_t *buffer)
{
    const struct node_wire *wire = stream->data;

    (void)buffer;
    wire->hooks->read(wire->context, len);
}

static int set_reading(struct node_wire *wire, bool is_on)
{
    return is_on ? uv_read_start(stream_of(wire), on_alloc, on_read)
                 : uv_read_stop(stream_of(wire));
}

static void on_written(uv_write_t *request, int status)
{
    const struct node_wire *wire = request->handle->data;

    wire->hooks->written(wire->context, status);
}

static int write_bytes(struct node_wire *wire, uv_buf_t bytes)
{
    return uv_write(&((struct tcp_wire *)wire)->write, stream_of(wire), &bytes,
                    1, on_written);
}

static void on_shutdown(uv_shutdown_t *request, int status)
{
    (void)request; /* Reading tells when the other side closes. */
    (void)status;
}

static int shut_down(struct node_wire *wire)
{
    return uv_shutdown(&((struct tcp_wire *)wire)->shutdown, stream_of(wire),
                       on_shutdown);
}

static void on_closed(uv_handle_t *handle)
{
    struct node_wire *wire = handle->data;

    if (wire->hooks != NULL) {
        wire->hooks->closed(wire->context);
    }
    free(handle);
    free(wire);
}

static void close_wire(struct node_wire *wire)
{
    uv_close((uv_handle_t *)stream_of(wire), on_closed);
}

struct node_wire *node_wire_of_tcp(uv_tcp_t *tcp)
{
    static const struct node_wire_kind kind = {.set_reading = set_reading,
                                               .write = write_bytes,
                                               .shutdown = shut_down,
                                               .close = close_wire};
    struct tcp_wire *made = calloc(1, sizeof(*made));

    if (made == NULL) {
        node_net_close(tcp);
        return NULL;
    }
    made->wire.kind = &kind;
    made->tcp = tcp;
    tcp->data = made;
    (void)node_net_peer(tcp, &made->wire.at, &made->wire.origin);
    (void)uv_tcp_nodelay(tcp, 1);
    return &made->wire;
}
