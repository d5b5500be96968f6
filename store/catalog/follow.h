/* SPDX-License-Identifier: Apache-2.0 */
/*
 * follow.h - brings the index up to date with a view of the ledger. Each step
 * is one transaction, so the work can stop anywhere, and others can continue
 * it.
 */
#ifndef ASSAY_STORE_CATALOG_FOLLOW_H
#define ASSAY_STORE_CATALOG_FOLLOW_H

#include "catalog.h"

enum store_follow_mode {
    STORE_FOLLOW_ALL,     /* To the end; the ledger's watch can stop it. */
    STORE_FOLLOW_STEP,    /* One step. */
    STORE_FOLLOW_HURRIED, /* One short step, which leaves erasures to others. */
    STORE_FOLLOW_REMOVALS /* Only what has left the ledger. */
};

struct store_follow {
    enum store_follow_mode mode;
    bool with_pages;
    uint64_t page_lsn; /* The last capture that was tried; begin with 0. */
    bool is_behind;    /* Out: work is left. */
};

/* Reads all that the view's transaction has, even if the view shows less.
 * Waiting a minute for a writer that makes no progress fails with ASSAY_E_BUSY.
 */
void store_catalog_follow(struct store_catalog *catalog,
                          struct store_view *view, struct store_follow *follow);

/* Follows for a search, and begins to read one state of the index. Returns
 * whether the index is behind the view. */
bool store_catalog_read(struct store_catalog *catalog, struct store_view *view,
                        bool is_hurried, bool with_pages);

/* The view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_removals_of(struct store_view *view,
                                 struct store_removals *removals_out);

#endif
