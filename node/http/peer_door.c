/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Behind a trusted web server, the limit of connections for each address
 * applies to the client in X-Forwarded-For.
 */
#include "peer_door.h"

#include "../net/websocket.h"

#include <fcntl.h>
#include <microhttpd.h>
#include <strings.h>

static bool header_is(const struct node_request *request, const char *name,
                      const char *value)
{
    const char *found = web_pairs_get(request->web.headers, name);

    return found != NULL && strcasecmp(found, value) == 0;
}

/* Every room of a server has the door, so only the last part counts. */
bool node_peer_door_is_asked(const struct node_request *request)
{
    const char *last = strrchr(request->web.path, '/');

    return node_request_is_get(request) && last != NULL &&
           strcmp(last + 1, NODE_WEBSOCKET_PATH) == 0 &&
           web_pairs_get(request->web.headers, "Sec-WebSocket-Key") != NULL;
}

/* NOLINTNEXTLINE(readability-function-size): the library's signature. */
static void on_upgraded(void *context, struct MHD_Connection *handle,
                        void *request, const char *early, size_t early_len,
                        MHD_socket fd,
                        struct MHD_UpgradeResponseHandle *upgrade)
{
    const struct node_exchange *exchange = context;
    const struct node_site *site = &exchange->all->site;
    /* A client has to wait for the reply before it sends frames. */
    const int copy = early_len > 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, 0);

    (void)handle;
    (void)request;
    (void)early;
    (void)MHD_upgrade_action(upgrade, MHD_UPGRADE_ACTION_CLOSE);
    if (copy >= 0) {
        site->take_peer(site->context, copy, &exchange->from);
    }
}

static void find_client(struct node_exchange *exchange)
{
    struct node_network host;

    if (exchange->connection.client == 0 &&
        node_clients_forwarded_host(&exchange->all->clients,
                                    exchange->request.web.headers, &host)) {
        exchange->from = host;
    }
}

struct node_refusal node_peer_door_open(struct node_exchange *exchange)
{
    const struct node_request *request = &exchange->request;
    const struct web_pairs headers = request->web.headers;
    char accept[NODE_WEBSOCKET_ACCEPT_SIZE];

    /* Else any page could use its visitors to reach nodes behind firewalls. */
    if (web_pairs_get(headers, "Origin") != NULL ||
        exchange->all->site.take_peer == NULL) {
        return (struct node_refusal){403, "This address is for nodes."};
    }
    if (!header_is(request, "Upgrade", "websocket") ||
        !header_is(request, "Sec-WebSocket-Version", "13") ||
        !node_websocket_accept(web_pairs_get(headers, "Sec-WebSocket-Key"),
                               accept)) {
        return (struct node_refusal){
            426, "This address needs a WebSocket. A proxy has to pass on the "
                 "headers Upgrade and Connection, with HTTP/1.1."};
    }
    find_client(exchange);
    struct MHD_Response *response =
        MHD_create_response_for_upgrade(on_upgraded, exchange);
    const bool is_queued =
        response != NULL &&
        MHD_add_response_header(response, "Upgrade", "websocket") == MHD_YES &&
        MHD_add_response_header(response, "Sec-WebSocket-Accept", accept) ==
            MHD_YES &&
        (!header_is(request, "Sec-WebSocket-Protocol",
                    NODE_WEBSOCKET_PROTOCOL) ||
         MHD_add_response_header(response, "Sec-WebSocket-Protocol",
                                 NODE_WEBSOCKET_PROTOCOL) == MHD_YES) &&
        MHD_queue_response(exchange->handle, MHD_HTTP_SWITCHING_PROTOCOLS,
                           response) == MHD_YES;

    if (response != NULL) {
        MHD_destroy_response(response);
    }
    return is_queued ? (struct node_refusal){0, NULL} : node_refusal_busy();
}
