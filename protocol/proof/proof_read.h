/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_read.h - reads a proof's file into a set. Not installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_PROOF_READ_H
#define ASSAY_PROTOCOL_PROOF_PROOF_READ_H

#include "proof_set.h"

/*
 * Adds the file's records and steps to a set that was just begun, and finishes
 * it. Each record is opened: form, signature, key, the hash of its body. The
 * subject must be of the kind, unless that is 0. The set borrows from the file.
 * The first fault ends it all: see proof.h.
 */
ASSAY_MUST_CHECK
enum assay_err assay_proof_read(struct assay_bytes file, enum assay_kind kind,
                                struct assay_proof_set *set,
                                struct assay_id *subject_out,
                                struct assay_fault *fault_out);

#endif
