/* SPDX-License-Identifier: Apache-2.0 */
/*
 * receipts.h - the receipts that a ledger holds (docs/engineers/store.md). They
 * are not records: no list, log or export has them. Errors are the view's. Not
 * installed.
 */
#ifndef ASSAY_STORE_RECEIPTS_RECEIPTS_H
#define ASSAY_STORE_RECEIPTS_RECEIPTS_H

#include "../local.h"
#include "../write/batch.h"
#include "protocol/receipts/witness.h"

/* One node's receipts, or those of them that have a stamp. */
struct store_series {
    struct assay_key node;
    bool is_stamped;
    uint64_t slot; /* Its short name in this ledger; 0: it has no receipt. */
    uint64_t last; /* The number of its newest receipt. */
};

/* Fills slot and last. */
ASSAY_MUST_CHECK
enum assay_err store_series_find(struct store_view *view,
                                 struct store_series *series);

/* Appends the next receipt of a series. It is whole, and its signature is
 * right. ASSAY_E_SEQ if it has another number; ASSAY_E_LIMIT. */
ASSAY_MUST_CHECK
enum assay_err store_series_append(struct store_batch *batch,
                                   struct store_series *series,
                                   const struct assay_receipt *receipt,
                                   uint64_t now_s);

/* The row of a series' receipt by its number, or of its first one that names a
 * record. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_series_row(struct store_view *view,
                                const struct store_series *series,
                                uint64_t number, uint64_t *row_out);
ASSAY_MUST_CHECK
enum assay_err store_series_naming(struct store_view *view,
                                   const struct store_series *series,
                                   const struct assay_id *id,
                                   uint64_t *row_out);

/* Rows are numbered from 1 as they arrive. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_count(struct store_view *view,
                                    uint64_t *count_out);

/* Puts receipts in an order that is the same in every ledger, as rows are not.
 */
static inline uint64_t store_receipt_rank(const struct assay_receipt *receipt)
{
    uint64_t rank = 0;

    for (size_t i = 0; i < sizeof(rank); i++) {
        rank = rank << 8 | receipt->signature[i];
    }
    return rank;
}

/* Leaves desk as zeros. The view lends the bytes. ASSAY_E_NOT_FOUND if a repair
 * has lost the row. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_get(struct store_view *view, uint64_t row,
                                  struct assay_testimony *testimony_out);

/* Moves to the next series that may name a record; begin with a slot of 0.
 * ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err store_receipts_next_naming(struct store_view *view,
                                          const struct assay_id *id,
                                          uint64_t *slot, uint64_t *row_out);

/* For a repair: whether an entry of one of the three tags is undamaged, as far
 * as that can be seen. */
bool store_receipts_is_entry(enum store_local_tag tag, struct assay_bytes key,
                             struct assay_bytes value);

#endif
