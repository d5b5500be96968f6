/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_receipts.h - the receipts in a proof (docs/engineers/records.md
 * section 14.3). Not installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_PROOF_RECEIPTS_H
#define ASSAY_PROTOCOL_PROOF_PROOF_RECEIPTS_H

#include "../receipts/witness.h"
#include "proof.h"
#include "proof_write.h"

/* Moves to the next receipt; begin with a cursor of 0. *is_sound_out is false,
 * and the testimony unusable, if it is malformed or its signature is wrong. */
bool assay_proof_next_receipt(const struct assay_proof *proof, size_t *cursor,
                              struct assay_testimony *testimony_out,
                              bool *is_sound_out);

/* Writes the part of a whole receipt that picks chooses. */
void assay_proof_write_receipt(
    struct assay_proof_writer *writer, const struct assay_testimony *testimony,
    bool (*picks)(void *context, const struct assay_id *id), void *context);

#endif
