/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_queue.h - the proofs that are still to be sent to one peer (PROTOCOL
 * 5.7): of the corrections that it lacks, and of those that this ledger knows
 * only by a proof itself. Errors are the view's and ASSAY_E_NOMEM. Not
 * installed.
 */
#ifndef ASSAY_STORE_PEERS_PROOF_QUEUE_H
#define ASSAY_STORE_PEERS_PROOF_QUEUE_H

#include "../view.h"
#include "protocol/buffer.h"

/* Begins as zeros. */
struct store_proof_queue {
    struct assay_buffer due;
    struct assay_buffer
        sent; /* Hashes of proofs; empty it to send them again. */
};

/* Fills an empty queue for the peer with that list (corrections.h). The
 * corrections that it lacks are looked for only if *lacks_any is set, since
 * that reads all records that it lacks. It is cleared if there are none. */
ASSAY_MUST_CHECK
enum assay_err store_proof_queue_fill(struct store_proof_queue *queue,
                                      struct store_view *view,
                                      const struct assay_buffer *holds,
                                      bool *lacks_any);

/* Takes one from a queue that is not empty, and puts its proof into an empty
 * buffer. That stays empty if the proof was sent before, or is too long. */
ASSAY_MUST_CHECK
enum assay_err store_proof_queue_take(struct store_proof_queue *queue,
                                      struct store_view *view,
                                      struct assay_buffer *file);

/* The kept proof that says most about a record, borrowed from the view.
 * ASSAY_E_NOT_FOUND if none is passed on. */
ASSAY_MUST_CHECK
enum assay_err store_proof_find_kept(struct store_view *view,
                                     const struct assay_id *id,
                                     struct assay_bytes *file_out);

void store_proof_queue_clear(struct store_proof_queue *queue);

#endif
