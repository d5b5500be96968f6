/* SPDX-License-Identifier: Apache-2.0 */
#include "refuser.h"

#include "protocol/check.h"

static void make_handle(struct node_refuser *refuser)
{
    uv_loop_t *loop = refuser->server->loop;
    int number = refuser->server->type == UV_TCP
                     ? uv_tcp_init(loop, &refuser->handle.tcp)
                     : uv_pipe_init(loop, &refuser->handle.pipe, 0);

    ASSAY_CHECK(number == 0); /* Neither takes anything from the system. */
    refuser->handle.any.data = refuser;
}

void node_refuser_begin(struct node_refuser *refuser, uv_stream_t *server)
{
    *refuser = (struct node_refuser){.server = server};
    make_handle(refuser);
}

static void on_closed(uv_handle_t *handle)
{
    struct node_refuser *refuser = handle->data;

    if (refuser->ended != NULL) {
        refuser->ended(refuser->context);
        return;
    }
    make_handle(refuser);
    node_refuser_refuse(refuser); /* What came while it was closing. */
}

void node_refuser_refuse(struct node_refuser *refuser)
{
    if (!uv_is_closing(&refuser->handle.any) &&
        uv_accept(refuser->server, &refuser->handle.stream) != UV_EAGAIN) {
        uv_close(&refuser->handle.any, on_closed);
    }
}

void node_refuser_end(struct node_refuser *refuser, node_refuser_ended_fn ended,
                      void *context)
{
    refuser->ended = ended;
    refuser->context = context;
    if (!uv_is_closing(&refuser->handle.any)) {
        uv_close(&refuser->handle.any, on_closed);
    }
}
