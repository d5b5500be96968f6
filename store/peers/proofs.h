/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proofs.h - takes in the proof of a change that this ledger lacks, and notes
 * the change as awaited (../teams/awaited.h).
 *
 * Whoever sends a proof can leave records out of it, but can forge none. So a
 * proof only adds entries, or undoes a takedown by its signed retraction, and
 * each entry is checked against the revocations that the ledger holds. Only
 * records that are held get an entry, which bounds the disk's use, and never
 * those of the ledger's own teams. The proof is kept without its bodies, for
 * the peers that got the record from here. Not installed.
 */
#ifndef ASSAY_STORE_PEERS_PROOFS_H
#define ASSAY_STORE_PEERS_PROOFS_H

#include "../ledger.h"
#include "protocol/proof/changes.h"

struct store_proof_source {
    /* The team at whose own room it was fetched; or NULL. Only from there does
     * the end of a grant undo an entry, since others may have left out a path.
     */
    const struct assay_id *room_of;
    uint64_t now_s;
};

/* Adds the number of changed entries to *count. The thread must have no view.
 * The batch's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_proofs_take(struct store_ledger *ledger,
                                 const struct assay_proof *proof,
                                 struct store_proof_source source,
                                 size_t *count);

#endif
