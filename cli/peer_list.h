/* SPDX-License-Identifier: Apache-2.0 */
/*
 * peer_list.h - what the running node says of its peers, and whose they are.
 */
#ifndef ASSAY_CLI_PEER_LIST_H
#define ASSAY_CLI_PEER_LIST_H

#include "client.h"
#include "protocol/buffer.h"

/* Asks for the peers, each of which visit may borrow. */
enum cli_exit cli_peers_each(struct cli_client *client,
                             void (*visit)(void *context,
                                           const struct assay_control_peer *),
                             void *context);

/* Being asked for its peers makes the node compare with those that may lack
 * something. This waits two seconds at most for these comparisons to end. If
 * is_taken_out is not NULL, it also ends when one peer that takes our checks is
 * in step, and says whether there is one. */
enum cli_exit cli_peers_await(struct cli_client *client, bool *is_taken_out);

/* The names of the desks that nodes belong to. Begin with zeros. */
struct cli_node_names {
    struct assay_buffer entries;
    struct assay_buffer texts;
    struct assay_buffer parted; /* Of keys. */
};

/* Finds the nodes of the partners, the allies and the followed teams, and none
 * if the ledger can't be read. The context's ledger must not be open. */
void cli_node_names_read(const struct cli_context *context,
                         struct cli_node_names *names);

/* The name of a node's next desk; begin with a cursor of 0. False at the end.
 */
bool cli_node_names_next(const struct cli_node_names *names,
                         const struct assay_key *node, size_t *cursor,
                         struct assay_bytes *name_out);

/* Whether a node's desk has ended its partnership with one of ours. */
bool cli_node_names_has_parted(const struct cli_node_names *names,
                               const struct assay_key *node);

void cli_node_names_clear(struct cli_node_names *names);

#endif
