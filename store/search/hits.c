/* SPDX-License-Identifier: Apache-2.0 */
#include "hits.h"

#include <stdlib.h>

struct page {
    struct store_hits hits; /* First: what is handed out points here. */
    struct store_hit list[];
};

enum assay_err store_hits_new(const struct store_query *query, size_t count,
                              struct store_hits **hits_out)
{
    if (query->words.len > STORE_SEARCH_TEXT_MAX ||
        query->url.len > STORE_SEARCH_TEXT_MAX ||
        query->limit > STORE_SEARCH_LIMIT_MAX) {
        return ASSAY_E_LIMIT;
    }
    struct page *page =
        calloc(1, sizeof(*page) + count * sizeof(page->list[0]));
    if (page == NULL) {
        return ASSAY_E_NOMEM;
    }
    page->hits.list = page->list;
    *hits_out = &page->hits;
    return ASSAY_OK;
}

void store_hits_empty(struct store_hits *hits)
{
    while (hits->count > 0) {
        store_hit_clear(&hits->list[--hits->count]);
    }
    hits->next[0] = '\0';
}

void store_hits_free(struct store_hits *hits)
{
    if (hits != NULL) {
        store_hits_empty(hits);
        free(hits);
    }
}

void store_hit_clear(struct store_hit *hit)
{
    store_chain_free(hit->chain);
    assay_buffer_clear(&hit->passage);
    hit->chain = NULL;
}
