/* SPDX-License-Identifier: Apache-2.0 */
/*
 * known.h - the nodes that the ledger's desks work with, over time.
 *
 * A node that has left the list stays for a moment, so that it gets the record
 * that says why.
 */
#ifndef ASSAY_NODE_PEERS_KNOWN_H
#define ASSAY_NODE_PEERS_KNOWN_H

#include "../config/endpoint.h"
#include "protocol/buffer.h"
#include "store/teams/known_nodes.h"

/* Begin with zeros. */
struct node_known {
    struct store_known_nodes nodes;
    struct store_known_nodes leaving;
    uint64_t leave_ms; /* When these go. */
};

/* Takes a new list. False if it is the same. */
bool node_known_replace(struct node_known *known,
                        struct store_known_nodes nodes, uint64_t now_ms);

/* Drops the leaving nodes if their time has come, and says whether it did. */
bool node_known_expire(struct node_known *known, uint64_t now_ms);

/* When it will; UINT64_MAX: never. */
uint64_t node_known_due_ms(const struct node_known *known);

bool node_known_has(const struct node_known *known,
                    const struct assay_key *node);

/* Then its records also come through other allies. */
bool node_known_is_only_ally(const struct node_known *known,
                             const struct assay_key *node);

/* Whether it is a node of the list that should be connected directly. */
bool node_known_is_partner(const struct node_known *known,
                           const struct assay_key *node);

/* Whether the list has an address of a node only as a remembered desk peer. */
bool node_known_is_only_remembered(const struct node_known *known,
                                   const struct assay_key *node);

/* Adds the allies to a buffer of struct assay_ally, each once. */
void node_known_list_allies(const struct node_known *known,
                            struct assay_buffer *allies);

/* Reads an entry's address. False if it has none. */
bool node_known_read(const struct store_known_node *node, bool allows_private,
                     struct node_address *address_out);

/* Where to dial a node of the list; its addresses take turns. False if it has
 * none. */
bool node_known_address(const struct node_known *known,
                        const struct assay_key *key, size_t turn,
                        bool allows_private, struct node_address *address_out);

/* How long to wait before a node is dialled again that has been away since
 * since_ms, with jitter. Somebody may be waiting for a partner to accept. */
uint64_t node_known_rest_ms(uint64_t since_ms, uint64_t now_ms);

void node_known_clear(struct node_known *known);

#endif
