/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof.h - the proof of a claim as the public gets it: the records that the
 * room shows, and the passages around their quotes (RECORDS 10).
 */
#ifndef ASSAY_WEB_ROOM_PROOF_H
#define ASSAY_WEB_ROOM_PROOF_H

#include "present/readers/visit.h"
#include "protocol/buffer.h"

#define WEB_PROOF_MEDIA_TYPE "application/cbor-seq"

/* Adds the proof to out. ASSAY_E_NOT_FOUND if the room shows no such claim,
 * ASSAY_E_LIMIT if the proof is too long; the visit's errors. */
ASSAY_MUST_CHECK
enum assay_err web_proof_make(struct present_visit *visit,
                              const struct assay_id *claim,
                              struct assay_buffer *out);

/* The same for a claim that the room no longer shows because its key has ended:
 * its envelope, and what ended the key. */
ASSAY_MUST_CHECK
enum assay_err web_proof_make_revocation(struct present_visit *visit,
                                         const struct assay_id *claim,
                                         struct assay_buffer *out);

/* The same for a claim that its own team has taken down: envelopes, and no
 * words of the check. */
ASSAY_MUST_CHECK
enum assay_err web_proof_make_takedown(struct present_visit *visit,
                                       const struct assay_id *claim,
                                       struct assay_buffer *out);

/* The same for the name and the texts of a team. */
ASSAY_MUST_CHECK
enum assay_err web_proof_make_team(struct present_visit *visit,
                                   const struct assay_id *team,
                                   struct assay_buffer *out);

/* The proof, without words, of what a record's own team has done to it.
 * ASSAY_E_NOT_FOUND unless the room may have shown the record. */
ASSAY_MUST_CHECK
enum assay_err web_proof_make_change(struct present_visit *visit,
                                     const struct assay_id *id,
                                     struct assay_buffer *out);

#endif
