/* SPDX-License-Identifier: Apache-2.0 */
/*
 * web_proxy.h - the HTTP proxy through which a network reaches the internet.
 *
 * The proxy connects for us, so the rules of public_address.h can't be applied
 * to the connection. They are applied to what the name stands for here.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_WEB_PROXY_H
#define ASSAY_WORKFLOW_CAPTURE_WEB_PROXY_H

#include "protocol/bytes.h"
#include "system/libcurl.h"

/* The variable that names the proxy for pages and links. A node sets it from
 * its configuration. */
#define CAPTURE_WEB_PROXY_VARIABLE "ASSAY_PROXY"

#define CAPTURE_WEB_PROXY_FORM "http://[USER:PASSWORD@]HOST:PORT"

/* Of a host name, and of a user with a password, with the final zero. */
#define CAPTURE_WEB_PROXY_TEXT_SIZE 254

struct capture_web_proxy {
    char host[CAPTURE_WEB_PROXY_TEXT_SIZE]; /* Without brackets. */
    uint16_t port;
    char login[CAPTURE_WEB_PROXY_TEXT_SIZE]; /* USER:PASSWORD, decoded. */
};

/* Reads CAPTURE_WEB_PROXY_FORM. The scheme and the port may be left out. */
bool capture_web_proxy_parse(struct assay_bytes text,
                             struct capture_web_proxy *proxy_out);

/* Whether a list as in $no_proxy has the host, or a domain above it, or "*". */
bool capture_web_proxy_list_has(const char *list, const char *host);

/* The same for the environment's own list. */
bool capture_web_proxy_is_bypassed(const char *host);

/* Behind a proxy, public names often have no address here. Whether such a name
 * may be left to the proxy: not one that only private networks use. */
bool capture_web_proxy_may_look_up(const char *host);

/* Sends a request to a server that the operator has named through that proxy,
 * if there is one, and trusts $SSL_CERT_FILE. False without memory. */
bool capture_web_proxy_set(const struct system_curl *lib, CURL *curl);

#endif
