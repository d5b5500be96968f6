/* SPDX-License-Identifier: Apache-2.0 */
#include "desk.h"

#define DESK_FIELDS 6

enum assay_err assay_desk_message_read(struct assay_bytes bytes,
                                       struct assay_desk_message *message_out)
{
    struct assay_desk_message desk;
    struct assay_message message;
    struct assay_cbor_reader *reader = &message.reader;
    enum assay_err err = assay_message_open(bytes, &message);

    if (err != ASSAY_OK || message.type != ASSAY_MSG_DESK) {
        return err != ASSAY_OK ? err : ASSAY_E_MALFORMED;
    }
    assay_message_need(&message, DESK_FIELDS);
    assay_cbor_read_fixed(reader, desk.team.hash, sizeof(desk.team.hash));
    desk.step = assay_cbor_read_uint(reader);
    desk.number = assay_cbor_read_uint(reader);
    desk.list = assay_cbor_read_uint(reader);
    desk.place = assay_cbor_read_bytes(reader, ASSAY_DESK_PLACE_MAX);
    desk.data = assay_cbor_read_bytes(reader, ASSAY_DESK_DATA_MAX);
    err = assay_message_finish(&message, DESK_FIELDS, NULL);
    if (err == ASSAY_OK) {
        *message_out = desk;
    }
    return err;
}

void assay_desk_message_write(struct assay_cbor_writer *writer,
                              const struct assay_desk_message *message)
{
    assay_message_begin(writer, ASSAY_MSG_DESK, DESK_FIELDS);
    assay_cbor_write_bytes(
        writer, (struct assay_bytes){message->team.hash, ASSAY_ID_SIZE});
    assay_cbor_write_uint(writer, message->step);
    assay_cbor_write_uint(writer, message->number);
    assay_cbor_write_uint(writer, message->list);
    assay_cbor_write_bytes(writer, message->place);
    assay_cbor_write_bytes(writer, message->data);
}
