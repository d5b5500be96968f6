/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sources.h - the tree of sources, below a claim's finding.
 */
#ifndef ASSAY_WEB_PAGES_SOURCES_H
#define ASSAY_WEB_PAGES_SOURCES_H

#include "../html/layout.h"

void web_sources_write(struct web_page *page, const struct store_check *check);

/* The notices about a source's page. */
void web_sources_write_notices(struct web_page *page,
                               const struct store_source *source);

#endif
