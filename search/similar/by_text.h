/* SPDX-License-Identifier: Apache-2.0 */
/*
 * by_text.h - the claims that are most like a text, and how far each can be
 * relied on (docs/fact-checkers/search.md).
 */
#ifndef ASSAY_SEARCH_SIMILAR_BY_TEXT_H
#define ASSAY_SEARCH_SIMILAR_BY_TEXT_H

#include "../query/search.h"

/* As search_similar, but addresses are not looked up, and the query has a
 * limit. */
ASSAY_MUST_CHECK
enum assay_err search_by_text(struct store_view *view,
                              const struct search_asker *asker,
                              const struct search_query *query,
                              const struct assay_id *except,
                              struct search_hits **hits_out);

#endif
