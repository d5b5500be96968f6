/* SPDX-License-Identifier: Apache-2.0 */
/*
 * changes.h - which inputs (inputs.h) have changed between two states of a
 * ledger. It works that out from the states alone, so any program may have
 * written. Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_CHANGES_CHANGES_H
#define ASSAY_STORE_CHANGES_CHANGES_H

#include "../inputs.h"
#include "../view.h"

/* Enough of a state to compare it with a later one. Zeros are none. It has no
 * padding, and can be kept in a file. */
struct store_checkpoint {
    uint64_t last_lsn;
    struct assay_id last_id;
    uint64_t record_bytes;
    uint64_t receipts;
    uint8_t choices[ASSAY_HASH_SIZE]; /* The operator's; erasures; forks. */
    uint8_t authors[ASSAY_HASH_SIZE]; /* Which of their bodies are held. */
};

/* Begins as zeros. The caller clears inputs. */
struct store_changes {
    struct assay_buffer inputs; /* Of uint32_t, in no order. */
    bool is_all;                /* Others may have changed, too. */
};

/* Moves a checkpoint to the state of a view that has no mask. More than
 * records_max new records are not read, and change everything. */
ASSAY_MUST_CHECK
enum assay_err store_changes_since(struct store_view *view,
                                   struct store_checkpoint *checkpoint,
                                   uint64_t records_max,
                                   struct store_changes *changes);

/* Adds the inputs of all hidden and erased records. */
ASSAY_MUST_CHECK
enum assay_err store_changes_add_takedowns(struct store_view *view,
                                           struct store_changes *changes);

#endif
