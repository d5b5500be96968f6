/* SPDX-License-Identifier: Apache-2.0 */
/*
 * seal.h - signs a record outside a ledger.
 */
#ifndef ASSAY_TESTS_SUPPORT_SEAL_H
#define ASSAY_TESTS_SUPPORT_SEAL_H

#include "protocol/record/envelope.h"

/* As assay_envelope_sign, and refuses what assay_record_open would. */
ASSAY_MUST_CHECK
static inline enum assay_err
test_record_seal(struct assay_payload *payload, struct assay_bytes body,
                 const uint8_t secret[ASSAY_SECRET_SIZE], uint8_t *out,
                 struct assay_bytes *envelope_out, struct assay_id *id_out)
{
    struct assay_record record = {};
    struct assay_bytes envelope = {};
    enum assay_err err =
        assay_envelope_sign(payload, body, secret, out, &envelope);

    if (err == ASSAY_OK) {
        err = assay_record_open(envelope, body, &record, NULL);
    }
    *envelope_out = err == ASSAY_OK ? envelope : ASSAY_BYTES_NONE;
    if (err == ASSAY_OK) {
        *id_out = record.id;
    }
    return err;
}

#endif
