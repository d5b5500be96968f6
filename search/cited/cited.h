/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cited.h - which current verdicts rest on a page, a site or a DOI (RECORDS
 * 9.8). Not installed.
 *
 * The index proposes the sources that have the address. References lead from
 * there to the sources that are traced to them, and on to the verdicts. Each of
 * those is then confirmed in its check as the asker gets it, so a list has
 * nothing that the check's own page lacks. The work depends on the sources of
 * that address, and not on the size of the ledger.
 */
#ifndef ASSAY_SEARCH_CITED_CITED_H
#define ASSAY_SEARCH_CITED_CITED_H

#include "../query/search.h"
#include "../words/url_terms.h"
#include "protocol/kinds/page_notice.h"

enum search_cited_scope {
    SEARCH_CITED_PAGE,
    SEARCH_CITED_SITE, /* With its subdomains. */
    SEARCH_CITED_DOI   /* Any address that has it. */
};

/* What verdicts may rest on. */
struct search_cited {
    enum search_cited_scope scope;
    char key[SEARCH_ADDRESS_KEY_SIZE];
    uint64_t after; /* The position of the last verdict so far; or 0. */
};

/* The page at an address, even if that is a site's front page. With a
 * DOI in it, that is the study at all its addresses. */
struct search_cited search_cited_page(struct assay_bytes url);

/* What a notice reaches. */
struct search_cited search_cited_noticed(const struct assay_page_notice *said);

bool search_cited_has(const struct search_cited *cited, struct assay_bytes url);

/* A page's key as the room's addresses have it: 24 hexadecimal digits. */
static inline const char *search_cited_name(const struct search_cited *cited)
{
    return cited->key + 1;
}
bool search_cited_by_name(struct assay_bytes name,
                          struct search_cited *cited_out);

/* Reads what a person has typed; false if it is none of the three. */
bool search_cited_read(struct assay_bytes text, struct search_cited *cited_out);

/* A current verdict of a desk that counts. */
struct search_resting {
    const struct store_check *check;
    const struct store_verdict *verdict;
    const struct store_source *source; /* The nearest that has the address. */
    bool is_traced;      /* The verdict doesn't cite that itself. */
    bool is_only_origin; /* It rests on nothing else. */
    uint64_t position;
};

/* The argument is lent for the call. An error ends the walk, and
 * ASSAY_E_NOT_FOUND does so without a failure. */
typedef enum assay_err search_resting_fn(void *context,
                                         const struct search_resting *resting);

/*
 * Calls take once for each verdict: first for those of the asker's desk, and
 * within each group for the last to arrive first. The view must not be a
 * batch's. *is_behind_out, unless NULL, is as in search_hits. The errors of
 * take and of search_claims.
 */
ASSAY_MUST_CHECK
enum assay_err search_cited_each(struct store_view *view,
                                 const struct search_asker *asker,
                                 const struct search_cited *cited,
                                 search_resting_fn *take, void *context,
                                 bool *is_behind_out);

#endif
