/* SPDX-License-Identifier: Apache-2.0 */
/*
 * search.h - the page of search results. The search box shows its element
 * "found" while a reader types.
 */
#ifndef ASSAY_WEB_PAGES_SEARCH_H
#define ASSAY_WEB_PAGES_SEARCH_H

#include "../html/layout.h"

void web_search_page(struct web_page *page);

#endif
