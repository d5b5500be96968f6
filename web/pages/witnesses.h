/* SPDX-License-Identifier: Apache-2.0 */
/*
 * witnesses.h - who else had a verdict or saved page, and by when; two
 * histories; and the rooms that a page may ask for a second opinion.
 */
#ifndef ASSAY_WEB_PAGES_WITNESSES_H
#define ASSAY_WEB_PAGES_WITNESSES_H

#include "../html/layout.h"

/* Each writes nothing if there is nothing to say. */
void web_witnesses_write(struct web_page *page, const struct store_item *item);
void web_histories_write(struct web_page *page,
                         const struct store_verdict *verdict);

/* Lets the page fetch from the rooms that its proof names. Call it before
 * web_page_begin. */
void web_witnesses_allow_rooms(struct web_page *page);

#endif
