/* SPDX-License-Identifier: Apache-2.0 */
#include "upgrade.h"

#include "protocol/check.h"
#include "redirect.h"

#include <sodium.h>
#include <stdio.h>

#define LOGIN_SIZE                                                             \
    sodium_base64_ENCODED_LEN(SYSTEM_PROXY_TEXT_SIZE,                          \
                              sodium_base64_VARIANT_ORIGINAL)

static int write_tunnel_request(struct node_upgrade *upgrade)
{
    const char *login = upgrade->proxy->login;
    char at[NODE_ENDPOINT_TEXT_MAX];
    char encoded[LOGIN_SIZE];

    node_endpoint_format(&upgrade->address->at, at);
    (void)sodium_bin2base64(encoded, sizeof(encoded), (const uint8_t *)login,
                            strlen(login), sodium_base64_VARIANT_ORIGINAL);
    return snprintf(upgrade->head, sizeof(upgrade->head),
                    "CONNECT %s HTTP/1.1\r\nHost: %s\r\n%s%s%s\r\n", at, at,
                    login[0] == '\0' ? "" : "Proxy-Authorization: Basic ",
                    encoded, login[0] == '\0' ? "" : "\r\n");
}

static int write_websocket_request(struct node_upgrade *upgrade)
{
    char host[NODE_ENDPOINT_TEXT_MAX];

    node_address_format_host(upgrade->address, host);
    node_websocket_new_key(upgrade->key);
    return snprintf(upgrade->head, sizeof(upgrade->head),
                    "GET /%s" NODE_WEBSOCKET_PATH " HTTP/1.1\r\n"
                    "Host: %s\r\n"
                    "User-Agent: assayd/" ASSAY_VERSION "\r\n"
                    "Connection: Upgrade\r\n"
                    "Upgrade: websocket\r\n"
                    "Sec-WebSocket-Version: 13\r\n"
                    "Sec-WebSocket-Protocol: " NODE_WEBSOCKET_PROTOCOL "\r\n"
                    "Sec-WebSocket-Key: %s\r\n\r\n",
                    upgrade->address->folder, host, upgrade->key);
}

static bool has_response(const struct node_upgrade *upgrade)
{
    return upgrade->response_len >= 4 &&
           memcmp(upgrade->head + upgrade->response_len - 4, "\r\n\r\n", 4) ==
               0;
}

/* Sends a request and reads the head of its response, byte by byte, since what
 * follows is not ours. */
static int ask(struct node_upgrade *upgrade,
               int (*write_request)(struct node_upgrade *upgrade))
{
    uint8_t *head = (uint8_t *)upgrade->head;
    ssize_t len = 0;

    if (upgrade->request_len == 0) {
        len = write_request(upgrade);
        ASSAY_CHECK(len > 0 && len < NODE_UPGRADE_HEAD_MAX);
        upgrade->request_len = (size_t)len;
        upgrade->sent_len = 0;
        upgrade->response_len = 0;
    }
    while (len >= 0 && upgrade->sent_len < upgrade->request_len) {
        len = node_socket_send(
            &upgrade->socket,
            (struct assay_bytes){head + upgrade->sent_len,
                                 upgrade->request_len - upgrade->sent_len});
        upgrade->sent_len += len > 0 ? (size_t)len : 0;
    }
    while (len >= 0 && !has_response(upgrade)) {
        len = upgrade->response_len == NODE_UPGRADE_HEAD_MAX
                  ? UV_EMSGSIZE
                  : node_socket_receive(&upgrade->socket,
                                        head + upgrade->response_len, 1);
        upgrade->response_len += len > 0;
    }
    return len < 0 ? (int)len : 0;
}

static struct assay_bytes response_of(const struct node_upgrade *upgrade)
{
    return (struct assay_bytes){(const uint8_t *)upgrade->head,
                                upgrade->response_len};
}

static const char *advice_for(unsigned status)
{
    switch (status) {
    case 407:
        return ": it needs a valid user name and password";
    case 426:
        return ": it has to pass on the headers Upgrade and Connection";
    case 502:
    case 503:
    case 504:
        return ": nothing answers behind it";
    default:
        return "";
    }
}

static int refuse(const struct node_upgrade *upgrade, int number,
                  struct node_failure *failure_out)
{
    const bool is_proxy = upgrade->step == NODE_UPGRADE_TUNNEL;
    const char *who = is_proxy ? "the proxy" : "the web server";
    const unsigned status = node_websocket_status(response_of(upgrade));

    failure_out->reason = is_proxy ? STORE_PEER_PROXY : STORE_PEER_NO_WEBSOCKET;
    if (status >= 502 && status <= 504) {
        failure_out->reason = STORE_PEER_UNREACHABLE;
    }
    if (number != 0 || status == 0) {
        (void)snprintf(failure_out->text, sizeof(failure_out->text),
                       "%s gave no HTTP answer: %s", who,
                       uv_strerror(number != 0 ? number : UV_EPROTO));
    } else {
        (void)snprintf(failure_out->text, sizeof(failure_out->text),
                       "%s answered %u instead of opening a %s%s", who, status,
                       is_proxy ? "tunnel" : "WebSocket", advice_for(status));
    }
    return UV_EPROTO;
}

static int run_step(struct node_upgrade *upgrade,
                    struct node_failure *failure_out)
{
    const bool is_tunnel = upgrade->step == NODE_UPGRADE_TUNNEL;

    if (upgrade->step == NODE_UPGRADE_TLS) {
        return upgrade->address->way != NODE_BY_HTTPS
                   ? 0
                   : node_socket_secure(&upgrade->socket, upgrade->authorities,
                                        upgrade->address->at.host, failure_out);
    }
    if (is_tunnel && upgrade->proxy == NULL) {
        return 0;
    }
    const int number = ask(upgrade, is_tunnel ? write_tunnel_request
                                              : write_websocket_request);

    if (number == UV_EAGAIN) {
        return number;
    }
    const struct assay_bytes response = response_of(upgrade);
    const bool is_agreed =
        is_tunnel ? node_websocket_status(response) / 100 == 2
                  : node_websocket_is_accepted(response, upgrade->key);

    return number == 0 && is_agreed ? 0 : refuse(upgrade, number, failure_out);
}

int node_upgrade_run(struct node_upgrade *upgrade,
                     struct node_failure *failure_out)
{
    for (; upgrade->step != NODE_UPGRADE_DONE; upgrade->step++) {
        const int number = run_step(upgrade, failure_out);

        if (number != 0) {
            return number;
        }
        upgrade->request_len = 0;
    }
    return 0;
}

struct assay_bytes node_upgrade_location(const struct node_upgrade *upgrade)
{
    return upgrade->step == NODE_UPGRADE_WEBSOCKET && has_response(upgrade)
               ? node_redirect_location(response_of(upgrade))
               : (struct assay_bytes){NULL, 0};
}

bool node_upgrade_has_moved(const struct node_upgrade *upgrade)
{
    const unsigned status = node_websocket_status(response_of(upgrade));

    return status == 301 || status == 308;
}
