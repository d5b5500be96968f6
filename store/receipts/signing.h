/* SPDX-License-Identifier: Apache-2.0 */
/*
 * signing.h - a node signs receipts for what has come into its ledger
 * (docs/engineers/records.md section 14.1). Not installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_SIGNING_H
#define ASSAY_STORE_RECEIPTS_SIGNING_H

#include "../keys/node_key.h"
#include "outages.h"
#include "protocol/buffer.h"
#include "receipts.h"

/* Gets a stamp for a receipt's message. The bytes stay valid until the next
 * call. No view is open meanwhile. */
typedef enum assay_err (*store_stamp_fn)(void *context,
                                         struct assay_bytes message,
                                         struct assay_stamp *stamp_out);

/* Set the first five, and leave zeros in the others. Clear it after use, unless
 * it has a stamp. */
struct store_receipt_signer {
    struct store_ledger *ledger;
    const struct store_node_key *key;
    uint64_t interval_s; /* Between two signings; at least 1. */
    /* With it, receipts are stamped, and also name the own teams' records. */
    store_stamp_fn stamp;
    void *context;

    uint64_t lsn;                   /* Up to which all was dealt with, */
    uint8_t teams[ASSAY_HASH_SIZE]; /* for the teams and seats of this hash. */
    struct assay_buffer standby;    /* See standby.h. */
    struct store_outages outages;
};

/* Notes that the node has been down since it last heard a peer. Call it before
 * the node connects. */
void store_receipts_note_start(struct store_receipt_signer *signer,
                               uint64_t now_s);

/* Notes whether the node is cut off. Call it before each signing without a
 * stamp. */
void store_receipts_note_peers(struct store_receipt_signer *signer,
                               bool has_peer, uint64_t now_s);

/* Signs and stores some of the receipts that are due; with a stamp, one at
 * most. Call it again while *has_more_out. This thread must have no view open.
 * Errors are those of the ledger and of stamp. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_sign(struct store_receipt_signer *signer,
                                   uint64_t now_s, bool *has_more_out);

void store_receipt_signer_clear(struct store_receipt_signer *signer);

#endif
