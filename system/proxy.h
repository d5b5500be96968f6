/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proxy.h - which proxy a connection goes through. This is the one rule, for
 * the HTTP client and for nodes; docs/reference/settings.md states it.
 */
#ifndef ASSAY_SYSTEM_PROXY_H
#define ASSAY_SYSTEM_PROXY_H

#include "protocol/bytes.h"

/* A node sets this variable from its configuration. */
#define SYSTEM_PROXY_VARIABLE "ASSAY_PROXY"

#define SYSTEM_PROXY_FORM "http://[USER:PASSWORD@]HOST:PORT"

/* Of a host name, and of a user with a password, with the final zero. */
#define SYSTEM_PROXY_TEXT_SIZE 254

struct system_proxy {
    char host[SYSTEM_PROXY_TEXT_SIZE]; /* Without brackets. */
    uint16_t port;
    char login[SYSTEM_PROXY_TEXT_SIZE]; /* USER:PASSWORD, decoded. */
};

/* Reads SYSTEM_PROXY_FORM. The scheme and the port may be left out. */
bool system_proxy_parse(struct assay_bytes text,
                        struct system_proxy *proxy_out);

/* The variables that may name a connection's proxy. Each scope adds to the one
 * before it, and the first variable that is set counts. */
enum system_proxy_scope {
    SYSTEM_PROXY_NEVER,
    SYSTEM_PROXY_OWN,      /* $ASSAY_PROXY. */
    SYSTEM_PROXY_STANDARD, /* $https_proxy, or $http_proxy without TLS. */
    SYSTEM_PROXY_ANY       /* $all_proxy. */
};

struct system_proxy_choice {
    const char *address; /* Borrowed from the environment. NULL: no proxy. */
    bool is_own;         /* It comes from SYSTEM_PROXY_VARIABLE. */
};

/* The proxy for a host, which has no brackets; none if $no_proxy lists it. */
struct system_proxy_choice system_proxy_choose(enum system_proxy_scope scope,
                                               const char *host, bool has_tls);

/* Whether a list as in $no_proxy has the host, a domain above it, or "*"; for a
 * host in numbers, also a network such as 10.0.0.0/8. The list may be NULL. */
bool system_proxy_list_has(const char *list, const char *host);

/* Behind a proxy, public names often have no address here. Whether such a name
 * may be left to the proxy: not one that only private networks use. */
bool system_proxy_may_look_up(const char *host);

#endif
