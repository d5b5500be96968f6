/* SPDX-License-Identifier: Apache-2.0 */
#include "selection.h"

#include "search/query/shortlists.h"
#include "store/damaged.h"
#include "store/log.h"
#include "system/array.h"

#include <stdlib.h>

/* Exports go log by log. */
struct position {
    uint64_t log_lsn;
    uint64_t seq;
    uint64_t lsn;
};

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

static int compare_positions(const void *left, const void *right)
{
    const struct position *a = left;
    const struct position *b = right;

    if (a->log_lsn != b->log_lsn) {
        return system_array_order(a->log_lsn, b->log_lsn);
    }
    return a->seq != b->seq ? system_array_order(a->seq, b->seq)
                            : system_array_order(a->lsn, b->lsn);
}

/* Without a shortlist, all of the team's records are read. */
static enum assay_err make_shortlist(struct export_selection *selection,
                                     struct store_view *view)
{
    const struct search_query *query = &selection->query;
    struct assay_buffer found = {};
    struct store_row row;
    struct store_log log;
    enum assay_err err =
        query->since_s == 0 || query->team == nullptr
            ? ASSAY_E_NOT_FOUND
            : search_shortlist_since(view, query->team, query->since_s, &found);
    const uint64_t *lsns = system_array_items(&found);

    selection->shortlist.len = 0;
    for (size_t i = 0; err == ASSAY_OK && i < found.len / sizeof(*lsns); i++) {
        err = store_readable_by_lsn(view, lsns[i], &row);
        if (err == ASSAY_OK) {
            err = store_log_find(view, assay_record_log(&row.record), &log);
        }
        if (err == ASSAY_OK && assay_id_equal(&log.team, query->team)) {
            const struct position position = {row.log_lsn,
                                              row.record.payload.seq, row.lsn};

            SYSTEM_ARRAY_ADD(&selection->shortlist, position);
        }
    }
    selection->has_shortlist = err == ASSAY_OK;
    (void)system_array_unique(&selection->shortlist, sizeof(struct position),
                              compare_positions);
    assay_buffer_clear_for(&found, &selection->shortlist);
    return err == ASSAY_OK ? assay_buffer_err(&selection->shortlist)
                           : assay_allow_not_found(err);
}

static bool is_selected(const struct export_selection *selection,
                        const struct workflow_check *held)
{
    const struct assay_buffer *claims = &selection->claims;

    return search_query_admits(&selection->query, &held->claim, &held->item,
                               held->check.rating) &&
           (!selection->has_searched ||
            system_array_has(claims, &held->claim_id, ASSAY_ID_SIZE, compare));
}

static enum assay_err next_listed(const struct assay_buffer *shortlist,
                                  struct store_view *view, uint64_t *index,
                                  struct workflow_check *held)
{
    const struct position *list = system_array_items(shortlist);
    enum assay_err err = ASSAY_E_NOT_FOUND;

    while (err == ASSAY_E_NOT_FOUND &&
           *index < shortlist->len / sizeof(*list)) {
        err = workflow_check_current(view, list[(*index)++].lsn, held);
    }
    return err;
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
    return err == ASSAY_OK ? make_shortlist(selection, view) : err;
}

void export_selection_clear(struct export_selection *selection)
{
    assay_buffer_clear(&selection->claims);
    assay_buffer_clear(&selection->shortlist);
}

enum assay_err export_selection_next(const struct export_selection *selection,
                                     struct store_view *view,
                                     const struct assay_id *team,
                                     uint64_t *cursor,
                                     struct workflow_check *held)
{
    enum assay_err err;

    do {
        err = selection != nullptr && selection->has_shortlist
                  ? next_listed(&selection->shortlist, view, cursor, held)
                  : workflow_check_next_current(view, team, cursor, held);
    } while (err == ASSAY_OK && selection != nullptr &&
             !is_selected(selection, held));
    return err;
}
