/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stale.h - a desk's verdicts that rest on a check which has since been
 * changed or withdrawn, or on a source in doubt (RECORDS 9.8). Not installed.
 * Errors are the view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_STORE_DESK_STALE_H
#define ASSAY_STORE_DESK_STALE_H

#include "../chain/chain.h"
#include "../lsn_set.h"

/* Set the first members, leave the rest zero, and clear it in any case. */
struct store_stale_search {
    struct store_view *view;
    struct store_ledger *ledger;
    const struct assay_id *teams; /* Whose verdicts are wanted. */
    size_t team_count;
    uint64_t cursor_lsn; /* Of the last verdict; 0 at the start. */

    /* The last verdict's source in doubt, until the next call. NULL if only its
     * basis has changed. */
    const struct store_source *source;
    size_t doubt_count; /* Its sources in doubt, and 1 for a changed basis. */
    size_t retracted_page_count; /* Of those sources. */
    uint64_t cites; /* With a source: as stale_cites of the verdict. */
    /* What may rest on a retracted page (present/desk/page_notices.h). */
    struct store_lsn_set noticed;
    struct store_chain *chain;
    bool has_suspects;
    struct store_lsn_set suspects;
    struct store_lsn_set candidates; /* Those, and verdicts with a basis. */
    size_t left;                     /* Of the candidates. */
};

/* The next such verdict that its team has not replaced or withdrawn, newest
 * first. ASSAY_E_NOT_FOUND at the end. Only a search without the memo of
 * stale_causes.h reads the whole ledger. */
ASSAY_MUST_CHECK
enum assay_err store_stale_next(struct store_stale_search *search,
                                struct store_row *row_out);
void store_stale_clear(struct store_stale_search *search);

/* ASSAY_OK if a record after an LSN may have made a verdict stale, else
 * ASSAY_E_NOT_FOUND. Time is linear in those records. */
ASSAY_MUST_CHECK
enum assay_err store_stale_find_cause(struct store_view *view,
                                      uint64_t after_lsn);

#endif
