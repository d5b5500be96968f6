/* SPDX-License-Identifier: Apache-2.0 */
/*
 * prove.h - makes the proof of a claim: a small file to show
 * (docs/engineers/records.md, section 10). protocol/proof/proof.h checks one.
 */
#ifndef ASSAY_STORE_TRANSFER_PROVE_H
#define ASSAY_STORE_TRANSFER_PROVE_H

#include "../view.h"

struct store_proof {
    uint8_t *bytes; /* The file. */
    size_t len;
    uint64_t record_count;
    uint64_t step_count; /* Records of which only a hash's input is there. */
};

/*
 * Makes the proof of what the view shows of a claim. ASSAY_E_NOT_FOUND where
 * the claim is not held, ASSAY_E_AUTH where the id is not a claim's,
 * ASSAY_E_LIMIT where the proof would be longer than ASSAY_PROOF_MAX, as that
 * of a revoked key's long log without links back may be; the view's errors,
 * ASSAY_E_NOMEM. Clear it afterwards.
 */
ASSAY_MUST_CHECK
enum assay_err store_prove(struct store_view *view,
                           const struct assay_id *claim,
                           struct store_proof *proof_out);

struct store_prove_options {
    /* Picks the evidence. What picked records name or need comes anyway. */
    struct store_filter filter;
    /* May write items after a record. Gets the filter's context; may be NULL.
     */
    void (*add_items)(void *context, const struct assay_record *record,
                      struct assay_cbor_writer *out);
    /* Whose receipts it has, and whose rooms it names for a second opinion. */
    const struct assay_id *teams;
    size_t team_count;
    const struct assay_id *desk; /* Whose check it shows; may be NULL. */
};

/* The same with options. */
ASSAY_MUST_CHECK
enum assay_err store_prove_with(struct store_view *view,
                                const struct assay_id *claim,
                                const struct store_prove_options *options,
                                struct store_proof *proof_out);

/* The same for a desk record: what protocol/proof/contact.h checks. */
ASSAY_MUST_CHECK
enum assay_err store_prove_contact(struct store_view *view,
                                   const struct assay_id *desk,
                                   struct store_proof *proof_out);

/* The same for a team's name and texts (records.md, section 10.6). */
ASSAY_MUST_CHECK
enum assay_err store_prove_team(struct store_view *view,
                                const struct assay_id *team,
                                struct store_proof *proof_out);

/* Proves only that a claim's own team has taken it down; ASSAY_E_NOT_FOUND if
 * it has not. It has the bodies that the view gives, so pass a room's. */
ASSAY_MUST_CHECK
enum assay_err store_prove_takedown(struct store_view *view,
                                    const struct assay_id *claim,
                                    struct store_proof *proof_out);

/* Proves, without any body, what a record's team has done to it: what
 * protocol/proof/changes.h reads. ASSAY_E_NOT_FOUND for a draft. */
ASSAY_MUST_CHECK
enum assay_err store_prove_change(struct store_view *view,
                                  const struct assay_id *id,
                                  struct store_proof *proof_out);

/* Accepts a zeroed proof. */
void store_proof_clear(struct store_proof *proof);

#endif
