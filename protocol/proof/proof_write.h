/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_write.h - writes a proof's file, item by item, into the caller's
 * memory. What does not fit shows at the end. Not installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_PROOF_WRITE_H
#define ASSAY_PROTOCOL_PROOF_PROOF_WRITE_H

#include "../cbor.h"
#include "../record/record.h"

struct assay_proof_writer {
    struct assay_cbor_writer out;
    uint64_t record_count;
};

void assay_proof_write_begin(struct assay_proof_writer *writer, uint8_t *data,
                             size_t cap, const struct assay_id *claim);
void assay_proof_write_record(struct assay_proof_writer *writer,
                              const struct assay_record *record);

/* Begins a path of step_count steps that leads up from below, a record of the
 * log of log's author. log is any record of that log but its first. */
void assay_proof_write_path(struct assay_proof_writer *writer,
                            const struct assay_record *log,
                            const struct assay_id *below, size_t step_count);

/* The next step: a record that names below, the one before it, in prev. */
void assay_proof_write_step(struct assay_proof_writer *writer,
                            const struct assay_record *record,
                            const struct assay_id *below);

/* Begins an item. The caller writes its value. */
void assay_proof_write_word(struct assay_cbor_writer *out, const char *word);

/* ASSAY_E_LIMIT where it did not fit. */
ASSAY_MUST_CHECK
enum assay_err assay_proof_write_end(struct assay_proof_writer *writer,
                                     struct assay_bytes *file_out);

#endif
