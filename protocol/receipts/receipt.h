/* SPDX-License-Identifier: Apache-2.0 */
/*
 * receipt.h - a node's signed word that it held some records by a time
 * (docs/engineers/records.md section 14). It signs the root of a Merkle tree
 * over their ids, so a proof can show a few of them without the others.
 */
#ifndef ASSAY_PROTOCOL_RECEIPTS_RECEIPT_H
#define ASSAY_PROTOCOL_RECEIPTS_RECEIPT_H

#include "../cbor.h"
#include "../key.h"

/* With its token, the longest receipt fits into one message. */
#define ASSAY_RECEIPT_IDS_MAX 1024
#define ASSAY_TOKEN_MAX 24576
#define ASSAY_RECEIPT_MAX 58000

#define ASSAY_RECEIPT_MESSAGE_MAX 128

/* What the node knows about the time before the receipt. */
enum assay_receipt_sort {
    ASSAY_RECEIPT_NEW,      /* It was watching these teams already. */
    ASSAY_RECEIPT_BACKLOG,  /* It has only now begun to. */
    ASSAY_RECEIPT_RELEASED, /* It had the envelopes since their stated time. */
    ASSAY_RECEIPT_SORT_COUNT
};

/* An RFC 3161 answer, and what the node that fetched it has read in it. */
struct assay_stamp {
    struct assay_bytes token;
    struct assay_bytes authority;
    uint64_t time_s;
};

/* The bytes borrow. */
struct assay_receipt {
    struct assay_key key; /* The Ed25519 form of the node's key. */
    bool is_stamped;      /* These have numbers of their own, and a stamp. */
    enum assay_receipt_sort sort;
    uint64_t number; /* From 1, without gaps. */
    uint64_t time_s;
    size_t count; /* Of all its ids. */
    /* Of a part: the place of each of its ids, and the hashes that stand for
     * the others. Both are empty in a whole receipt. */
    struct assay_bytes places;
    struct assay_bytes hashes;
    struct assay_bytes ids;
    uint8_t signature[ASSAY_SIGNATURE_SIZE];
    struct assay_stamp stamp;
};

/* Checks the form, not the signature. */
void assay_receipt_read(struct assay_cbor_reader *reader,
                        struct assay_receipt *receipt_out);
void assay_receipt_write(const struct assay_receipt *receipt,
                         struct assay_cbor_writer *writer);

/* Writes the part of a whole receipt that has the ids which picks chooses. It
 * must choose one at least. */
void assay_receipt_write_part(const struct assay_receipt *whole,
                              bool (*picks)(void *context,
                                            const struct assay_id *id),
                              void *context, struct assay_cbor_writer *writer);

size_t assay_receipt_id_count(const struct assay_receipt *receipt);
struct assay_id assay_receipt_id(const struct assay_receipt *receipt,
                                 size_t index);
bool assay_receipt_names(const struct assay_receipt *receipt,
                         const struct assay_id *id);

/* What is signed and stamped, in space. None if the hashes of a part don't fit
 * its places. */
struct assay_bytes
assay_receipt_message(const struct assay_receipt *receipt,
                      uint8_t space[ASSAY_RECEIPT_MESSAGE_MAX]);

/* Sets key, count and signature of a whole receipt, with a node's secret. */
void assay_receipt_sign(struct assay_receipt *receipt,
                        const uint8_t secret[ASSAY_KEY_SIZE]);

/* Checks the signature, and tells whose it is. ASSAY_E_SIGNATURE. */
ASSAY_MUST_CHECK
enum assay_err assay_receipt_check(const struct assay_receipt *receipt,
                                   struct assay_key *node_out);

#endif
