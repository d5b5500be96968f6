/* SPDX-License-Identifier: Apache-2.0 */
#include "endpoint.h"

#include "formats/text/characters.h"
#include "protocol/check.h"
#include "store/url/split.h"

#include <stdio.h>

static enum assay_err refuse(const char *rule, struct assay_fault *fault_out)
{
    if (fault_out != NULL) {
        *fault_out = (struct assay_fault){0, rule};
    }
    return ASSAY_E_MALFORMED;
}

static bool is_in(char letter, const char *set)
{
    return letter != '\0' && strchr(set, letter) != NULL;
}

/* What a host name is made of; a resolver judges the rest. */
#define NAME_LETTERS                                                           \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._"

static bool is_host(struct assay_bytes host, bool is_bracketed)
{
    if (host.len == 0 || host.len > NODE_HOST_MAX) {
        return false;
    }
    for (size_t i = 0; i < host.len; i++) {
        char letter = (char)host.data[i];

        if (!is_in(letter, NAME_LETTERS) &&
            !(is_bracketed && is_in(letter, ":%"))) {
            return false;
        }
    }
    return true;
}

static bool read_port(struct assay_bytes text, bool zero_port,
                      uint16_t *port_out)
{
    uint64_t port = 0;

    if (!fmt_chars_number(text, 5, &port) || port > UINT16_MAX ||
        (port == 0 && !zero_port)) {
        return false;
    }
    *port_out = (uint16_t)port;
    return true;
}

/* Where the last colon is; text.len where there is none. */
static size_t last_colon(struct assay_bytes text)
{
    for (size_t at = text.len; at > 0; at--) {
        if (text.data[at - 1] == ':') {
            return at - 1;
        }
    }
    return text.len;
}

enum assay_err node_endpoint_parse(struct assay_bytes text, bool zero_port,
                                   struct node_endpoint *endpoint_out,
                                   struct assay_fault *fault_out)
{
    size_t colon = last_colon(text);
    struct assay_bytes host = {text.data, colon};
    bool is_bracketed = false;
    uint16_t port = 0;

    if (colon == text.len) {
        return refuse("needs a port, as in HOST:PORT", fault_out);
    }
    if (host.len >= 2 && host.data[0] == '[' &&
        host.data[host.len - 1] == ']') {
        is_bracketed = true;
        host = (struct assay_bytes){host.data + 1, host.len - 2};
    }
    if (!is_host(host, is_bracketed)) {
        return refuse("must have a host name, an IPv4 address or an IPv6 "
                      "address in brackets before the port",
                      fault_out);
    }
    struct assay_bytes digits = {text.data + colon + 1, text.len - colon - 1};
    if (!read_port(digits, zero_port, &port)) {
        return refuse(zero_port ? "must end with a port from 0 to 65535"
                                : "must end with a port from 1 to 65535",
                      fault_out);
    }
    memset(endpoint_out, 0, sizeof(*endpoint_out));
    memcpy(endpoint_out->host, host.data, host.len);
    endpoint_out->port = port;
    return ASSAY_OK;
}

enum assay_err node_id_parse(struct assay_bytes text, struct assay_key *id_out,
                             struct assay_fault *fault_out)
{
    struct assay_id_prefix prefix;

    if (assay_id_parse(text, &prefix, fault_out) != ASSAY_OK) {
        return refuse("is not a node id. Node ids start with node1", fault_out);
    }
    if (prefix.type != ASSAY_ID_NODE || prefix.bit_count != 256) {
        return refuse("is not a complete node id. Node ids start with node1",
                      fault_out);
    }
    memcpy(id_out->bytes, prefix.bytes, sizeof(id_out->bytes));
    return ASSAY_OK;
}

static uint16_t usual_port(const struct node_address *address)
{
    return address->way == NODE_BY_HTTPS ? 443 : 80;
}

/* The folder goes into a request as it is. */
static bool read_folder(struct assay_bytes path, struct node_address *address)
{
    if (path.len > 0 && path.data[path.len - 1] == '/') {
        path.len--;
    }
    if (path.len >= NODE_FOLDER_MAX) {
        return false;
    }
    for (size_t i = 0; i < path.len; i++) {
        if (!is_in((char)path.data[i], NAME_LETTERS "/~%!$&'()*+,;=:@")) {
            return false;
        }
    }
    if (path.len > 0) {
        memcpy(address->folder, path.data, path.len);
        address->folder[path.len] = '/';
    }
    return true;
}

static enum assay_err read_room(struct assay_bytes text,
                                struct node_address *address,
                                struct assay_fault *fault_out)
{
    const struct store_url url = store_url_split(text);
    const bool has_port = last_colon(url.host) < url.host.len &&
                          url.host.data[url.host.len - 1] != ']';
    char endpoint[NODE_ENDPOINT_TEXT_MAX + sizeof(":443")];

    address->way =
        url.scheme.len == strlen("https://") ? NODE_BY_HTTPS : NODE_BY_HTTP;
    if (url.user.len > 0 || url.rest.len > url.path.len + 1 ||
        url.host.len >= NODE_ENDPOINT_TEXT_MAX ||
        !read_folder(url.path, address)) {
        return refuse("must end with the address of a room, as in "
                      "https://HOST/FOLDER/",
                      fault_out);
    }
    size_t len = url.host.len;

    memcpy(endpoint, url.host.data, len);
    if (!has_port) {
        len += (size_t)snprintf(endpoint + len, sizeof(endpoint) - len, ":%u",
                                (unsigned)usual_port(address));
    }
    return node_endpoint_parse((struct assay_bytes){(uint8_t *)endpoint, len},
                               false, &address->at, fault_out);
}

enum assay_err node_address_parse(struct assay_bytes text,
                                  struct node_address *address_out,
                                  struct assay_fault *fault_out)
{
    const uint8_t *at = text.len == 0 ? NULL : memchr(text.data, '@', text.len);
    struct assay_key node;

    if (at == NULL) {
        return refuse("must have the form NODE@HOST:PORT or NODE@https://HOST/",
                      fault_out);
    }
    size_t len = (size_t)(at - text.data);
    if (node_id_parse((struct assay_bytes){text.data, len}, &node, fault_out) !=
        ASSAY_OK) {
        return refuse("must begin with a complete node id, as in "
                      "node1...@HOST:PORT",
                      fault_out);
    }
    return node_address_place(&node,
                              (struct assay_bytes){at + 1, text.len - len - 1},
                              address_out, fault_out);
}

enum assay_err node_address_place(const struct assay_key *node,
                                  struct assay_bytes text,
                                  struct node_address *address_out,
                                  struct assay_fault *fault_out)
{
    struct node_address address = {.node = *node};
    const enum assay_err err =
        store_url_begins(text, 0)
            ? read_room(text, &address, fault_out)
            : node_endpoint_parse(text, false, &address.at, fault_out);

    if (err == ASSAY_OK) {
        *address_out = address;
    }
    return err;
}

void node_endpoint_format(const struct node_endpoint *endpoint,
                          char text_out[NODE_ENDPOINT_TEXT_MAX])
{
    bool has_colon = strchr(endpoint->host, ':') != NULL;
    int len = snprintf(text_out, NODE_ENDPOINT_TEXT_MAX, "%s%s%s:%u",
                       has_colon ? "[" : "", endpoint->host,
                       has_colon ? "]" : "", (unsigned)endpoint->port);

    ASSAY_CHECK(len > 0 && len < NODE_ENDPOINT_TEXT_MAX);
}

void node_address_format_host(const struct node_address *address,
                              char text_out[NODE_ENDPOINT_TEXT_MAX])
{
    node_endpoint_format(&address->at, text_out);
    if (address->at.port == usual_port(address)) {
        text_out[last_colon(assay_bytes_of(text_out))] = '\0';
    }
}

void node_address_format_place(const struct node_address *address,
                               char text_out[NODE_PLACE_TEXT_MAX])
{
    char host[NODE_ENDPOINT_TEXT_MAX];

    if (address->way == NODE_BY_TCP) {
        node_endpoint_format(&address->at, text_out);
        return;
    }
    node_address_format_host(address, host);
    (void)snprintf(text_out, NODE_PLACE_TEXT_MAX, "%s://%s/%s",
                   address->way == NODE_BY_HTTPS ? "https" : "http", host,
                   address->folder);
}

void node_address_format(const struct node_address *address,
                         char text_out[NODE_ADDRESS_TEXT_MAX])
{
    char id[ASSAY_ID_TEXT_MAX];
    char at[NODE_PLACE_TEXT_MAX];

    assay_id_format(ASSAY_ID_NODE, address->node.bytes, id);
    node_address_format_place(address, at);
    int len = snprintf(text_out, NODE_ADDRESS_TEXT_MAX, "%s@%s", id, at);
    ASSAY_CHECK(len > 0 && (size_t)len < NODE_ADDRESS_TEXT_MAX);
}
