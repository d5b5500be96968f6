/* SPDX-License-Identifier: Apache-2.0 */
/*
 * marked_text.h - a thread's text with its marks, and the checks beside each
 * paragraph.
 */
#ifndef ASSAY_WEB_PAGES_MARKED_TEXT_H
#define ASSAY_WEB_PAGES_MARKED_TEXT_H

#include "../html/layout.h"
#include "search/marks/marks.h"

void web_marked_text_write(struct web_page *page,
                           const struct search_marks *marks);

#define WEB_SUMMARY_MAX 12

/* The first claims of a text that have a rating. Begin with zeros. */
struct web_summary {
    struct assay_id claims[WEB_SUMMARY_MAX];
    size_t count;
};

void web_summary_add(struct web_summary *summary, const struct assay_id *claim);
void web_summary_write(struct web_page *page,
                       const struct web_summary *summary);

/* Who wrote a post, and when. Nothing if neither is known. */
void web_post_byline(struct web_page *page, const struct fmt_post *post);

/* An entry in the margin: a claim, its finding, and what each desk found. */
void web_margin_check(struct web_page *page,
                      const struct search_claim_mark *mark,
                      const struct store_check *check);

#endif
