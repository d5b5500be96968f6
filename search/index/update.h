/* SPDX-License-Identifier: Apache-2.0 */
/*
 * update.h - brings the index up to date with a view of the ledger. Each step
 * is one transaction, so the work can stop anywhere, and others can continue
 * it.
 */
#ifndef ASSAY_SEARCH_INDEX_UPDATE_H
#define ASSAY_SEARCH_INDEX_UPDATE_H

#include "index.h"

enum search_update_mode {
    SEARCH_UPDATE_ALL,     /* To the end; the ledger's watch can stop it. */
    SEARCH_UPDATE_STEP,    /* One step. */
    SEARCH_UPDATE_LIMITED, /* One short step, which leaves erasures to others.
                            */
    SEARCH_UPDATE_REMOVALS /* Only what has left the ledger. */
};

struct search_update {
    enum search_update_mode mode;
    bool with_pages;
    uint64_t page_lsn; /* The last capture that was tried; begin with 0. */
    bool is_behind;    /* Out: work is left. */
};

/* Reads all that the view's transaction has, even if the view shows less.
 * Waiting a minute for a writer that makes no progress fails with ASSAY_E_BUSY.
 */
void search_index_catch_up(struct search_index *index, struct store_view *view,
                           struct search_update *follow);

/* Follows for a search, and begins to read one state of the index. Returns
 * whether the index is behind the view. */
bool search_index_read(struct search_index *index, struct store_view *view,
                       bool has_budget, bool with_pages);

/* The view's errors. */
ASSAY_MUST_CHECK
enum assay_err search_removals_of(struct store_view *view,
                                  struct search_removals *removals_out);

#endif
