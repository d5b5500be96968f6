/* SPDX-License-Identifier: Apache-2.0 */
/*
 * filters.h - the parameters that narrow a list of claims or a feed.
 */
#ifndef ASSAY_WEB_API_FILTERS_H
#define ASSAY_WEB_API_FILTERS_H

#include "call.h"
#include "search/query/search.h"

/* Refuses the call if a filter is wrong or repeated. The query points to team
 * if the call names one. */
struct search_query web_filters_read(struct web_call *call,
                                     struct assay_id *team);

/* Adds the call's filters as the query of an address, in a fixed order. */
void web_filters_write(const struct web_call *call, struct assay_buffer *out);

/* Whether a check may have passed the filters before it was corrected,
 * retracted or erased. The team is not looked at. The errors of a search. */
ASSAY_MUST_CHECK
enum assay_err web_filters_once_passed(const struct search_query *query,
                                       const struct store_check *whole,
                                       bool *has_passed_out);

#endif
