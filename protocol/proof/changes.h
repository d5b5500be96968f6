/* SPDX-License-Identifier: Apache-2.0 */
/*
 * changes.h - what a proof shows that a team has done to a record of its own
 * (docs/engineers/protocol.md section 5.7). Only envelopes are needed. Minor
 * edits are no changes, but what happens to them counts for the record. Not
 * installed.
 */
#ifndef ASSAY_PROTOCOL_PROOF_CHANGES_H
#define ASSAY_PROTOCOL_PROOF_CHANGES_H

#include "../buffer.h"
#include "proof.h"

/* The weakest first. The numbers are stored. */
enum assay_proved_level {
    ASSAY_PROVED_NONE,
    ASSAY_PROVED_AMENDED,  /* Superseded, and the bodies have one rating. */
    ASSAY_PROVED_REPLACED, /* Superseded otherwise, reworded or withdrawn. */
    ASSAY_PROVED_REMOVED,  /* Erased or blacked out, or it has fallen. */
    ASSAY_PROVED_TAKEN_DOWN
};

struct assay_proved_change {
    enum assay_proved_level level;
    const struct assay_record *cause; /* Lives as long as the proof. */
};

/* As assay_proof_open, but assay_proof_claim may give a record of any kind.
 * (proof.c) */
ASSAY_MUST_CHECK
enum assay_err assay_proof_open_any(struct assay_bytes file,
                                    struct assay_proof **proof_out);

/* Adds a record's changes to an array. A record also seems to have fallen if
 * the proof only lacks a path, so the caller must check that. */
void assay_proof_changes(const struct assay_proof *proof,
                         const struct assay_record *record,
                         struct assay_buffer *changes);

/* Whether a proof has a takedown, and shows that an editor has undone it. */
bool assay_proof_undoes(const struct assay_proof *proof,
                        const struct assay_id *takedown);

/* Adds to an empty buffer the proof without bodies, with a record as its
 * subject. Other teams' records stay out. ASSAY_E_LIMIT if it is longer than
 * len_max; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err assay_proof_strip(const struct assay_proof *proof,
                                 const struct assay_record *subject,
                                 size_t len_max, struct assay_buffer *file);

#endif
