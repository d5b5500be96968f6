/* SPDX-License-Identifier: Apache-2.0 */
/*
 * maintenance.h - work on the search index apart from searches. The calling
 * thread must have no view or batch open. Errors are those of search_claims.
 */
#ifndef ASSAY_SEARCH_INDEX_MAINTENANCE_H
#define ASSAY_SEARCH_INDEX_MAINTENANCE_H

#include "embedding.h"
#include "store/changes/changes.h"
#include "update.h"

/* Follows the ledger as it is now. Makes the index if there is none. */
ASSAY_MUST_CHECK
enum assay_err search_index_update(struct store_ledger *ledger,
                                   struct search_update *follow);

/* The LSN up to which the index has followed the ledger. Makes the index if
 * there is none. */
ASSAY_MUST_CHECK
enum assay_err search_index_position(struct store_ledger *ledger,
                                     uint64_t *lsn_out);

/* Follows the ledger to its end, and adds the changes of lists since it had
 * last_lsn to those that store_changes_since has found. */
ASSAY_MUST_CHECK
enum assay_err search_index_add_changes(struct store_ledger *ledger,
                                        uint64_t last_lsn,
                                        struct store_changes *changes);

/* One step of embedding.h. Without work, it probes only for a patient caller,
 * or if the server is in doubt. */
ASSAY_MUST_CHECK
enum assay_err search_index_embed(struct store_ledger *ledger,
                                  struct search_embedding *embedding);

struct search_vector_counts {
    const struct search_model *model; /* Set by the caller. */
    uint64_t made;
    uint64_t all;
};

/* Counts the claims that the index has, and those with this model's vector. */
ASSAY_MUST_CHECK
enum assay_err search_index_count_vectors(struct store_ledger *ledger,
                                          struct search_vector_counts *counts);

/*
 * Removes every trace of erased and dropped records from the files of the
 * index, in time that grows with the index. If that fails, it deletes the
 * index. It returns at once, without loading SQLite, if there is nothing to
 * remove, if the ledger is open for reading, or if this process has erased
 * nothing and another is at work.
 */
ASSAY_MUST_CHECK
enum assay_err search_index_wipe(struct store_ledger *ledger);

#endif
