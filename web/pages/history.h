/* SPDX-License-Identifier: Apache-2.0 */
/*
 * history.h - the fold "What happened when", with links to the page as it
 * was.
 */
#ifndef ASSAY_WEB_PAGES_HISTORY_H
#define ASSAY_WEB_PAGES_HISTORY_H

#include "../html/layout.h"

void web_history_write(struct web_page *page, const struct store_check *check);

#endif
