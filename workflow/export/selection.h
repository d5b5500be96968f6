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

/* Whether a completed check is selected. NULL selects all. */
bool export_selection_has(const struct export_selection *selection,
                          const struct workflow_check *held);

#endif
