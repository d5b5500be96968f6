/* SPDX-License-Identifier: Apache-2.0 */
/*
 * fuzz_decisions.c - a piece of a desk's decisions, as its other node sends it.
 * What is accepted must be the same bytes when it is written again.
 */
#include "protocol/check.h"
#include "store/desk/decision.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t data_len)
{
    const struct assay_bytes piece = {data, data_len};
    struct assay_cbor_reader reader;
    struct assay_buffer again = {0};
    struct assay_buffer memory = {0};

    if (store_decisions_check(piece) != ASSAY_OK) {
        return 0;
    }
    assay_cbor_reader_init(&reader, piece);
    while (reader.pos < piece.len) {
        struct store_decision decision;
        struct store_partner partner;

        store_decision_read(&reader, &decision);
        ASSAY_CHECK(reader.err == ASSAY_OK);
        if (decision.sort == STORE_DECISION_PARTNER ||
            decision.sort == STORE_DECISION_ALLIANCE) {
            ASSAY_CHECK(store_decision_partner(&decision, &partner));
            decision = store_decision_of_partner(&partner, &memory);
        }
        store_decision_add(&again, &decision);
    }
    ASSAY_CHECK(assay_bytes_equal(assay_buffer_bytes(&again), piece));
    assay_buffer_clear(&again);
    assay_buffer_clear(&memory);
    return 0;
}
