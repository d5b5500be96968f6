/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sieve.h - decides from the asker's view whether a claim passes a query's
 * filters. Failures go to the catalog's sql.err.
 */
#ifndef ASSAY_STORE_SEARCH_SIEVE_H
#define ASSAY_STORE_SEARCH_SIEVE_H

#include "../catalog/catalog.h"
#include "search.h"

#define STORE_SIEVE_FACETS_MAX 8

struct store_sieve {
    struct store_catalog *catalog;
    struct store_view *view;
    const struct store_asker *asker;
    const struct store_query *query;
    /* The lists that have every claim which passes. */
    uint32_t facets[STORE_SIEVE_FACETS_MAX];
    size_t facet_count;
    size_t work; /* Roughly, the rows that were read. */
};

/* Begins anew with a connection; view, asker and query are set. */
void store_sieve_begin(struct store_sieve *sieve,
                       struct store_catalog *catalog);

/* Whether a hurried asker's share of work is used up. */
bool store_sieve_is_spent(const struct store_sieve *sieve);

/* Reads a row; false if it is not in the view. */
bool store_sieve_row(struct store_sieve *sieve, uint64_t lsn,
                     struct store_row *row_out);

/* Whether the asker sees a record's words, and they are not withdrawn. */
bool store_sieve_reads(const struct store_sieve *sieve,
                       const struct store_item *item);

/* The same for a verdict, which must not be superseded either. */
bool store_sieve_reads_verdict(const struct store_sieve *sieve,
                               const struct store_chain_verdict *verdict);

/* Whether a record is of the query's team, and a date within its time. */
bool store_sieve_has_team(const struct store_sieve *sieve,
                          const struct store_item *item);
bool store_sieve_has_date(const struct store_sieve *sieve, uint64_t date_s);

/* The chain of a claim; NULL if the asker does not see it or it can't pass. */
struct store_chain *store_sieve_chain(struct store_sieve *sieve,
                                      const struct store_row *claim);

/* Whether the claim of hit->chain passes. If so, this fills the hit but for its
 * snippet, and returns the LSN of the record that dates it; else 0. */
uint64_t store_sieve_pass(const struct store_sieve *sieve,
                          struct store_hit *hit);

#endif
