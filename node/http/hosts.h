/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hosts.h - the names that the server answers to. A page of another site could
 * otherwise reach it under that site's own name (DNS rebinding).
 */
#ifndef ASSAY_NODE_HTTP_HOSTS_H
#define ASSAY_NODE_HTTP_HOSTS_H

#include "../config/config.h"
#include "web/request.h"

/* Whether NAME or NAME:PORT is configured, is the loopback, or is the address
 * that the client has connected to. */
bool node_hosts_have(const struct node_config_http *config,
                     struct assay_bytes host, const char *own_address);

/* Whether a request came to a former name, and there is another to lead to. */
bool node_hosts_is_former(const struct node_config_http *config,
                          struct web_pairs headers);

/* Whether a browser sent the request on behalf of another site. */
bool node_hosts_is_cross_site(const struct node_config_http *config,
                              struct assay_bytes host,
                              struct web_pairs headers);

#endif
