/* SPDX-License-Identifier: Apache-2.0 */
/*
 * node_signature.h - signatures by a node's key (RECORDS 14.1). That key
 * is for X25519, and the same secret number is an Ed25519 key. So
 * the desk records that name a node also say whose signature it is.
 *
 * This is not XEdDSA: the key keeps its sign bit, since a receipt carries it,
 * and the nonce is not random. docs/operators/threat-model.md says why one key
 * may serve both purposes.
 */
#ifndef ASSAY_PROTOCOL_RECEIPTS_NODE_SIGNATURE_H
#define ASSAY_PROTOCOL_RECEIPTS_NODE_SIGNATURE_H

#include "../key.h"

/* The Ed25519 form of a node's key. */
void assay_node_signing_key(const uint8_t secret[ASSAY_KEY_SIZE],
                            struct assay_key *key_out);

/* assay_key_verify checks it with that form. */
void assay_node_sign(const uint8_t secret[ASSAY_KEY_SIZE],
                     struct assay_bytes message,
                     uint8_t signature_out[ASSAY_SIGNATURE_SIZE]);

/* The other way round. False if the key is not of prime order. */
bool assay_node_of_signing_key(const struct assay_key *key,
                               struct assay_key *node_out);

#endif
