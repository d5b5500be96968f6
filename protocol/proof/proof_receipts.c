/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_receipts.h"

#include "proof_form.h"

/* RECORDS 14.3: "[ "receipt", [ desk: id, received: time, receipt ] ]" */
bool assay_proof_next_receipt(const struct assay_proof *proof, size_t *cursor,
                              struct assay_testimony *testimony_out,
                              bool *is_sound_out)
{
    struct assay_testimony testimony = {.received_s = 0};
    struct assay_cbor_reader reader;
    struct assay_bytes value;

    if (!assay_proof_next_item(proof, ASSAY_PROOF_RECEIPT, cursor, &value)) {
        return false;
    }
    assay_cbor_reader_init(&reader, value);
    const size_t count = assay_cbor_read_array(&reader, 3);

    assay_cbor_read_fixed(&reader, testimony.desk.hash, ASSAY_ID_SIZE);
    testimony.received_s = assay_cbor_read_uint(&reader);
    assay_receipt_read(&reader, &testimony.receipt);
    *is_sound_out =
        count == 3 && testimony.received_s <= ASSAY_NUMBER_MAX &&
        assay_cbor_reader_finish(&reader, NULL) == ASSAY_OK &&
        assay_receipt_check(&testimony.receipt, &testimony.node) == ASSAY_OK;
    *testimony_out = testimony;
    return true;
}

void assay_proof_write_receipt(
    struct assay_proof_writer *writer, const struct assay_testimony *testimony,
    bool (*picks)(void *context, const struct assay_id *id), void *context)
{
    assay_proof_write_word(&writer->out, ASSAY_PROOF_RECEIPT);
    assay_cbor_write_array(&writer->out, 3);
    assay_cbor_write_bytes(
        &writer->out,
        (struct assay_bytes){testimony->desk.hash, ASSAY_ID_SIZE});
    assay_cbor_write_uint(&writer->out, testimony->received_s);
    assay_receipt_write_part(&testimony->receipt, picks, context, &writer->out);
}
