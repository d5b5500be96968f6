/* SPDX-License-Identifier: Apache-2.0 */
/*
 * network.h - a range of IP addresses, such as 10.0.0.0/8, or a single one.
 */
#ifndef ASSAY_NODE_CONFIG_NETWORK_H
#define ASSAY_NODE_CONFIG_NETWORK_H

#include "protocol/bytes.h"

/* IPv4 addresses are mapped to ::ffff:0:0/96 (RFC 4291). */
struct node_network {
    uint8_t bytes[16];
    uint8_t bit_count;
};

/* Reads ADDRESS or ADDRESS/BITS. */
bool node_network_parse(struct assay_bytes text,
                        struct node_network *network_out);

bool node_network_is_v4(const struct node_network *network);

bool node_network_has(const struct node_network *network,
                      const uint8_t address[16]);

#endif
