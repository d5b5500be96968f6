/* SPDX-License-Identifier: Apache-2.0 */
/*
 * prove_receipts.h - the receipts that go into a proof. Errors are the
 * view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_PROVE_RECEIPTS_H
#define ASSAY_STORE_TRANSFER_PROVE_RECEIPTS_H

#include "../lsn_set.h"
#include "../receipts/witnesses.h"
#include "protocol/proof/proof_write.h"

/* Notes the witnesses of those records that have their body, and adds the desk
 * records that name the witnesses. The caller clears parts in any case. */
ASSAY_MUST_CHECK
enum assay_err store_prove_gather_receipts(struct store_witness_search *search,
                                           struct store_lsn_set *records,
                                           struct assay_buffer *parts);

/* Writes each of their receipts once, cut down to these records. */
ASSAY_MUST_CHECK
enum assay_err store_prove_write_receipts(struct store_view *view,
                                          const struct assay_buffer *parts,
                                          struct assay_proof_writer *writer);

#endif
