/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_links.h - the links of an article that may be its sources: those in its
 * body that lead to other sites, without menus, share buttons and profiles.
 */
#ifndef ASSAY_FORMATS_TABLES_PAGE_LINKS_H
#define ASSAY_FORMATS_TABLES_PAGE_LINKS_H

#include "page_facts.h"

/* A line for each, kept by the table; NULL if there are none. Those beyond
 * FMT_TABLE_LINKS_MAX are only counted. */
const char *fmt_page_links(struct fmt_table *table, struct assay_bytes page,
                           const struct fmt_page_facts *facts,
                           size_t *omitted_count_out);

#endif
