/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_facts.h - what a web page says about itself, apart from its ClaimReview.
 */
#ifndef ASSAY_FORMATS_TABLES_PAGE_FACTS_H
#define ASSAY_FORMATS_TABLES_PAGE_FACTS_H

#include "protocol/reading/tokenizer.h"
#include "table.h"

/* The table keeps all texts; a missing one is empty. */
struct fmt_page_facts {
    const char *url;  /* The canonical address, or else the fetched one. */
    const char *base; /* For relative addresses. */
    const char *title;
    const char *headlines; /* All its titles and its h1, a line each. */
    const char *description;
    const char *published;
    const char *language;
    uint64_t modified_s;
    bool has_password; /* It has WordPress's form in place of its text. */
};

/* fetched_url is empty for a saved page. */
struct fmt_page_facts fmt_page_facts(struct fmt_table *table,
                                     struct assay_bytes page,
                                     const char *fetched_url);

/* Adds the whole address that a link means on a page with this base. Without a
 * base, that is the link as it is. */
void fmt_page_resolve(const char *base, struct assay_bytes link,
                      struct assay_buffer *out);

/* Finds the next script with JSON-LD. value is working memory. */
bool fmt_page_next_script(struct assay_html_tokenizer *tokenizer,
                          struct assay_buffer *value,
                          struct assay_bytes *json_out);

#endif
