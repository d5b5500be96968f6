/* SPDX-License-Identifier: Apache-2.0 */
#include "selection.h"

#include "system/array.h"
#include <stdlib.h>

static int compare(const void *a, const void *b)
{
    return memcmp(a, b, ASSAY_ID_SIZE);
}

/* The words may be in the rationale of a verdict on an earlier wording. */
static void add_wordings(struct export_selection *selection,
                         const struct store_check *whole)
{
    for (size_t i = 0; i < whole->statement_count; i++) {
        if (whole->statements[i].is_wording) {
            SYSTEM_ARRAY_ADD(&selection->claims, whole->statements[i].item->id);
        }
    }
}

static enum assay_err find_claims(struct export_selection *selection,
                                  struct store_view *view,
                                  const struct search_asker *asker)
{
    const struct search_query *wanted = &selection->query;
    struct search_query query = {.words = wanted->words,
                                 .is_exact = true,
                                 .standings = wanted->standings,
                                 .is_corrected = wanted->is_corrected,
                                 .team =
                                     wanted->is_corrected ? wanted->team : NULL,
                                 .sort = SEARCH_SORT_NEWEST,
                                 .limit = SEARCH_LIMIT_MAX};
    char next[SEARCH_CURSOR_SIZE];

    do {
        struct search_hits *hits = NULL;
        const enum assay_err err = search_claims(view, asker, &query, &hits);

        if (err != ASSAY_OK) {
            return err;
        }
        for (size_t i = 0; i < hits->count; i++) {
            add_wordings(selection, hits->list[i].check);
        }
        memcpy(next, hits->next, sizeof(next));
        query.after = assay_bytes_of(next);
        search_hits_free(hits);
    } while (query.after.len > 0);
    return assay_buffer_err(&selection->claims);
}

enum assay_err export_selection_make(struct export_selection *selection,
                                     struct store_view *view,
                                     const struct search_asker *asker,
                                     const struct search_query *query)
{
    struct assay_buffer *claims = &selection->claims;

    selection->query = *query;
    selection->has_searched = query->words.len > 0 || query->standings != 0 ||
                              query->is_corrected ||
                              (asker != NULL && asker->shows != NULL);
    claims->len = 0;
    const enum assay_err err = selection->has_searched
                                   ? find_claims(selection, view, asker)
                                   : ASSAY_OK;
    if (claims->len > 0) {
        qsort(claims->data, claims->len / ASSAY_ID_SIZE, ASSAY_ID_SIZE,
              compare);
    }
    return err;
}

void export_selection_clear(struct export_selection *selection)
{
    assay_buffer_clear(&selection->claims);
}

bool export_selection_has(const struct export_selection *selection,
                          const struct workflow_check *held)
{
    if (selection == NULL) {
        return true;
    }
    const struct assay_buffer *claims = &selection->claims;

    return search_query_admits(&selection->query, &held->claim, &held->item,
                               held->check.rating) &&
           (!selection->has_searched ||
            (claims->len > 0 && bsearch(held->claim_id.hash, claims->data,
                                        claims->len / ASSAY_ID_SIZE,
                                        ASSAY_ID_SIZE, compare) != NULL));
}
