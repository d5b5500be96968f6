/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proxy.h - the browser's only way to the network: a SOCKS5 proxy (RFC 1928) on
 * the loopback. It serves only the hosts that were allowed, looks names up
 * itself, judges each address that it connects to (public_address.h), and
 * counts what passes.
 *
 * The proxy is a process of its own, so that it can be ended in the middle of a
 * look-up. It also ends when this process does.
 */
#ifndef ASSAY_WORKFLOW_CAPTURE_PROXY_H
#define ASSAY_WORKFLOW_CAPTURE_PROXY_H

#include "fetch.h"

#include <sys/types.h>

/* For a page with all its parts. One connection may carry
 * CAPTURE_FETCH_SIZE_MAX. */
#define CAPTURE_PROXY_SIZE_MAX ((uint64_t)256 * 1024 * 1024)

struct capture_proxy {
    pid_t pid; /* 0: not running. */
    unsigned port;
    int news_fd; /* Can be read when capture_proxy_update has something to do.
                  */
    bool was_used;
    bool is_over_limit;
    size_t refused_count;
    char refused[FMT_HTTP_SERVER_MAX]; /* The last address that was refused. */
};

/* False, with errno, if the system has no socket or process to give. */
bool capture_proxy_open(bool allows_private, struct capture_proxy *proxy_out);

/* host has no port and no brackets. A connection to any other host waits,
 * without a look-up, until that host is allowed or the browser gives up. */
void capture_proxy_allow(const struct capture_proxy *proxy,
                         struct assay_bytes host);

/* Takes what the proxy has told since; false if it has ended. */
bool capture_proxy_update(struct capture_proxy *proxy);

void capture_proxy_close(struct capture_proxy *proxy);

#endif
