/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tools.h - what readers do with a claim: share, cite, embed, download, check.
 */
#ifndef ASSAY_WEB_PAGES_TOOLS_H
#define ASSAY_WEB_PAGES_TOOLS_H

#include "../html/layout.h"

void web_tools_write(struct web_page *page, const struct store_check *check);

/* The section "Check it yourself". */
void web_tools_write_check(struct web_page *page,
                           const struct store_check *check);

#endif
