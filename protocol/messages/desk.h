/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk.h - what two nodes of one desk say about it (PROTOCOL 7.1).
 *
 *   desk = [49, team, step, number, list, place, data]
 */
#ifndef ASSAY_PROTOCOL_MESSAGES_DESK_H
#define ASSAY_PROTOCOL_MESSAGES_DESK_H

#include "../id.h"
#include "message.h"

#define ASSAY_DESK_PLACE_MAX 64
#define ASSAY_DESK_DATA_MAX 60000

enum assay_desk_step {
    ASSAY_DESK_ASK,   /* As STATE, and the other side answers with its own. */
    ASSAY_DESK_STATE, /* data is the digest of the sender's decisions. */
    ASSAY_DESK_WANT,  /* The piece of a list that begins at place. */
    ASSAY_DESK_PIECE, /* place is where the next begins; empty at the end. */
    ASSAY_DESK_LACKS, /* data says what the desk's new node lacks. */
    ASSAY_DESK_MOVED, /* The sender has handed the desk over. */
    ASSAY_DESK_WANT_RECEIPTS, /* These two are about no team (7.4). */
    ASSAY_DESK_RECEIPTS,
    ASSAY_DESK_HOLDS, /* Nor are these three (5.7). */
    ASSAY_DESK_OFFER,
    ASSAY_DESK_PROOF
};

enum assay_desk_list {
    ASSAY_DESK_DECISIONS,
    ASSAY_DESK_TRUSTED,
    ASSAY_DESK_INVENTORY
};

/* The bytes borrow. Steps and lists may be unknown ones. */
struct assay_desk_message {
    struct assay_id team;
    uint64_t step;
    uint64_t number; /* Of a want, and of the piece that answers it. */
    uint64_t list;
    struct assay_bytes place;
    struct assay_bytes data;
};

/* Reads a whole message. ASSAY_E_TRUNCATED, ASSAY_E_MALFORMED, ASSAY_E_LIMIT.
 */
ASSAY_MUST_CHECK
enum assay_err assay_desk_message_read(struct assay_bytes bytes,
                                       struct assay_desk_message *message_out);

void assay_desk_message_write(struct assay_cbor_writer *writer,
                              const struct assay_desk_message *message);

#endif
