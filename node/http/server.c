/* SPDX-License-Identifier: Apache-2.0 */
#include "server.h"

#include "../net/net.h"
#include "protocol/check.h"
#include "system/files.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <sys/eventfd.h>

#define SWEEP_MS 250

/* Without connections, only the cache has anything to sweep. */
#define IDLE_SWEEP_MS 5000

struct node_server {
    uv_loop_t loop;
    uv_thread_t thread;
    bool has_thread;
    atomic_bool is_stopping;
    int wake_fd;
    uv_poll_t wake;
    uv_poll_t poll;
    uv_timer_t sweep;
    struct node_listeners *listeners;
    struct node_front *front;
};

static void on_wake(uv_poll_t *wake, int status, int events)
{
    struct node_server *server = wake->loop->data;

    (void)status;
    (void)events;
    (void)eventfd_read(server->wake_fd, &(eventfd_t){0});
    if (atomic_load(&server->is_stopping)) {
        uv_stop(&server->loop);
    } else {
        node_front_run(server->front);
    }
}

static void on_poll(uv_poll_t *poll, int status, int events)
{
    const struct node_server *server = poll->loop->data;

    (void)status;
    (void)events;
    node_front_run(server->front);
}

static void on_sweep(uv_timer_t *timer)
{
    const struct node_server *server = timer->loop->data;
    const uint64_t pause_ms =
        node_front_sweep(server->front) ? SWEEP_MS : IDLE_SWEEP_MS;

    ASSAY_CHECK(uv_timer_start(timer, on_sweep, pause_ms, 0) == 0);
}

static void on_connection(void *context, uv_stream_t *listener)
{
    struct node_server *server = context;
    uv_tcp_t *tcp = node_net_accept(&server->loop, listener);

    if (tcp != NULL) {
        node_front_add(server->front, tcp);
        node_net_close(tcp);
    }
    if (uv_timer_get_due_in(&server->sweep) > SWEEP_MS) {
        ASSAY_CHECK(uv_timer_start(&server->sweep, on_sweep, SWEEP_MS, 0) == 0);
    }
}

static void serve(void *loop)
{
    (void)uv_run(loop, UV_RUN_DEFAULT);
}

static enum assay_err start(struct node_server *server,
                            const struct node_site *site)
{
    server->wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (server->wake_fd < 0 ||
        uv_poll_init(&server->loop, &server->wake, server->wake_fd) != 0 ||
        uv_poll_start(&server->wake, UV_READABLE, on_wake) != 0) {
        return ASSAY_E_IO;
    }
    server->front = node_front_new(site, server->wake_fd);
    if (server->front == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (uv_poll_init(&server->loop, &server->poll,
                     node_front_fd(server->front)) != 0 ||
        uv_poll_start(&server->poll, UV_READABLE, on_poll) != 0) {
        return ASSAY_E_IO;
    }
    ASSAY_CHECK(uv_timer_init(&server->loop, &server->sweep) == 0);
    ASSAY_CHECK(uv_timer_start(&server->sweep, on_sweep, SWEEP_MS, 0) == 0);
    server->has_thread =
        uv_thread_create(&server->thread, serve, &server->loop) == 0;
    return server->has_thread ? ASSAY_OK : ASSAY_E_NOMEM;
}

static void close_if_open(uv_handle_t *handle)
{
    if (handle->loop != NULL) {
        uv_close(handle, NULL);
    }
}

enum assay_err node_server_open(const struct node_site *site,
                                struct node_sockets *kept,
                                struct node_server **server_out,
                                struct node_config_fault *fault_out)
{
    struct node_server *server = calloc(1, sizeof(*server));

    if (server == NULL || uv_loop_init(&server->loop) != 0) {
        free(server);
        return ASSAY_E_NOMEM;
    }
    server->loop.data = server;
    server->wake_fd = -1;
    enum assay_err err =
        kept->count > 0
            ? node_listeners_inherit(&server->loop, kept->fds, kept->count,
                                     &server->listeners, fault_out)
            : node_listeners_open(&server->loop, &site->log,
                                  &site->config->listen, &server->listeners,
                                  fault_out);

    kept->count = 0;
    if (err == ASSAY_OK) {
        err = node_listeners_start(server->listeners, on_connection, server,
                                   fault_out);
    }
    if (err == ASSAY_OK) {
        err = start(server, site);
    }
    if (err != ASSAY_OK) {
        node_server_close(server, NULL);
        return err;
    }
    *server_out = server;
    return ASSAY_OK;
}

const struct node_listeners *
node_server_listeners(const struct node_server *server)
{
    return server == NULL ? NULL : server->listeners;
}

void node_server_close(struct node_server *server,
                       struct node_sockets *kept_out)
{
    if (server == NULL) {
        return;
    }
    if (server->has_thread) {
        atomic_store(&server->is_stopping, true);
        (void)eventfd_write(server->wake_fd, 1);
        ASSAY_CHECK(uv_thread_join(&server->thread) == 0);
    }
    if (kept_out != NULL &&
        node_listeners_copy(server->listeners, kept_out->fds) == ASSAY_OK) {
        kept_out->count = node_listeners_count(server->listeners);
    }
    node_listeners_close(server->listeners);
    close_if_open((uv_handle_t *)&server->poll);
    close_if_open((uv_handle_t *)&server->sweep);
    node_front_free(server->front);
    close_if_open((uv_handle_t *)&server->wake);
    ASSAY_CHECK(uv_run(&server->loop, UV_RUN_DEFAULT) == 0);
    ASSAY_CHECK(uv_loop_close(&server->loop) == 0);
    system_files_close(server->wake_fd);
    free(server);
}
