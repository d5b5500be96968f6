/* SPDX-License-Identifier: Apache-2.0 */
/*
 * take.h - stores the pieces that a mirror has got, each in one batch.
 * Errors are those of CBOR, of records and of batches. Not installed.
 */
#ifndef ASSAY_STORE_MIRROR_TAKE_H
#define ASSAY_STORE_MIRROR_TAKE_H

#include "../teams/restored.h"
#include "lists.h"

/* Replaces all choices. entries are all pieces of their list. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_take_choices(struct store_ledger *ledger,
                                         struct assay_bytes entries,
                                         struct assay_bytes teams,
                                         struct store_restored_shift shift);

ASSAY_MUST_CHECK
enum assay_err store_mirror_take_erasures(struct store_ledger *ledger,
                                          struct assay_bytes entries,
                                          uint64_t now_s);

/* Notes the first node's count. Call it after the rows, since an erasure may
 * wait for one of them. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_take_erasure_count(struct store_ledger *ledger,
                                               uint64_t count);

/* Appends new rows, and gives held ones their bodies. *lsn is the last LSN so
 * far, and moves on; *capture_lsn is lowered to that of a capture whose body
 * has come late. ASSAY_E_EXISTS if a record has another LSN here. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_take_rows(struct store_ledger *ledger,
                                      struct assay_bytes rows, uint64_t *lsn,
                                      uint64_t *capture_lsn);

#endif
