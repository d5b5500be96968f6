/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hits.h - the memory of a page of hits.
 */
#ifndef ASSAY_STORE_SEARCH_HITS_H
#define ASSAY_STORE_SEARCH_HITS_H

#include "search.h"

/* An empty page with room for count hits. ASSAY_E_LIMIT if the query is beyond
 * the limits, ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_hits_new(const struct store_query *query, size_t count,
                              struct store_hits **hits_out);

/* Makes a page empty again. */
void store_hits_empty(struct store_hits *hits);

void store_hit_clear(struct store_hit *hit);

#endif
