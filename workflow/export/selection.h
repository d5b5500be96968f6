/* SPDX-License-Identifier: Apache-2.0 */
/*
 * selection.h - which checks an export has, by the filters of a search.
 */
#ifndef ASSAY_WORKFLOW_EXPORT_SELECTION_H
#define ASSAY_WORKFLOW_EXPORT_SELECTION_H

#include "../stored_check.h"
#include "search/query/search.h"

/* Begin with zeros. */
struct export_selection {
    struct search_query query;
    bool has_searched;
    struct assay_buffer claims; /* The ids that were found, sorted. */
    bool has_shortlist; /* Only the records in shortlist can have the dates. */
    struct assay_buffer shortlist;
};

/* Selects among the checks of query->team. Only words, standings,
 * is_corrected and an asker's filter need the index. Borrows the query's texts.
 * The errors of search_claims. */
ASSAY_MUST_CHECK
enum assay_err export_selection_make(struct export_selection *selection,
                                     struct store_view *view,
                                     const struct search_asker *asker,
                                     const struct search_query *query);
void export_selection_clear(struct export_selection *selection);

/* As workflow_check_next_current, for the checks that are selected. NULL
 * selects all; only then is the cursor an LSN. */
ASSAY_MUST_CHECK
enum assay_err export_selection_next(const struct export_selection *selection,
                                     struct store_view *view,
                                     const struct assay_id *team,
                                     uint64_t *cursor,
                                     struct workflow_check *held);

#endif
