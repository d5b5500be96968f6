/* SPDX-License-Identifier: Apache-2.0 */
#include "front.h"

#include "../net/net.h"
#include "../process/clock.h"
#include "lanes.h"

#include <fcntl.h>
#include <microhttpd.h>
#include <stdlib.h>
#include <sys/eventfd.h>

/* The library's memory for a connection. It holds the longest head, a second
 * copy of its cookies, an entry for each header, parameter and cookie, and the
 * head of the reply. That leaves room for 200 cookies; browsers keep up to 180
 * for a site. The library touches all of it, so it should be no larger. */
#define CONNECTION_BYTES ((size_t)64 << 10)
#define ENTRY_BYTES 64
#define REPLY_HEAD_BYTES 4096

/* Connections that were cut, and that the library has not closed yet. */
#define CLOSING_MAX 16

/* The library takes three rounds from a reply to the next request. If it still
 * has work then, new connections and timers get their turn first. */
#define ROUNDS_MAX 3

struct node_front {
    struct MHD_Daemon *daemon;
    int wake_fd;
    struct node_connections connections;
    struct node_exchanges exchanges;
};

/* NULL if there was no memory for it. */
static struct node_exchange *exchange_of(struct MHD_Connection *handle)
{
    return MHD_get_connection_info(handle, MHD_CONNECTION_INFO_SOCKET_CONTEXT)
        ->socket_context;
}

static struct node_exchange *begin_connection(struct node_front *front,
                                              struct MHD_Connection *handle)
{
    struct node_exchange *exchange = calloc(1, sizeof(*exchange));
    const int fd =
        MHD_get_connection_info(handle, MHD_CONNECTION_INFO_CONNECTION_FD)
            ->connect_fd;
    struct sockaddr_storage own = {.ss_family = AF_UNSPEC};
    socklen_t own_len = sizeof(own);
    struct node_endpoint peer;

    if (exchange == NULL) {
        (void)shutdown(fd, SHUT_RDWR);
        return NULL;
    }
    (void)getsockname(fd, (struct sockaddr *)&own, &own_len);
    node_net_endpoint((struct sockaddr *)&own, &exchange->own_end);
    node_net_endpoint(
        MHD_get_connection_info(handle, MHD_CONNECTION_INFO_CLIENT_ADDRESS)
            ->client_addr,
        &peer);
    (void)node_clients_host(assay_bytes_of(peer.host), &exchange->from);
    exchange->all = &front->exchanges;
    exchange->handle = handle;
    exchange->connection = (struct node_connection){
        .fd = fd,
        .client = node_clients_at(&front->exchanges.clients,
                                  assay_bytes_of(peer.host)),
        .since_ms = node_clock_ms()};
    node_connections_add(&front->connections, &exchange->connection);
    return exchange;
}

/* The library calls this before it closes a descriptor. */
static void on_change(void *context, struct MHD_Connection *handle,
                      void **socket_context,
                      enum MHD_ConnectionNotificationCode code)
{
    struct node_front *front = context;
    struct node_exchange *exchange = *socket_context;

    if (code == MHD_CONNECTION_NOTIFY_STARTED) {
        *socket_context = begin_connection(front, handle);
    } else if (exchange != NULL) {
        node_exchange_reset(exchange);
        node_connections_remove(&front->connections, &exchange->connection);
        free(exchange);
    }
}

/* Only here does the library show the target before decoding it. */
static void *on_target(void *context, const char *target,
                       struct MHD_Connection *handle)
{
    struct node_exchange *exchange = exchange_of(handle);

    (void)context;
    if (exchange != NULL) {
        free(exchange->request.target);
        exchange->request.target = strdup(target == NULL ? "" : target);
    }
    return exchange;
}

static bool has_room_for_reply(struct MHD_Connection *handle)
{
    const union MHD_ConnectionInfo *head = MHD_get_connection_info(
        handle, MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE);
    const char *cookies =
        MHD_lookup_connection_value(handle, MHD_HEADER_KIND, "Cookie");
    const int entry_count = MHD_get_connection_values(
        handle, MHD_HEADER_KIND | MHD_COOKIE_KIND | MHD_GET_ARGUMENT_KIND, NULL,
        NULL);

    return head == NULL || head->header_size + assay_bytes_of(cookies).len +
                                   (size_t)entry_count * ENTRY_BYTES <=
                               CONNECTION_BYTES - REPLY_HEAD_BYTES;
}

/* The library closes the connection without a word if a reply doesn't fit. */
static void refuse_directly(const struct node_exchange *exchange)
{
    static const char reply[] =
        "HTTP/1.1 431 Request Header Fields Too Large\r\n"
        "Connection: close\r\nContent-Length: 0\r\n\r\n";

    (void)send(exchange->connection.fd, reply, sizeof(reply) - 1,
               MSG_NOSIGNAL | MSG_DONTWAIT);
}

/* NOLINTNEXTLINE(readability-function-size): the library's signature. */
static enum MHD_Result on_request(void *context, struct MHD_Connection *handle,
                                  const char *url, const char *method,
                                  const char *version, const char *upload,
                                  size_t *upload_len, void **state)
{
    struct node_exchange *exchange = *state;
    const struct assay_bytes piece = {(const uint8_t *)upload, *upload_len};

    (void)context;
    (void)url;
    (void)version;
    *upload_len = 0;
    if (exchange == NULL) {
        return MHD_NO;
    }
    if (exchange->step == NODE_AT_HEAD && !has_room_for_reply(handle)) {
        refuse_directly(exchange);
        return MHD_NO;
    }
    return node_exchange_step(exchange, method, piece) ? MHD_YES : MHD_NO;
}

static void on_completed(void *context, struct MHD_Connection *handle,
                         void **exchange, enum MHD_RequestTerminationCode code)
{
    (void)context;
    (void)handle;
    (void)code;
    if (*exchange != NULL) {
        node_exchange_reset(*exchange);
    }
}

static struct MHD_Daemon *start_daemon(struct node_front *front,
                                       const struct node_config_http *config)
{
    return MHD_start_daemon(
        MHD_USE_EPOLL | MHD_USE_NO_LISTEN_SOCKET | MHD_ALLOW_SUSPEND_RESUME |
            MHD_ALLOW_UPGRADE,
        0, NULL, NULL, on_request, NULL, MHD_OPTION_CONNECTION_LIMIT,
        (unsigned)config->connections_max + CLOSING_MAX,
        MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)config->request_s,
        MHD_OPTION_CONNECTION_MEMORY_LIMIT, CONNECTION_BYTES,
        MHD_OPTION_NOTIFY_CONNECTION, on_change, front,
        MHD_OPTION_URI_LOG_CALLBACK, on_target, NULL,
        MHD_OPTION_NOTIFY_COMPLETED, on_completed, NULL, MHD_OPTION_END);
}

struct node_front *node_front_new(const struct node_site *site, int wake_fd)
{
    struct node_front *front = calloc(1, sizeof(*front));

    if (front == NULL) {
        return NULL;
    }
    struct node_exchanges *all = &front->exchanges;

    front->wake_fd = wake_fd;
    front->connections.config = site->config;
    TAILQ_INIT(&front->connections.list);
    all->site = *site;
    all->connections = &front->connections;
    all->clients.config = site->config;
    node_random(all->clients.secret, sizeof(all->clients.secret));
    node_random(all->cache.secret, sizeof(all->cache.secret));
    TAILQ_INIT(&all->at_work);
    all->compressors = node_compressors_new();
    front->daemon = start_daemon(front, site->config);
    if (all->compressors == NULL || front->daemon == NULL ||
        node_lanes_start(all, wake_fd) != ASSAY_OK) {
        node_front_free(front);
        return NULL;
    }
    return front;
}

int node_front_fd(struct node_front *front)
{
    return MHD_get_daemon_info(front->daemon, MHD_DAEMON_INFO_EPOLL_FD)
        ->epoll_fd;
}

void node_front_add(struct node_front *front, const uv_tcp_t *tcp)
{
    struct sockaddr_storage address = {.ss_family = AF_UNSPEC};
    int len = (int)sizeof(address);
    uv_os_fd_t fd = -1;

    if (uv_fileno((const uv_handle_t *)tcp, &fd) != 0 ||
        uv_tcp_getpeername(tcp, (struct sockaddr *)&address, &len) != 0) {
        return;
    }
    fd = fcntl(fd, F_DUPFD_CLOEXEC, 0);
    if (fd >= 0) {
        /* The library closes the copy, even if it refuses the connection. */
        (void)MHD_add_connection(front->daemon, fd, (struct sockaddr *)&address,
                                 (socklen_t)len);
    }
    node_front_run(front);
}

void node_front_run(struct node_front *front)
{
    MHD_UNSIGNED_LONG_LONG wait_ms = 0;

    node_lanes_dispatch(&front->exchanges, false);
    for (int round = 0; round < ROUNDS_MAX; round++) {
        (void)MHD_run(front->daemon);
        node_lanes_dispatch(&front->exchanges, false);
        if (MHD_get_timeout(front->daemon, &wait_ms) != MHD_YES ||
            wait_ms > 0) {
            return;
        }
    }
    (void)eventfd_write(front->wake_fd, 1);
}

bool node_front_sweep(struct node_front *front)
{
    node_connections_sweep(&front->connections, node_clock_ms());
    node_cache_sweep(&front->exchanges.cache, node_clock_ms());
    node_lanes_sweep(&front->exchanges, node_clock_ms());
    node_front_run(front);
    return !TAILQ_EMPTY(&front->connections.list);
}

void node_front_free(struct node_front *front)
{
    if (front == NULL) {
        return;
    }
    node_lanes_stop(&front->exchanges);
    if (front->daemon != NULL) {
        /* A few rounds send the last replies. The library must not be stopped
         * while a connection waits for a worker. */
        for (int round = 0; round < 4; round++) {
            (void)MHD_run(front->daemon);
            node_lanes_dispatch(&front->exchanges, true);
        }
        MHD_stop_daemon(front->daemon);
    }
    node_cache_sweep(&front->exchanges.cache, UINT64_MAX);
    node_compressors_free(front->exchanges.compressors);
    free(front);
}
