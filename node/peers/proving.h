/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proving.h - when a peer gets the proofs of corrections (PROTOCOL 5.7). A
 * correction usually arrives within a moment of its offer, and then no proof is
 * sent. All of it runs on the pool, in the turns of corrections.h.
 */
#ifndef ASSAY_NODE_PEERS_PROVING_H
#define ASSAY_NODE_PEERS_PROVING_H

#include "letters.h"
#include "protocol/key.h"
#include "store/peers/proof_queue.h"

/* An offer has had this long to bring its correction. */
#define NODE_PROVING_DELAY_MS 1000

/* For one link. Begins as zeros. */
struct node_proving {
    struct store_proof_queue queue;
    bool lacks_any; /* The peer was offered a correction, and may lack it. */
    uint64_t due_ms;
    uint64_t commits; /* Of the ledger, when the queue was filled; or 0. */
    uint8_t list[ASSAY_HASH_SIZE]; /* The hash of the peer's. */
    uint64_t repeat_ms; /* From when on a new list gets all proofs again. */
    bool has_new_list;
};

void node_proving_note_list(struct node_proving *proving,
                            struct assay_bytes list);
void node_proving_note_offer(struct node_proving *proving);

/* Writes what is due. Returns when to call it again, or 0 for after the next
 * write to the ledger. */
uint64_t node_proving_run(struct node_proving *proving, struct store_view *view,
                          const struct assay_buffer *holds, uint32_t link,
                          struct node_letters *replies);

#endif
