/* SPDX-License-Identifier: Apache-2.0 */
/*
 * first_sync.h - makes a new member's ledger a node of the desk.
 */
#ifndef ASSAY_CLI_PARTNERS_FIRST_SYNC_H
#define ASSAY_CLI_PARTNERS_FIRST_SYNC_H

#include "../write/signer.h"
#include "store/teams/desk_peers.h"

/* Syncs with one node, and then opens the ledger for writing. Whatever fails
 * was said. */
enum cli_exit cli_first_sync_with(struct cli_context *context,
                                  const struct cli_args *args,
                                  const struct assay_key *node,
                                  const char *place);

/* Trusts the team, fetches its records from the peer, adds this node to the
 * desk, and tells the peer. The signer has the member's key, unlocked or not,
 * and gets its grant. It can be repeated. Whatever fails was said. */
enum cli_exit cli_first_sync(struct cli_context *context,
                             const struct cli_args *args,
                             const struct store_desk_peer *peer,
                             struct cli_signer *signer);

#endif
