/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erase_list.h - keeps rows and the list of erasures (erased.h) in step. Not
 * installed.
 */
#ifndef ASSAY_STORE_WRITE_ERASE_LIST_H
#define ASSAY_STORE_WRITE_ERASE_LIST_H

#include "../erased.h"
#include "batch.h"

/* Lists the erasure of a row that still has its body, if it had one. */
ASSAY_MUST_CHECK
enum assay_err store_erase_list_add(struct store_batch *batch,
                                    const struct store_row *row,
                                    const struct store_erasure *erasure);

/* Does what the list says of a record, which need not be held. */
ASSAY_MUST_CHECK
enum assay_err store_erase_list_obey(struct store_batch *batch,
                                     const struct assay_id *id);

/* Merges an entry of another list into this ledger's, and obeys the result. Of
 * two orders the later one counts. */
ASSAY_MUST_CHECK
enum assay_err store_erase_list_take(struct store_batch *batch,
                                     const struct store_erased *theirs);

/* Lifts the operator's erasure of a record; its body then counts as missing,
 * unless a retraction erases it. ASSAY_E_NOT_FOUND where there is none. */
ASSAY_MUST_CHECK
enum assay_err store_erase_list_lift(struct store_batch *batch,
                                     const struct assay_id *id,
                                     struct assay_bytes reason);

#endif
