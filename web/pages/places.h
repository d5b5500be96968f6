/* SPDX-License-Identifier: Apache-2.0 */
/*
 * places.h - where something was said: the link, the marked quote and the
 * saved page.
 */
#ifndef ASSAY_WEB_PAGES_PLACES_H
#define ASSAY_WEB_PAGES_PLACES_H

#include "../html/layout.h"

/* Writes who was interviewed, else the title, else the address. */
void web_place_title(struct web_page *page, const struct store_place *place);

/* The title, as a link to the original if there is an address, and the page
 * or the moment. */
void web_place_link(struct web_page *page, const struct store_place *place);

/* The quote within its passage, and what was saved. Returns false if the saved
 * page is damaged or lacks the quote, the quote cuts a word in two, or a post
 * has a notable origin. */
bool web_place_quote(struct web_page *page, const struct store_place *place);

/* The section "Where it was said". */
void web_places_write(struct web_page *page, const struct store_chain *chain);

#endif
