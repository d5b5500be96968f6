/* SPDX-License-Identifier: Apache-2.0 */
/*
 * support.h - the sources on which one current verdict rests, in its check as
 * the asker gets it.
 */
#ifndef ASSAY_SEARCH_CITED_SUPPORT_H
#define ASSAY_SEARCH_CITED_SUPPORT_H

#include "../query/search.h"

struct search_support {
    struct store_check *check;
    const struct store_verdict *verdict;
    /* Each once: those that it or its basis cites, then those to which traces
     * lead, the nearest first. */
    const struct store_source **sources;
    size_t count;
    size_t cited_count;
    bool lacks_some; /* It cites a source that the asker doesn't get. */
    bool is_for_readers;
};

/* Clear it in any case. ASSAY_E_NOT_FOUND unless the verdict is current and
 * counts, and the errors of store_check_read. */
ASSAY_MUST_CHECK
enum assay_err search_support_read(struct store_view *view,
                                   const struct search_asker *asker,
                                   const struct store_row *verdict,
                                   struct search_support *support_out);
void search_support_clear(struct search_support *support);

/* The address of a source, if the asker gets it. */
struct assay_bytes search_support_url(const struct search_support *support,
                                      size_t index);

/* Whether a trace leads from one source straight to another. */
bool search_support_is_traced(const struct search_support *support, size_t from,
                              size_t to);

#endif
