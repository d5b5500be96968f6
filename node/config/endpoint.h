/* SPDX-License-Identifier: Apache-2.0 */
/*
 * endpoint.h - addresses as people write them: HOST:PORT, or NODE@HOST:PORT
 * where only that node may answer. NODE@https://HOST[:PORT]/[FOLDER/] is a node
 * that is reached by a WebSocket at its room's address.
 *
 * HOST is a name (RFC 1123), an IPv4 address, or an IPv6 address in brackets,
 * which may have a zone: [fe80::1%eth0]:7117 (RFC 3986, RFC 6874). A zone is an
 * interface of this machine, so such an address is of no use to others.
 */
#ifndef ASSAY_NODE_CONFIG_ENDPOINT_H
#define ASSAY_NODE_CONFIG_ENDPOINT_H

#include "protocol/bytes.h"
#include "protocol/err.h"
#include "protocol/id.h"

/* RFC 1035: a name is at most 253 characters of text. */
#define NODE_HOST_MAX 253

/* Host in brackets, a colon, five digits and a final zero. */
#define NODE_ENDPOINT_TEXT_MAX (NODE_HOST_MAX + 9)

/* The path of a room, with room for "desks/TEAM/" behind a long folder. */
#define NODE_FOLDER_MAX 255

/* An endpoint, or a room's address. */
#define NODE_PLACE_TEXT_MAX                                                    \
    (sizeof("https://") + NODE_ENDPOINT_TEXT_MAX + NODE_FOLDER_MAX)

/* An id, "@" and a place. */
#define NODE_ADDRESS_TEXT_MAX (ASSAY_ID_TEXT_MAX + NODE_PLACE_TEXT_MAX)

struct node_endpoint {
    char host[NODE_HOST_MAX + 1]; /* Without brackets. */
    uint16_t port;
};

enum node_way { NODE_BY_TCP, NODE_BY_HTTP, NODE_BY_HTTPS };

/* A node by its key and where it listens. */
struct node_address {
    struct assay_key node;
    struct node_endpoint at;
    char folder[NODE_FOLDER_MAX + 1]; /* Of a room: empty, or as "checks/". */
    uint8_t way;                      /* enum node_way */
    /* A stranger chose the address, so it may lead only to the public internet
     * (workflow/capture/public_address.h). No part of the text. */
    bool only_public;
};

/* Reads HOST:PORT. With zero_port, port 0 is allowed: any that is free.
 * ASSAY_E_MALFORMED with the rule that is broken. */
ASSAY_MUST_CHECK
enum assay_err node_endpoint_parse(struct assay_bytes text, bool zero_port,
                                   struct node_endpoint *endpoint_out,
                                   struct assay_fault *fault_out);

/* Reads a whole node1... id. ASSAY_E_MALFORMED. */
ASSAY_MUST_CHECK
enum assay_err node_id_parse(struct assay_bytes text, struct assay_key *id_out,
                             struct assay_fault *fault_out);

/* Reads NODE@HOST:PORT or NODE@URL. ASSAY_E_MALFORMED. */
ASSAY_MUST_CHECK
enum assay_err node_address_parse(struct assay_bytes text,
                                  struct node_address *address_out,
                                  struct assay_fault *fault_out);

/* Reads what follows the "@", for a node that is known. ASSAY_E_MALFORMED. */
ASSAY_MUST_CHECK
enum assay_err node_address_place(const struct assay_key *node,
                                  struct assay_bytes text,
                                  struct node_address *address_out,
                                  struct assay_fault *fault_out);

/* Writes HOST:PORT, in brackets where the host has a colon. */
void node_endpoint_format(const struct node_endpoint *endpoint,
                          char text_out[NODE_ENDPOINT_TEXT_MAX]);

/* Writes the host of a room as a URL has it: without the usual port. */
void node_address_format_host(const struct node_address *address,
                              char text_out[NODE_ENDPOINT_TEXT_MAX]);

/* Writes what follows the "@". */
void node_address_format_place(const struct node_address *address,
                               char text_out[NODE_PLACE_TEXT_MAX]);

/* Writes NODE@HOST:PORT or NODE@URL. */
void node_address_format(const struct node_address *address,
                         char text_out[NODE_ADDRESS_TEXT_MAX]);

static inline bool node_endpoint_equal(const struct node_endpoint *a,
                                       const struct node_endpoint *b)
{
    return a->port == b->port && strcmp(a->host, b->host) == 0;
}

/* The same node at the same place, under the same rules. */
static inline bool node_address_equal(const struct node_address *a,
                                      const struct node_address *b)
{
    return assay_key_equal(&a->node, &b->node) && a->way == b->way &&
           node_endpoint_equal(&a->at, &b->at) &&
           strcmp(a->folder, b->folder) == 0 &&
           a->only_public == b->only_public;
}

#endif
