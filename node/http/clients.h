/* SPDX-License-Identifier: Apache-2.0 */
/*
 * clients.h - who sent a request, and how many each client may send. A client
 * is an IPv4 address or an IPv6 network of 64 bits. For one thread.
 */
#ifndef ASSAY_NODE_HTTP_CLIENTS_H
#define ASSAY_NODE_HTTP_CLIENTS_H

#include "../config/config.h"
#include "web/request.h"

/* Clients that meet in a slot share its allowance. */
#define NODE_CLIENTS_SLOTS 65536

/* Anybody can have a form stored. So each client may post this many at once,
 * and one a minute after that. */
#define NODE_CLIENTS_FORMS 10

/* A client may save up the requests of so many seconds. */
#define NODE_CLIENTS_BURST_S 10

/* Begins as zeros, with a random secret and a configuration. */
struct node_clients {
    uint8_t secret[16];
    const struct node_config_http *config;
    /* When a slot has its whole allowance again. */
    uint64_t requests_us[NODE_CLIENTS_SLOTS];
    uint64_t forms_us[NODE_CLIENTS_SLOTS];
    size_t sending_bytes[NODE_CLIENTS_SLOTS]; /* Of replies on their way. */
};

/* Reads an address, with or without a port. */
bool node_clients_host(struct assay_bytes address,
                       struct node_network *host_out);

/* A number for the client at an address. 0 stands for a trusted proxy, which
 * has no limits of its own. */
uint64_t node_clients_at(const struct node_clients *clients,
                         struct assay_bytes address);

/* The client that a trusted proxy names in X-Forwarded-For; 0 if none. */
uint64_t node_clients_forwarded(const struct node_clients *clients,
                                struct web_pairs headers);

/* That client's address; false if there is none that can be read. */
bool node_clients_forwarded_host(const struct node_clients *clients,
                                 struct web_pairs headers,
                                 struct node_network *host_out);

/* Counts a request. False: the client has to wait. */
bool node_clients_allow(struct node_clients *clients, uint64_t client,
                        bool is_form, uint64_t now_us);

/* After how many seconds a client that has to wait is allowed again. */
unsigned node_clients_wait_s(const struct node_clients *clients,
                             uint64_t client, bool is_form, uint64_t now_us);

#endif
