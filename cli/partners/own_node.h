/* SPDX-License-Identifier: Apache-2.0 */
/*
 * own_node.h - this ledger's node, and its desks' contacts. Whatever fails was
 * said.
 */
#ifndef ASSAY_CLI_PARTNERS_OWN_NODE_H
#define ASSAY_CLI_PARTNERS_OWN_NODE_H

#include "../write/signer.h"

/* A server's ledger has no member's key. */
bool cli_own_node_has_keys(struct cli_context *context);

/* cli_signer_choose_for, with a team's id. */
enum cli_exit cli_own_node_signer(struct cli_context *context,
                                  const struct assay_id *team, const char *key,
                                  struct cli_signer *signer_out);

/* Its key is made now if no node has run here. */
enum cli_exit cli_own_node_find(struct cli_context *context,
                                struct assay_key *key_out);

/* Makes a node a desk node of the signer's team, at an address if one is given,
 * unless it is that; then *record_out stays. The signer is unlocked if that is
 * needed. No view may be open. */
enum cli_exit cli_own_node_name(struct cli_context *context,
                                struct cli_signer *signer,
                                const struct assay_key *node,
                                struct assay_bytes address,
                                struct assay_id *record_out);

/* The same for this ledger's node. */
enum cli_exit cli_own_node_add(struct cli_context *context,
                               struct cli_signer *signer,
                               struct assay_id *record_out);

/* The contact of an own team, at its server or else at this node. If the team
 * has not added this node, a key of this ledger signs that first. No view may
 * be open. */
enum cli_exit cli_own_node_contact(struct cli_context *context,
                                   const struct assay_id *team,
                                   json_t **contact_out);

#endif
