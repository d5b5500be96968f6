/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cited.h - the page of the verdicts that rest on one source's address.
 */
#ifndef ASSAY_WEB_PAGES_CITED_H
#define ASSAY_WEB_PAGES_CITED_H

#include "../html/layout.h"

/* False if the name or the cursor is malformed. An address that the room
 * withholds gets the same empty page as one that nobody has cited. */
bool web_cited_page(struct web_page *page, struct assay_bytes name,
                    struct assay_bytes after);

/* A source's link to that page, if it has an address. */
void web_cited_link(struct web_page *page, const struct store_place *place);

#endif
