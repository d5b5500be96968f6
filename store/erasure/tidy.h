/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tidy.h - finishes erasures. A batch takes a body out of every view at once.
 * Tidying removes what is left of it in the ledger's folder. Not installed.
 *
 * These functions write: the calling thread must have no view or batch open.
 */
#ifndef ASSAY_STORE_ERASURE_TIDY_H
#define ASSAY_STORE_ERASURE_TIDY_H

#include "list.h"

enum store_tidy_mode {
    STORE_TIDY_DUE, /* Only if the list changed, or what lies aside must go. */
    STORE_TIDY_ALL  /* Somebody may have put old files into the folder. */
};

/* Merges a list into the ledger's, and erases what the result says. The codes
 * of a batch; what was merged before a failure stays. */
ASSAY_MUST_CHECK
enum assay_err store_tidy_take(struct store_ledger *ledger,
                               const struct store_erasures *list,
                               uint64_t now_s);

/* Whether store_tidy has anything to do. It only reads. */
bool store_tidy_is_due(struct store_ledger *ledger, enum store_tidy_mode mode,
                       uint64_t now_s);

/*
 * Merges the lists in DIR/erasures with the ledger's and saves the result
 * there, deletes erased pages and what lay aside long enough, and wipes the
 * database file. Does nothing in a ledger that is open for reading.
 * ASSAY_E_BUSY where a reader of an older state keeps the file from being
 * wiped; all else is done then. ASSAY_E_STOPPED if a signal ends the wait for
 * another program's wipe. The codes of a batch and of files. After any failure
 * the next call goes on.
 */
ASSAY_MUST_CHECK
enum assay_err store_tidy(struct store_ledger *ledger,
                          enum store_tidy_mode mode, uint64_t now_s);

#endif
