/* SPDX-License-Identifier: Apache-2.0 */
/*
 * upkeep.h - work on the search index apart from searches. The calling thread
 * must have no view or batch open. Errors are those of store_search.
 */
#ifndef ASSAY_STORE_CATALOG_UPKEEP_H
#define ASSAY_STORE_CATALOG_UPKEEP_H

#include "follow.h"

/* Follows the ledger as it is now. Makes the index if there is none. */
ASSAY_MUST_CHECK
enum assay_err store_catalog_update(struct store_ledger *ledger,
                                    struct store_follow *follow);

/*
 * Removes every trace of erased and dropped records from the files of the
 * index, in time that grows with the index. If that fails, it deletes the
 * index. It returns at once, without loading SQLite, if there is nothing to
 * remove or the ledger is open for reading.
 */
ASSAY_MUST_CHECK
enum assay_err store_catalog_wipe(struct store_ledger *ledger);

#endif
