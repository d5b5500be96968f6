/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proofs.h - takes in the proof of a change that this ledger lacks, and notes
 * the change as awaited (../teams/awaited.h).
 *
 * Whoever sends a proof can leave records out of it, but can forge none. So a
 * proof only adds entries, or ends one by a signed retraction or revocation,
 * and each entry is checked against the revocations that the ledger holds. Only
 * records that are held get an entry, which bounds the disk's use, and never
 * those of the ledger's own teams. The proof is kept without its bodies, for
 * the peers that got the record from here, and for a desk's file. Not
 * installed.
 */
#ifndef ASSAY_STORE_TRANSFER_PROOFS_H
#define ASSAY_STORE_TRANSFER_PROOFS_H

#include "../ledger.h"
#include "../view.h"
#include "protocol/proof/changes.h"

/* Adds the number of changed entries to *count. The thread must have no view.
 * The batch's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_proofs_take(struct store_ledger *ledger,
                                 const struct assay_proof *proof,
                                 uint64_t now_s, size_t *count);

/* The kept proof of an entry that is in force, which the view lends. The view's
 * errors; ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_proofs_find(struct store_view *view,
                                 const struct assay_id *on, bool is_takedown,
                                 struct assay_bytes *file_out);

#endif
