/* SPDX-License-Identifier: Apache-2.0 */
/*
 * quote.h - a quote on a claim's page: its words, what is known of its saved
 * page, and a fold with the sentences around it.
 */
#ifndef ASSAY_WEB_PAGES_QUOTE_H
#define ASSAY_WEB_PAGES_QUOTE_H

#include "../html/layout.h"

/* Leaves out the words if they are the same as told, which may be none. Returns
 * false if the saved page is damaged or lacks the quote, the quote cuts a word
 * in two, or a post has a notable origin. */
bool web_quote_write(struct web_page *page, const struct store_place *place,
                     struct assay_bytes told);

/* Whether web_quote_write shows the words outside the fold. */
bool web_quote_is_open(const struct store_place *place,
                       struct assay_bytes told);

/* Whether this node has the bytes of a place's saved page. */
bool web_quote_has_bytes(const struct store_place *place);

/* For lists: says how a source shows a quote differently. */
void web_quote_difference(struct web_html *html, enum store_quote_flaw flaw,
                          struct assay_bytes page_words);

#endif
