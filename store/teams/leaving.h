/* SPDX-License-Identifier: Apache-2.0 */
/*
 * leaving.h - the alliances and partners that this ledger's desks have left by
 * a signed separation, and whom a node can tell of that. Errors are the view's,
 * the keyring's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_LEAVING_H
#define ASSAY_STORE_TEAMS_LEAVING_H

#include "known_nodes.h"

struct store_leaving {
    uint64_t lsn;        /* Of the separation. */
    uint64_t received_s; /* When it came into this ledger. */
    bool is_partner;
    /* Those of the partner, or of the keeper and then the other members. The
     * caller frees the list. */
    struct store_known_nodes nodes;
    size_t keeper_count; /* How many are the keeper's or the partner's. */
};

/* Moves to the next one after leaving->lsn that came after a time, but none
 * whose desk is off the roster already. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_leaving_next(struct store_ledger *ledger, uint64_t since_s,
                                  struct store_leaving *leaving);

#endif
