/* SPDX-License-Identifier: Apache-2.0 */
#include "hits.h"

#include "system/array.h"

#include <stdlib.h>

struct page {
    struct search_hits hits; /* First: what is handed out points here. */
    struct search_hit list[];
};

enum assay_err search_hits_new(const struct search_query *query, size_t count,
                               struct search_hits **hits_out)
{
    if (query->words.len > SEARCH_TEXT_MAX ||
        query->url.len > SEARCH_TEXT_MAX || query->limit > SEARCH_LIMIT_MAX) {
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

void search_hits_empty(struct search_hits *hits)
{
    while (hits->count > 0) {
        search_hit_clear(&hits->list[--hits->count]);
    }
    hits->next[0] = '\0';
    hits->replaced.count = 0;
}

void search_hits_cut(struct search_hits *hits, size_t count)
{
    while (hits->count > count) {
        search_hit_clear(&hits->list[--hits->count]);
        memcpy(hits->next, hits->list[count - 1].cursor, sizeof(hits->next));
    }
}

size_t search_hits_count_strong(const struct search_hits *hits)
{
    size_t count = 0;

    for (size_t i = 0; i < hits->count; i++) {
        count += hits->list[i].closeness != SEARCH_WEAK;
    }
    return count;
}

bool search_hit_is_doubtful(const struct search_hit *hit)
{
    return hit->differences != 0 ||
           (hit->closeness == SEARCH_CLOSE && !hit->is_likely &&
            hit->snippet.mark_count + hit->asked.mark_count > 0);
}

void search_hits_free(struct search_hits *hits)
{
    if (hits != NULL) {
        search_hits_empty(hits);
        free(hits);
    }
}

void search_replaced_add(struct search_replaced *replaced,
                         const struct assay_id *claim)
{
    if (replaced->count < SEARCH_REPLACED_MAX &&
        !system_array_has_id(replaced->claims, replaced->count, claim)) {
        replaced->claims[replaced->count++] = *claim;
    }
}

void search_hit_clear(struct search_hit *hit)
{
    store_check_free(hit->check);
    assay_buffer_clear(&hit->passage);
    store_check_free(hit->original);
    hit->check = hit->original = NULL;
}

static bool has_claim(const struct search_hits *hits,
                      const struct store_check *check)
{
    for (size_t i = 0; i < hits->count; i++) {
        if (hits->list[i].check != NULL &&
            store_check_has(check, &hits->list[i].check->item->id)) {
            return true;
        }
    }
    return false;
}

void search_hits_take(struct search_hits *hits, size_t limit,
                      struct search_hit *hit)
{
    if (hit->check != NULL && hits->count < limit &&
        !has_claim(hits, hit->check)) {
        hit->is_likely = hit->is_likely && hits->count == 0;
        hits->list[hits->count++] = *hit;
        *hit = (struct search_hit){.check = NULL};
    }
}
