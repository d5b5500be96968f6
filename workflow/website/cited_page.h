/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cited_page.h - compares a page as it is served today with what sources have
 * cited. For this subfolder only.
 *
 * Only like is compared with like. A copy that a browser has made, a post and
 * an edited copy differ from what a server sends, so they are left out.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_CITED_PAGE_H
#define ASSAY_WORKFLOW_WEBSITE_CITED_PAGE_H

#include "../capture/hollow_page.h"
#include "../capture/page_title.h"
#include "../capture/quotable.h"
#include "ask.h"

struct website_cited_quote {
    struct assay_id source;
    uint64_t print;
    bool stands;
    bool is_in_copy; /* Set only if it doesn't stand. */
};

/* Begin with zeros, and clear it whatever happened. */
struct website_cited_page {
    const struct website_answer *answer;
    struct capture_quotable file;
    /* With either, another page stands in its place, and says nothing. */
    enum capture_gate gate;
    bool is_consent;
    struct assay_buffer quotes; /* Empty if the page can't be read. */
    struct capture_page_title today;
    struct capture_page_title saved; /* Of the last saved copy. */
    struct assay_bytes moved_to;     /* Borrows from the answer; or none. */
};

/* The same for all forms of an address, as for a notice. */
uint64_t website_cited_key(struct assay_bytes url);

/* Stands for a title or a quote, and is never 0. */
uint64_t website_cited_print(struct assay_bytes text);

/* A source's place; zeros if the view doesn't give it. */
struct assay_place website_cited_place(struct store_view *view,
                                       const struct assay_id *source);

/* What a place quotes; or none. */
struct assay_bytes website_cited_words(const struct assay_place *place);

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
