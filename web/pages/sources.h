/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sources.h - the section "Sources" of a claim and those joined to it.
 */
#ifndef ASSAY_WEB_PAGES_SOURCES_H
#define ASSAY_WEB_PAGES_SOURCES_H

#include "../html/layout.h"

void web_sources_write(struct web_page *page, const struct store_chain *whole);

/* The checks by other desks that sources report; for "What desks found". */
void web_sources_write_checks(struct web_page *page,
                              const struct store_chain *whole);

#endif
