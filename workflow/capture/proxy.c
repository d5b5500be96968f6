/* SPDX-License-Identifier: Apache-2.0 */
#include "proxy.h"

#include "public_address.h"

#include "system/files.h"
#include "system/process.h"

#include <arpa/inet.h>
#include <errno.h>
#include <jansson.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/time.h>
#include <unistd.h>

/* As many as Chromium opens at most. */
#define CONNECTIONS_MAX 256

/* How long an address may stay silent before the name's next one is tried. */
#define NEXT_ADDRESS_S 3

/* Pages full of advertisements ask a few hundred. */
#define HOSTS_MAX 10000

#define HOST_POLL_MS 10
#define PIECE_SIZE 16384

enum {
    SOCKS_VERSION = 5,
    SOCKS_CONNECT = 1,
    SOCKS_NAME = 3,
    SOCKS_FAILURE = 1
};

enum news_kind { NEWS_CONNECTED, NEWS_REFUSED, NEWS_OVER_LIMIT };

/* From the proxy to the process that started it. */
struct news {
    uint8_t kind;
    char address[FMT_HTTP_SERVER_MAX];
};

struct server {
    bool allows_private;
    int news_fd;
    atomic_size_t connection_count;
    atomic_size_t size;
    pthread_mutex_t hosts_lock;
    json_t *hosts; /* Its keys are the allowed hosts. */
};

struct connection {
    struct server *server;
    int browser;
    size_t size;
    char host[UINT8_MAX + 1];
    char port[sizeof("65535")];
};

static void tell(const struct server *server, enum news_kind kind,
                 const struct sockaddr *address)
{
    struct news news = {.kind = (uint8_t)kind};

    if (address != NULL) {
        capture_address_name(address, news.address, sizeof(news.address));
    }
    (void)send(server->news_fd, &news, sizeof(news), MSG_NOSIGNAL);
}

static bool receive(int fd, void *out, size_t len)
{
    return len > 0 && recv(fd, out, len, MSG_WAITALL) == (ssize_t)len;
}

static bool send_all(int fd, const uint8_t *data, size_t len)
{
    return system_files_write(fd, (struct assay_bytes){data, len}) == ASSAY_OK;
}

/* Chromium sends every host as a name, also one that is written in numbers. */
static bool read_request(struct connection *connection)
{
    static const uint8_t no_login[] = {SOCKS_VERSION, 0};
    static const uint8_t request[] = {SOCKS_VERSION, SOCKS_CONNECT, 0,
                                      SOCKS_NAME};
    uint8_t in[UINT8_MAX];
    int fd = connection->browser;

    if (!receive(fd, in, 2) || in[0] != SOCKS_VERSION ||
        !receive(fd, in, in[1]) || !send_all(fd, no_login, sizeof(no_login))) {
        return false;
    }
    if (!receive(fd, in, sizeof(request) + 1) ||
        memcmp(in, request, sizeof(request)) != 0 ||
        !receive(fd, connection->host, in[sizeof(request)]) ||
        !receive(fd, in, 2)) {
        return false;
    }
    (void)snprintf(connection->port, sizeof(connection->port), "%u",
                   (unsigned)(uint16_t)(in[0] * 256U + in[1]));
    return true;
}

static int connect_to(const struct addrinfo *address)
{
    struct timeval wait = {.tv_sec =
                               address->ai_next != NULL ? NEXT_ADDRESS_S : 0};
    int fd = socket(address->ai_family, SOCK_STREAM, 0);

    if (fd < 0) {
        return -1;
    }
    (void)setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof(wait));
    if (connect(fd, address->ai_addr, address->ai_addrlen) != 0) {
        (void)close(fd);
        return -1;
    }
    wait.tv_sec = 0;
    (void)setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof(wait));
    return fd;
}

/* The socket to the web server; -1 if there is none. */
static int dial(const struct connection *connection)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
                                   .ai_flags = AI_NUMERICSERV};
    const struct server *server = connection->server;
    const struct sockaddr *refused = NULL;
    struct addrinfo *list = NULL;
    int fd = -1;

    if (getaddrinfo(connection->host, connection->port, &hints, &list) != 0) {
        return -1;
    }
    for (const struct addrinfo *at = list; fd < 0 && at != NULL;
         at = at->ai_next) {
        if (server->allows_private || capture_address_is_public(at->ai_addr)) {
            fd = connect_to(at);
        } else {
            refused = at->ai_addr;
        }
    }
    if (fd >= 0 || refused != NULL) {
        tell(server, fd >= 0 ? NEWS_CONNECTED : NEWS_REFUSED, refused);
    }
    freeaddrinfo(list);
    return fd;
}

static bool pass_on(struct connection *connection, int from, int to)
{
    uint8_t piece[PIECE_SIZE];
    ssize_t got = recv(from, piece, sizeof(piece), 0);

    if (got <= 0) {
        return false;
    }
    connection->size += (size_t)got;
    if (atomic_fetch_add(&connection->server->size, (size_t)got) >
            CAPTURE_PROXY_SIZE_MAX ||
        connection->size > CAPTURE_FETCH_SIZE_MAX) {
        tell(connection->server, NEWS_OVER_LIMIT, NULL);
        return false;
    }
    return send_all(to, piece, (size_t)got);
}

static void relay(struct connection *connection, int web)
{
    struct pollfd ends[] = {{connection->browser, POLLIN, 0}, {web, POLLIN, 0}};

    while (poll(ends, 2, -1) > 0) {
        for (size_t i = 0; i < 2; i++) {
            if (ends[i].revents != 0 &&
                !pass_on(connection, ends[i].fd, ends[1 - i].fd)) {
                return;
            }
        }
    }
}

/* A connection can be here before the report of its request. */
static bool wait_until_allowed(const struct connection *connection)
{
    struct server *server = connection->server;
    struct pollfd browser = {connection->browser, POLLIN, 0};
    bool is_allowed = false;

    do {
        (void)pthread_mutex_lock(&server->hosts_lock);
        is_allowed = json_object_get(server->hosts, connection->host) != NULL;
        (void)pthread_mutex_unlock(&server->hosts_lock);
    } while (!is_allowed && poll(&browser, 1, HOST_POLL_MS) == 0);
    return is_allowed;
}

static void *serve_connection(void *context)
{
    struct connection *connection = context;
    int web = read_request(connection) && wait_until_allowed(connection)
                  ? dial(connection)
                  : -1;
    /* The reply names our end of the connection as 0.0.0.0, port 0. */
    const uint8_t reply[10] = {SOCKS_VERSION,
                               (uint8_t)(web < 0 ? SOCKS_FAILURE : 0), 0, 1};

    if (send_all(connection->browser, reply, sizeof(reply)) && web >= 0) {
        relay(connection, web);
    }
    system_files_close(web);
    system_files_close(connection->browser);
    connection->server->connection_count--;
    free(connection);
    return NULL;
}

static void take_connection(struct server *server, int fd)
{
    struct connection *connection = calloc(1, sizeof(*connection));
    pthread_t thread;

    if (++server->connection_count <= CONNECTIONS_MAX && connection != NULL &&
        fd >= 0) {
        connection->server = server;
        connection->browser = fd;
        if (pthread_create(&thread, NULL, serve_connection, connection) == 0) {
            (void)pthread_detach(thread);
            return;
        }
    }
    server->connection_count--;
    system_files_close(fd);
    free(connection);
}

/* False when the process that started the proxy is gone. */
static bool take_host(struct server *server)
{
    char host[UINT8_MAX + 1] = "";

    if (recv(server->news_fd, host, UINT8_MAX, 0) <= 0) {
        return false;
    }
    (void)pthread_mutex_lock(&server->hosts_lock);
    if (json_object_size(server->hosts) < HOSTS_MAX) {
        (void)json_object_set_new(server->hosts, host, json_true());
    }
    (void)pthread_mutex_unlock(&server->hosts_lock);
    return true;
}

/* The proxy's process has its listener as its input, and the socket for news as
 * its output. */
static int serve(void *allows_private)
{
    struct server server = {.allows_private = *(bool *)allows_private,
                            .news_fd = STDOUT_FILENO,
                            .hosts_lock = PTHREAD_MUTEX_INITIALIZER,
                            .hosts = json_object()};
    struct pollfd ends[] = {{STDIN_FILENO, POLLIN, 0},
                            {STDOUT_FILENO, POLLIN, 0}};

    while (poll(ends, 2, -1) > 0 &&
           (ends[1].revents == 0 || take_host(&server))) {
        if (ends[0].revents != 0) {
            take_connection(&server, accept(STDIN_FILENO, NULL, NULL));
        }
    }
    _exit(0); /* Its threads still use server. */
}

static int listen_on_loopback(unsigned *port_out)
{
    union {
        struct sockaddr_in v4;
        struct sockaddr any;
    } address = {
        .v4 = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}}};
    socklen_t len = sizeof(address.v4);
    int fd = socket(AF_INET, SOCK_STREAM, 0);

    if (fd < 0 || bind(fd, &address.any, len) != 0 ||
        listen(fd, CONNECTIONS_MAX) != 0 ||
        getsockname(fd, &address.any, &len) != 0) {
        system_files_close(fd);
        return -1;
    }
    *port_out = ntohs(address.v4.sin_port);
    return fd;
}

bool capture_proxy_open(bool allows_private, struct capture_proxy *proxy_out)
{
    unsigned port = 0;
    int ends[2] = {-1, -1};
    int listener = listen_on_loopback(&port);
    pid_t pid = -1;

    if (listener >= 0 && socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends) == 0) {
        pid = system_process_start(
            &(struct system_process){.fds = {listener, ends[1], STDERR_FILENO},
                                     .fd_count = 3,
                                     .is_detached = true,
                                     .in_child = serve,
                                     .context = &allows_private});
    }
    system_files_close(listener);
    system_files_close(ends[1]);
    if (pid < 0) {
        system_files_close(ends[0]);
        return false;
    }
    *proxy_out =
        (struct capture_proxy){.pid = pid, .port = port, .news_fd = ends[0]};
    return true;
}

void capture_proxy_allow(const struct capture_proxy *proxy,
                         struct assay_bytes host)
{
    if (host.len > 0 && host.len <= UINT8_MAX) {
        (void)send(proxy->news_fd, host.data, host.len, MSG_NOSIGNAL);
    }
}

bool capture_proxy_update(struct capture_proxy *proxy)
{
    struct news news;

    for (;;) {
        ssize_t got = recv(proxy->news_fd, &news, sizeof(news), MSG_DONTWAIT);

        if (got != (ssize_t)sizeof(news)) {
            return got < 0 && errno == EAGAIN;
        }
        proxy->was_used |= news.kind == NEWS_CONNECTED;
        proxy->is_over_limit |= news.kind == NEWS_OVER_LIMIT;
        if (news.kind == NEWS_REFUSED) {
            proxy->refused_count++;
            memcpy(proxy->refused, news.address, sizeof(proxy->refused));
        }
    }
}

void capture_proxy_close(struct capture_proxy *proxy)
{
    if (proxy->pid > 0) {
        (void)system_process_stop(proxy->pid, SIGKILL);
        (void)close(proxy->news_fd);
        proxy->pid = 0;
    }
}
