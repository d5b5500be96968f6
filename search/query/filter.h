/* SPDX-License-Identifier: Apache-2.0 */
/*
 * filter.h - decides from the asker's view whether a claim passes a query's
 * filters. Failures go to the index's sql.err.
 */
#ifndef ASSAY_SEARCH_QUERY_FILTER_H
#define ASSAY_SEARCH_QUERY_FILTER_H

#include "../index/index.h"
#include "search.h"
#include "store/presented/markup.h"

#define SEARCH_FILTER_FACETS_MAX 8

struct search_filter {
    struct search_index *index;
    struct store_view *view;
    const struct search_asker *asker;
    const struct search_query *query;
    /* The lists that have every claim which passes. */
    uint32_t facets[SEARCH_FILTER_FACETS_MAX];
    size_t facet_count;
    struct store_quote_search quotes;
    size_t work; /* Roughly, the rows that were read. */
};

/* Begins anew with a connection; view, asker and query are set. */
void search_filter_begin(struct search_filter *filter,
                         struct search_index *index);

/* Whether the asker's budget of work is used up. */
bool search_filter_is_spent(const struct search_filter *filter);

/* Reads a row; false if it is not in the view. */
bool search_filter_row(struct search_filter *filter, uint64_t lsn,
                       struct store_row *row_out);

/* Whether the asker sees a record's words, and they are not withdrawn. */
bool search_filter_reads(const struct search_filter *filter,
                         const struct store_item *item);

/* The same for a verdict, which must not be superseded either. */
bool search_filter_reads_verdict(const struct search_filter *filter,
                                 const struct store_verdict *verdict);

/* Whether a team's verdicts count for the asker. */
bool search_filter_counts(const struct search_filter *filter,
                          const struct assay_id *team);

/* Whether a record is of the query's team, and a date within its time. */
bool search_filter_has_team(const struct search_filter *filter,
                            const struct store_item *item);
bool search_filter_has_standing(const struct search_filter *filter,
                                const struct store_check *check);
bool search_filter_has_date(const struct search_filter *filter,
                            uint64_t date_s);

/* Walks a claim's chain, whatever the filters. Leaves NULL for a claim that the
 * asker doesn't get. The errors of store_check_read. */
ASSAY_MUST_CHECK
enum assay_err search_filter_walk(struct search_filter *filter,
                                  const struct assay_id *claim,
                                  uint32_t page_max,
                                  struct store_check **check_out);

/* The chain of a claim; NULL if the asker does not see it or it can't pass. */
struct store_check *search_filter_check(struct search_filter *filter,
                                        const struct store_row *claim);

/* The same for a claim whose sources need not be searched. */
struct store_check *search_filter_brief_check(struct search_filter *filter,
                                              const struct store_row *claim);

/* Whether the claim of hit->check passes. If so, this fills the hit but for its
 * snippet, and returns the LSN of the record that dates it; else 0. */
uint64_t search_filter_pass(const struct search_filter *filter,
                            struct search_hit *hit);

/* Makes a hit of a claim that a search has listed; clear it in any case.
 * ASSAY_E_NOT_FOUND, and the errors of store_check_read. */
ASSAY_MUST_CHECK
enum assay_err search_hit_read(struct store_view *view,
                               const struct search_asker *asker,
                               const struct assay_id *claim,
                               struct search_hit *hit_out);

/* For a hit that will be shown: sets its original, if its claim is linked as a
 * translation, and finds the markup that its quotes lack. */
void search_filter_complete(struct search_filter *filter,
                            struct search_hit *hit);

#endif
