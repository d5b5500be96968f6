/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erase_aside.h - what a retraction or another node erased, kept for a while in
 * the team's own ledgers, since either may be a thief's. It lies in DIR/aside,
 * which no view, export, backup or peer reads. Not installed.
 */
#ifndef ASSAY_STORE_WRITE_ERASE_ASIDE_H
#define ASSAY_STORE_WRITE_ERASE_ASIDE_H

#include "batch.h"
#include "protocol/buffer.h"

/* Time enough to notice a theft and to fetch the root key from its safe. */
#define STORE_ERASE_ASIDE_S (UINT64_C(7) * 24 * 60 * 60)

/* Copies the body of a row, and the bytes of a capture, if the record is of one
 * of this ledger's own teams. Errors are those of files. */
ASSAY_MUST_CHECK
enum assay_err store_erase_aside_keep(struct store_batch *batch,
                                      const struct store_row *row);

/* Where an operator's erasure came from, and when it came. */
struct store_aside_sender {
    uint64_t at_s;
    struct assay_key node; /* Zeros if it came before its record. */
};

/* The same for an erasure from another node. */
ASSAY_MUST_CHECK
enum assay_err store_erase_aside_keep_from(struct store_batch *batch,
                                           const struct store_row *row,
                                           const struct assay_key *node);

/* ASSAY_E_NOT_FOUND unless a record is kept in that way. */
ASSAY_MUST_CHECK
enum assay_err store_erase_aside_sender(struct store_ledger *ledger,
                                        const struct assay_id *id,
                                        struct store_aside_sender *sender_out);

/* Makes such an erasure this operator's own, so that the next sweep deletes
 * what was kept. */
ASSAY_MUST_CHECK
enum assay_err store_erase_aside_confirm(struct store_batch *batch,
                                         const struct assay_id *id);

/* Gives a record whose erasure was lifted what was kept of it, if anything. */
ASSAY_MUST_CHECK
enum assay_err store_erase_aside_return(struct store_batch *batch,
                                        const struct assay_id *id);

/* Whether the body of a record is kept. */
bool store_erase_aside_has(struct store_ledger *ledger,
                           const struct assay_id *id);

/* Adds the hashes of the pages that are kept in the bucket, sorted. Their
 * objects must not be deleted yet. */
ASSAY_MUST_CHECK
enum assay_err store_erase_aside_objects(struct store_ledger *ledger,
                                         struct assay_buffer *hashes);

/* Whether anything is kept that must go at now_s. */
bool store_erase_aside_is_due(struct store_view *view, uint64_t now_s);

/* Deletes all that must go. The batch keeps other writers from adding files. */
ASSAY_MUST_CHECK
enum assay_err store_erase_aside_sweep(struct store_batch *batch);

#endif
