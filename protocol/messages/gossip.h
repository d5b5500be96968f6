/* SPDX-License-Identifier: Apache-2.0 */
/*
 * gossip.h - the messages of broadcast (docs/engineers/protocol.md, 6.3).
 *
 *   24 gossip  [0, 0, item]      an item is [envelope, body or null]
 *   26 have    [ids, 32 bytes each, as one byte string]
 *   28 graft   [id, 0]
 */
#ifndef ASSAY_PROTOCOL_MESSAGES_GOSSIP_H
#define ASSAY_PROTOCOL_MESSAGES_GOSSIP_H

#include "../gossip_limits.h"
#include "../id.h"
#include "message.h"

struct assay_have_message {
    size_t count;           /* 1 to ASSAY_HAVE_MAX. */
    struct assay_bytes ids; /* count times 32 bytes; borrows. */
};

/* What a gossip message adds around its item; a have message whole. */
#define ASSAY_GOSSIP_OVERHEAD_MAX 16
#define ASSAY_HAVE_MESSAGE_MAX (8 + ASSAY_HAVE_MAX * ASSAY_ID_SIZE)
#define ASSAY_GRAFT_MESSAGE_MAX (8 + ASSAY_ID_SIZE)

/* Each reads the fields of an opened message of its type and skips unknown
 * further ones. Outputs borrow from the message. TRUNCATED, MALFORMED, LIMIT.
 */
ASSAY_MUST_CHECK
enum assay_err assay_gossip_read(struct assay_message *message,
                                 struct assay_bytes *item_out,
                                 struct assay_fault *fault_out);
ASSAY_MUST_CHECK
enum assay_err assay_have_read(struct assay_message *message,
                               struct assay_have_message *out,
                               struct assay_fault *fault_out);
ASSAY_MUST_CHECK
enum assay_err assay_graft_read(struct assay_message *message,
                                struct assay_id *id_out,
                                struct assay_fault *fault_out);

/* One id of a have message; index is below its count. */
struct assay_id assay_have_id(const struct assay_have_message *have,
                              size_t index);

/* Each writes a message whole. item is CBOR already. */
void assay_gossip_write(struct assay_cbor_writer *writer,
                        struct assay_bytes item);
void assay_have_write(struct assay_cbor_writer *writer,
                      const struct assay_id *ids, size_t count);
void assay_graft_write(struct assay_cbor_writer *writer,
                       const struct assay_id *id);

#endif
