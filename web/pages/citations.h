/* SPDX-License-Identifier: Apache-2.0 */
/*
 * citations.h - the sources that a verdict or an objection cites, as links to
 * their entries on the same page.
 */
#ifndef ASSAY_WEB_PAGES_CITATIONS_H
#define ASSAY_WEB_PAGES_CITATIONS_H

#include "../html/layout.h"

void web_citations_write(struct web_page *page, const struct store_chain *whole,
                         const struct store_item *citing);

/* Goes through the sources of joined claims by stance, each once. Begin with
 * whole, citing and zeros. */
struct web_source_walk {
    const struct store_chain *whole;
    const struct assay_record *citing; /* Only its sources; NULL for all. */
    const struct store_chain_source *source;
    size_t stance_index;
    size_t chain_index;
    size_t index;
};

bool web_source_next(struct web_source_walk *walk);

#endif
