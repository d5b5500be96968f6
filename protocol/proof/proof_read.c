/* SPDX-License-Identifier: Apache-2.0 */
#include "proof_read.h"

#include "../record/envelope.h"
#include "proof_form.h"

/* What a payload is put together in, and where its path is. */
struct path {
    struct assay_key key;
    struct assay_id log;
    struct assay_id below; /* The record or step that the next one follows. */
    uint8_t payload[ASSAY_RECORD_MAX];
};

static void fail(struct assay_cbor_reader *reader, size_t at,
                 enum assay_err err, const char *rule)
{
    assay_cbor_fail_at(reader, at, err, rule);
}

/* Reads a text that an item begins with. */
static struct assay_bytes read_word(struct assay_cbor_reader *reader)
{
    size_t at = reader->pos;

    if (assay_cbor_read_array(reader, 2) != 2) {
        fail(reader, at, ASSAY_E_MALFORMED, "an item is an array of two");
    }
    return assay_cbor_read_text(reader, ASSAY_PROOF_WORD_MAX);
}

static void expect_word(struct assay_cbor_reader *reader, const char *expected,
                        const char *rule)
{
    size_t at = reader->pos;

    if (!assay_bytes_equal(read_word(reader), assay_bytes_of(expected))) {
        fail(reader, at, ASSAY_E_MALFORMED, rule);
    }
}

static void read_begin(struct assay_cbor_reader *reader,
                       struct assay_id *subject_out)
{
    size_t at;

    expect_word(reader, ASSAY_PROOF_HEAD,
                "a proof begins with its format's name");
    at = reader->pos;
    if (assay_cbor_read_uint(reader) != ASSAY_PROOF_VERSION) {
        fail(reader, at, ASSAY_E_VERSION, "the file is of another version");
    }
    expect_word(reader, ASSAY_PROOF_SUBJECT,
                "a proof says first which claim it is about");
    assay_cbor_read_fixed(reader, subject_out->hash, ASSAY_ID_SIZE);
}

/* Opens a record of the file, and adds it. */
static void read_record(struct assay_cbor_reader *reader,
                        struct assay_proof_set *set)
{
    struct assay_fault fault = {0, NULL};
    struct assay_record record;
    struct assay_bytes body = ASSAY_BYTES_NONE;
    struct assay_bytes envelope;
    size_t at = reader->pos;
    enum assay_err err;

    (void)assay_cbor_read_array(reader, 2);
    envelope = assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);
    if (assay_cbor_peek(reader) == ASSAY_CBOR_NULL) {
        assay_cbor_read_null(reader);
    } else {
        body = assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX);
    }
    if (reader->err != ASSAY_OK) {
        return;
    }
    err = assay_record_open(envelope, body, &record, &fault);
    if (err == ASSAY_OK) {
        err = assay_proof_set_add(set, &record);
        fault.rule = assay_err_phrase(err);
    }
    if (err != ASSAY_OK) {
        fail(reader, at, err, fault.rule);
    }
}

/* Appends bytes to a payload that is being put together. */
static void join(struct path *path, size_t *len, struct assay_bytes bytes,
                 struct assay_cbor_reader *reader)
{
    if (bytes.len > sizeof(path->payload) - *len) {
        fail(reader, reader->pos, ASSAY_E_LIMIT,
             "a payload is no longer than a record");
        return;
    }
    if (bytes.len > 0) {
        memcpy(path->payload + *len, bytes.data, bytes.len);
    }
    *len += bytes.len;
}

/* RECORDS 10.2: "payload = first | log | second | below | third" */
static struct assay_bytes read_payload(struct assay_cbor_reader *reader,
                                       struct path *path)
{
    struct assay_bytes log = {path->log.hash, ASSAY_ID_SIZE};
    struct assay_bytes below = {path->below.hash, ASSAY_ID_SIZE};
    size_t at = reader->pos;
    size_t len = 0;

    if (assay_cbor_read_array(reader, 3) != 3) {
        fail(reader, at, ASSAY_E_MALFORMED, "a step is an array of three");
    }
    join(path, &len, assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX), reader);
    join(path, &len, log, reader);
    join(path, &len, assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX), reader);
    join(path, &len, below, reader);
    join(path, &len, assay_cbor_read_bytes(reader, ASSAY_RECORD_MAX), reader);
    return (struct assay_bytes){path->payload, len};
}

static bool is_prev(const struct assay_payload *payload,
                    const struct assay_id *id)
{
    for (size_t i = 0; i < payload->prev_count; i++) {
        if (assay_id_equal(&payload->prev[i], id)) {
            return true;
        }
    }
    return false;
}

/* RECORDS 10.2: "The payload of a step MUST obey the rules for payloads and
 * grants (sections 3 and 4), have log as its auth and below among its prev, and
 * not be a found or rotate record's." */
static void read_step(struct assay_cbor_reader *reader, struct path *path,
                      struct assay_proof_set *set)
{
    size_t at = reader->pos;
    struct assay_bytes bytes = read_payload(reader, path);
    struct assay_cbor_reader inner;
    struct assay_payload payload;
    enum assay_err err;

    if (reader->err != ASSAY_OK) {
        return;
    }
    assay_cbor_reader_init(&inner, bytes);
    assay_envelope_read_payload(&inner, &payload);
    if (assay_cbor_reader_finish(&inner, NULL) != ASSAY_OK ||
        assay_kind_is_root(payload.kind) ||
        !assay_id_equal(&payload.auth, &path->log) ||
        !is_prev(&payload, &path->below)) {
        fail(reader, at, ASSAY_E_MALFORMED,
             "a step is a payload that follows the one below in its log");
        return;
    }
    assay_envelope_payload_id(&path->key, bytes, &path->below);
    err = assay_proof_set_add_step(set, &path->below, &payload);
    if (err != ASSAY_OK) {
        fail(reader, at, err, assay_err_phrase(err));
    }
}

static void read_path(struct assay_cbor_reader *reader,
                      struct assay_proof_set *set)
{
    size_t at = reader->pos;
    struct path path;
    size_t count;

    if (assay_cbor_read_array(reader, 4) != 4) {
        fail(reader, at, ASSAY_E_MALFORMED, "a path is an array of four");
    }
    assay_cbor_read_fixed(reader, path.key.bytes, ASSAY_KEY_SIZE);
    assay_cbor_read_fixed(reader, path.log.hash, ASSAY_ID_SIZE);
    assay_cbor_read_fixed(reader, path.below.hash, ASSAY_ID_SIZE);
    count = assay_cbor_read_array(reader, reader->input.len);
    for (size_t i = 0; i < count && reader->err == ASSAY_OK; i++) {
        read_step(reader, &path, set);
    }
}

/* What a proof is about. */
struct subject {
    struct assay_id id;
    enum assay_kind kind;
};

static void read_end(struct assay_cbor_reader *reader,
                     const struct assay_proof_set *set,
                     const struct subject *subject)
{
    const struct assay_record *record = assay_proof_set_find(set, &subject->id);
    size_t at = reader->pos;

    /* RECORDS 10.1: "A proof MUST be refused as a whole if one of its records
     * would be refused alone or comes twice, if the claim is not among them, or
     * if it has no end item, a wrong count, or anything after end." */
    if (assay_cbor_read_uint(reader) != set->record_count) {
        fail(reader, at, ASSAY_E_MALFORMED,
             "the end mark has the number of records");
    }
    if (record == NULL ||
        (subject->kind != 0 && record->payload.kind != subject->kind)) {
        fail(reader, at, ASSAY_E_MALFORMED, "a proof holds its claim");
    }
}

/* Reads one item behind the first two; false at the end. */
static bool read_item(struct assay_cbor_reader *reader,
                      struct assay_proof_set *set,
                      const struct subject *subject)
{
    struct assay_cbor_reader ahead = *reader;
    struct assay_bytes word;

    if (assay_cbor_read_array(&ahead, 2) == 2 &&
        assay_cbor_peek(&ahead) == ASSAY_CBOR_BYTES) {
        read_record(reader, set);
        return true;
    }
    word = read_word(reader);
    if (assay_bytes_equal(word, assay_bytes_of(ASSAY_PROOF_END))) {
        read_end(reader, set, subject);
        return false;
    }
    if (assay_bytes_equal(word, assay_bytes_of(ASSAY_PROOF_PATH))) {
        read_path(reader, set);
    } else {
        /* RECORDS 10.1: "An item that begins with a text string not listed
         * above MUST be ignored." */
        (void)assay_cbor_skip(reader);
    }
    return true;
}

enum assay_err assay_proof_read(struct assay_bytes file, enum assay_kind kind,
                                struct assay_proof_set *set,
                                struct assay_id *subject_out,
                                struct assay_fault *fault_out)
{
    struct assay_cbor_reader reader;
    struct subject subject = {.kind = kind};
    enum assay_err err;

    assay_cbor_reader_init(&reader, file);
    if (file.len > ASSAY_PROOF_MAX) {
        assay_cbor_fail(&reader, ASSAY_E_LIMIT, "a proof is 8 MiB at most");
    }
    read_begin(&reader, &subject.id);
    while (reader.err == ASSAY_OK && read_item(&reader, set, &subject)) {
    }
    err = assay_cbor_reader_finish(&reader, fault_out);
    if (err == ASSAY_OK) {
        err = assay_proof_set_finish(set);
    }
    if (err == ASSAY_OK) {
        *subject_out = subject.id;
    }
    return err;
}
