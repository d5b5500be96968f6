/* SPDX-License-Identifier: Apache-2.0 */
/*
 * thread.h - the page of a saved thread: its quoted passages with their checks,
 * or its whole text if that is released.
 */
#ifndef ASSAY_WEB_PAGES_THREAD_H
#define ASSAY_WEB_PAGES_THREAD_H

#include "../html/layout.h"

/* False if the room shows no passage of this capture. */
bool web_thread_page(struct web_page *page, const struct assay_id *capture);

/* Links to the pages of a claim's threads that have more than this check. No
 * proof shows that, so they belong with the related claims. */
void web_thread_links(struct web_page *page, const struct store_check *check);

#endif
