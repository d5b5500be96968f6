/* SPDX-License-Identifier: Apache-2.0 */
/*
 * similar.h - has this been checked? Finds the claims that are most like a text
 * (docs/search.md). Not installed.
 */
#ifndef ASSAY_STORE_SIMILAR_SIMILAR_H
#define ASSAY_STORE_SIMILAR_SIMILAR_H

#include "../search/search.h"

/*
 * The best claims for query->words, which is any text or one web address. The
 * query's filters apply; its order and cursor don't. A limit of 0 means 5.
 * except is a claim to leave out, or NULL; the asker's shows can leave out
 * more. Errors are those of store_search.
 */
ASSAY_MUST_CHECK
enum assay_err store_similar(struct store_view *view,
                             const struct store_asker *asker,
                             const struct store_query *query,
                             const struct assay_id *except,
                             struct store_hits **hits_out);

/* For a search box: store_search, but store_similar for a sentence or a post
 * that has no exact match or too many words. */
ASSAY_MUST_CHECK
enum assay_err store_search_or_similar(struct store_view *view,
                                       const struct store_asker *asker,
                                       const struct store_query *query,
                                       struct store_hits **hits_out);

/* "number", "name" or "negation"; static, stable. */
const char *store_difference_name(enum store_difference difference);

#endif
