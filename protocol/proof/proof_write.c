/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_write.h"

#include "../check.h"
#include "proof_form.h"

/* Begins an item of two whose first part is a text. */
void assay_proof_write_word(struct assay_cbor_writer *out, const char *word)
{
    assay_cbor_write_array(out, 2);
    assay_cbor_write_text(out, assay_bytes_of(word));
}

static void write_id(struct assay_cbor_writer *out, const struct assay_id *id)
{
    assay_cbor_write_bytes(out, (struct assay_bytes){id->hash, ASSAY_ID_SIZE});
}

void assay_proof_write_begin(struct assay_proof_writer *writer, uint8_t *data,
                             size_t cap, const struct assay_id *claim)
{
    writer->record_count = 0;
    assay_cbor_writer_init(&writer->out, data, cap);
    assay_proof_write_word(&writer->out, ASSAY_PROOF_HEAD);
    assay_cbor_write_uint(&writer->out, ASSAY_PROOF_VERSION);
    assay_proof_write_word(&writer->out, ASSAY_PROOF_SUBJECT);
    write_id(&writer->out, claim);
}

void assay_proof_write_record(struct assay_proof_writer *writer,
                              const struct assay_record *record)
{
    assay_cbor_write_array(&writer->out, 2);
    assay_cbor_write_bytes(&writer->out, record->envelope);
    if (record->body.data == NULL) {
        assay_cbor_write_null(&writer->out);
    } else {
        assay_cbor_write_bytes(&writer->out, record->body);
    }
    writer->record_count++;
}

void assay_proof_write_path(struct assay_proof_writer *writer,
                            const struct assay_record *log,
                            const struct assay_id *below, size_t step_count)
{
    struct assay_cbor_writer *out = &writer->out;

    assay_proof_write_word(out, ASSAY_PROOF_PATH);
    assay_cbor_write_array(out, 4);
    assay_cbor_write_bytes(
        out, (struct assay_bytes){log->key.bytes, ASSAY_KEY_SIZE});
    write_id(out, &log->payload.auth);
    write_id(out, below);
    assay_cbor_write_array(out, step_count);
}

/* Where an id stands first in a payload, from a place on. auth and prev come
 * before all else that could hold the same id. */
static size_t find_id(struct assay_bytes payload, size_t from,
                      const struct assay_id *id)
{
    while (from + ASSAY_ID_SIZE <= payload.len &&
           memcmp(payload.data + from, id->hash, ASSAY_ID_SIZE) != 0) {
        from++;
    }
    ASSAY_CHECK(from + ASSAY_ID_SIZE <= payload.len);
    return from;
}

void assay_proof_write_step(struct assay_proof_writer *writer,
                            const struct assay_record *record,
                            const struct assay_id *below)
{
    struct assay_bytes payload = record->signed_bytes;
    size_t log_at = find_id(payload, 0, &record->payload.auth);
    size_t second_at = log_at + ASSAY_ID_SIZE;
    size_t below_at = find_id(payload, second_at, below);
    size_t third_at = below_at + ASSAY_ID_SIZE;

    assay_cbor_write_array(&writer->out, 3);
    assay_cbor_write_bytes(&writer->out,
                           (struct assay_bytes){payload.data, log_at});
    assay_cbor_write_bytes(
        &writer->out,
        (struct assay_bytes){payload.data + second_at, below_at - second_at});
    assay_cbor_write_bytes(
        &writer->out,
        (struct assay_bytes){payload.data + third_at, payload.len - third_at});
}

enum assay_err assay_proof_write_end(struct assay_proof_writer *writer,
                                     struct assay_bytes *file_out)
{
    assay_proof_write_word(&writer->out, ASSAY_PROOF_END);
    assay_cbor_write_uint(&writer->out, writer->record_count);
    return assay_cbor_writer_finish(&writer->out, file_out);
}
