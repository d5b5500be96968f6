/* SPDX-License-Identifier: Apache-2.0 */
/*
 * citations.h - the sources that a past verdict or an objection cites, as links
 * to their entries on the same page.
 */
#ifndef ASSAY_WEB_PAGES_CITATIONS_H
#define ASSAY_WEB_PAGES_CITATIONS_H

#include "../html/layout.h"

void web_citations_write(struct web_page *page, const struct store_check *check,
                         const struct store_item *citing);

#endif
