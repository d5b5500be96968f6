/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verdict.h - a team's finding on a claim.
 *
 *   { 0: salt, 1: rating, ? 2: label, ? 3: lang, 4: rationale, ? 5: url,
 *     + 6: published, + 7: { 1: cause, 2: what }, + 8: headline,
 *     + 9: format }
 *
 * about: one on (the claim), any cites and supersedes.
 */
#ifndef ASSAY_PROTOCOL_KINDS_VERDICT_H
#define ASSAY_PROTOCOL_KINDS_VERDICT_H

#include "body.h"

/* Whether a number is one of the ratings above. */
bool assay_rating_is_known(uint64_t rating);

/* Which side of a claim a rating takes: 1 for true, -1 for false, 0 for
 * neither. */
int assay_rating_side(enum assay_rating rating);

/* "error" or "new-facts"; NULL for none. */
const char *assay_cause_name(enum assay_cause cause);

ASSAY_MUST_CHECK
enum assay_err assay_verdict_read(struct assay_bytes body,
                                  struct assay_verdict *out,
                                  struct assay_fault *fault_out);
void assay_verdict_write(const struct assay_verdict *verdict,
                         const uint8_t salt[ASSAY_SALT_SIZE],
                         struct assay_cbor_writer *writer);

#endif
