/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cited_page.h - compares a page as it is served today with what sources have
 * cited. For this subfolder only.
 *
 * Only like is compared with like. A copy that a browser has made, a post and
 * an edited copy differ from what a server sends, so they are left out. A quote
 * is lost only if the same reader finds it in the source's own copy.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_CITED_PAGE_H
#define ASSAY_WORKFLOW_WEBSITE_CITED_PAGE_H

#include "../capture/hollow_page.h"
#include "../capture/quotable.h"
#include "ask.h"

/* Begin with zeros, and clear it whatever happened. */
struct website_cited_page {
    const struct website_answer *answer;
    struct capture_quotable file;
    /* With either, another page stands in its place, and says nothing. */
    enum capture_gate gate;
    bool is_consent;
    bool has_lost_quote;
    /* Prints, or 0: of today's title, and of that of the last saved copy. */
    uint64_t title;
    uint64_t saved_title;
    struct assay_bytes moved_to; /* Borrows from the answer; or none. */
};

/* The same for all forms of an address, as for a notice. */
uint64_t website_cited_key(struct assay_bytes url);

/* Reads a good answer, which it borrows. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err website_cited_page_read(struct website_cited_page *page,
                                       const struct website_answer *answer);

/* Adds what one source says. The view's errors, and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err website_cited_page_compare(struct website_cited_page *page,
                                          struct store_ledger *ledger,
                                          struct store_view *view,
                                          const struct assay_id *source);
void website_cited_page_clear(struct website_cited_page *page);

#endif
