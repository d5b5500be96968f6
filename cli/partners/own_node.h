/* SPDX-License-Identifier: Apache-2.0 */
/*
 * own_node.h - this ledger's node, and its desks' contacts. Whatever fails was
 * said.
 */
#ifndef ASSAY_CLI_PARTNERS_OWN_NODE_H
#define ASSAY_CLI_PARTNERS_OWN_NODE_H

#include "../write/signer.h"

/* Its key is made now if no node has run here. */
enum cli_exit cli_own_node_find(struct cli_context *context,
                                struct assay_key *key_out);

/* Makes the node a desk node of the signer's team, unless it is one; then
 * *record_out stays. The signer is unlocked if that is needed. No view may be
 * open. */
enum cli_exit cli_own_node_add(struct cli_context *context,
                               struct cli_signer *signer,
                               struct assay_id *record_out);

/* The contact of an own team. If the team has not added the node, a key of this
 * ledger signs that first. No view may be open. */
enum cli_exit cli_own_node_contact(struct cli_context *context,
                                   const struct assay_id *team,
                                   json_t **contact_out);

#endif
