/* SPDX-License-Identifier: Apache-2.0 */
/*
 * invitation.h - how a team comes to be hosted. Errors are the batch's and the
 * keyring's. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_INVITATION_H
#define ASSAY_STORE_TEAMS_INVITATION_H

#include "access_entries.h"
#include "hosted.h"

/* Hosts a team, or changes its state. A team that is new here is at home if no
 * other team is, and else a guest: is_guest is ignored. */
ASSAY_MUST_CHECK
enum assay_err store_invitation_host(struct store_ledger *ledger,
                                     struct store_batch *batch,
                                     struct store_hosting hosting);

/* Uses up a code that store_access_find has filled in, and hosts the team. */
ASSAY_MUST_CHECK
enum assay_err store_invitation_redeem(struct store_ledger *ledger,
                                       struct store_batch *batch,
                                       const struct store_access *code,
                                       const struct assay_id *team);

#endif
