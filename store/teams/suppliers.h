/* SPDX-License-Identifier: Apache-2.0 */
/*
 * suppliers.h - which peers bring the logs of the trusted teams (PROTOCOL 5.9).
 * Whoever has compared ledgers with a peer notes it in a memo, so that is known
 * without a node, too. Without the memo, rooms are asked until the next
 * comparison. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_SUPPLIERS_H
#define ASSAY_STORE_TEAMS_SUPPLIERS_H

#include "../ledger.h"
#include "protocol/buffer.h"

struct store_supplier {
    struct assay_key node;
    struct assay_id team; /* Zeros only say that the node has been compared. */
    uint64_t time_s;
};

/* Fills an empty array with the entries of the last day. */
void store_suppliers_load(struct store_ledger *ledger, uint64_t now_s,
                          struct assay_buffer *suppliers);

/* Replaces a node's entries by those for an array of ids; nullptr forgets it.
 */
void store_suppliers_note(struct store_ledger *ledger, uint64_t now_s,
                          const struct assay_key *node,
                          const struct assay_buffer *teams);

#endif
