/* SPDX-License-Identifier: Apache-2.0 */
#include "gossip.h"

#include "../check.h"

enum assay_err assay_gossip_read(struct assay_message *message,
                                 struct assay_bytes *item_out,
                                 struct assay_fault *fault_out)
{
    struct assay_cbor_reader *reader = &message->reader;

    assay_message_need(message, 3);
    /* PROTOCOL 6.3: "A receiver MUST ignore the value of an unused field." */
    (void)assay_cbor_read_uint(reader);
    (void)assay_cbor_read_uint(reader);
    size_t item_at = reader->pos;
    const struct assay_bytes item = assay_cbor_skip(reader);
    if (item.len > ASSAY_ITEM_MAX) {
        assay_cbor_fail_at(reader, item_at, ASSAY_E_LIMIT,
                           "a record is no larger than its limit");
    }

    enum assay_err err = assay_message_finish(message, 3, fault_out);
    if (err == ASSAY_OK) {
        *item_out = item;
    }
    return err;
}

enum assay_err assay_have_read(struct assay_message *message,
                               struct assay_have_message *out,
                               struct assay_fault *fault_out)
{
    struct assay_have_message have = {.count = 0};
    struct assay_cbor_reader *reader = &message->reader;

    assay_message_need(message, 1);
    size_t ids_at = reader->pos;
    have.ids =
        assay_cbor_read_bytes(reader, (size_t)ASSAY_HAVE_MAX * ASSAY_ID_SIZE);
    have.count = have.ids.len / ASSAY_ID_SIZE;
    /* PROTOCOL 6.3: "A have MUST hold 1 to 128 ids." */
    if (have.count == 0 || have.ids.len % ASSAY_ID_SIZE != 0) {
        assay_cbor_fail_at(reader, ids_at, ASSAY_E_MALFORMED,
                           "ids are 32 bytes each, and at least one");
    }

    enum assay_err err = assay_message_finish(message, 1, fault_out);
    if (err == ASSAY_OK) {
        *out = have;
    }
    return err;
}

enum assay_err assay_graft_read(struct assay_message *message,
                                struct assay_id *id_out,
                                struct assay_fault *fault_out)
{
    struct assay_cbor_reader *reader = &message->reader;
    struct assay_id id;

    assay_message_need(message, 2);
    assay_cbor_read_fixed(reader, id.hash, sizeof(id.hash));
    (void)assay_cbor_read_uint(reader);

    enum assay_err err = assay_message_finish(message, 2, fault_out);
    if (err == ASSAY_OK) {
        *id_out = id;
    }
    return err;
}

struct assay_id assay_have_id(const struct assay_have_message *have,
                              size_t index)
{
    struct assay_id id;

    ASSAY_CHECK(index < have->count);
    memcpy(id.hash, have->ids.data + index * ASSAY_ID_SIZE, sizeof(id.hash));
    return id;
}

void assay_gossip_write(struct assay_cbor_writer *writer,
                        struct assay_bytes item)
{
    assay_message_begin(writer, ASSAY_MSG_GOSSIP, 3);
    assay_cbor_write_uint(writer, 0);
    assay_cbor_write_uint(writer, 0);
    assay_cbor_write_raw(writer, item);
}

void assay_have_write(struct assay_cbor_writer *writer,
                      const struct assay_id *ids, size_t count)
{
    ASSAY_CHECK(count > 0 && count <= ASSAY_HAVE_MAX);
    assay_message_begin(writer, ASSAY_MSG_HAVE, 1);
    assay_cbor_write_bytes(
        writer, (struct assay_bytes){ids[0].hash, count * sizeof(ids[0])});
}

void assay_graft_write(struct assay_cbor_writer *writer,
                       const struct assay_id *id)
{
    assay_message_begin(writer, ASSAY_MSG_GRAFT, 2);
    assay_cbor_write_bytes(writer,
                           (struct assay_bytes){id->hash, sizeof(id->hash)});
    assay_cbor_write_uint(writer, 0);
}
