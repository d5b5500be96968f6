/* SPDX-License-Identifier: Apache-2.0 */
#include "open.h"

#include "store/changes/takedowns.h"
#include "store/damaged.h"
#include "store/lists.h"
#include "store/teams/choices.h"
#include "system/array.h"

/* Each step looks at every head. */
#define HEADS_MAX 2048

/* From an approval to its verdict to the claim. */
#define DEPTH_MAX 3

struct head {
    uint32_t facet;             /* 0: it is a single row. */
    struct search_open_row row; /* Zeros at the end. */
};

static int compare(const struct search_open_row *a,
                   const struct search_open_row *b)
{
    if (a->key != b->key) {
        return system_array_order(a->key, b->key);
    }
    return a->tie != b->tie ? system_array_order(a->tie, b->tie)
                            : system_array_order(a->claim, b->claim);
}

static void advance(struct search_index *index, struct head *head)
{
    const struct search_open_row end = head->row;

    head->row = (struct search_open_row){0, 0, 0};
    if (head->facet == 0) {
        return;
    }
    struct search_statement *next = SEARCH_SQL(
        &index->sql,
        "SELECT key, tie, claim FROM lists WHERE facet = ? AND (key, tie, "
        "claim) < (?, ?, ?) ORDER BY key DESC, tie DESC, claim DESC LIMIT 1",
        head->facet, end.key, end.tie, end.claim);

    while (search_sql_next(next)) {
        head->row = (struct search_open_row){search_sql_number(next, 0),
                                             search_sql_number(next, 1),
                                             search_sql_number(next, 2)};
    }
}

static bool has_room(const struct search_open *open)
{
    return open->heads.len < HEADS_MAX * sizeof(struct head);
}

static void add_list(struct search_open *open, uint32_t facet,
                     struct search_open_row end)
{
    struct head head = {facet, end};

    advance(open->filter->index, &head);
    SYSTEM_ARRAY_ADD(&open->heads, head);
}

static void add_teams(struct search_open *open, struct search_open_row end)
{
    const struct store_list_query teams = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    const struct search_filter *filter = open->filter;
    struct store_row row;
    uint64_t cursor = 0;

    while (
        has_room(open) &&
        search_index_found(filter->index, store_list_next(filter->view, &teams,
                                                          &cursor, &row))) {
        if (!search_filter_counts(filter, &row.record.id)) {
            add_list(open,
                     search_facet_of(SEARCH_FACET_TEAM,
                                     (struct assay_bytes){row.record.id.hash,
                                                          ASSAY_ID_SIZE}),
                     end);
        }
    }
}

/* The claim that a record is about. 0 if the record is itself a claim. */
static uint64_t claim_under(const struct search_filter *filter,
                            struct assay_id id)
{
    struct store_row row;

    for (int depth = 0;
         depth < DEPTH_MAX &&
         search_index_found(filter->index,
                            store_readable_by_id(filter->view, &id, &row));
         depth++) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (row.record.payload.kind == ASSAY_KIND_CLAIM || on == NULL) {
            return depth > 0 ? row.lsn : 0;
        }
        id = *on;
    }
    return 0;
}

static void add_claim(struct search_open *open, uint64_t claim,
                      struct search_open_row end)
{
    struct assay_buffer listings = {0};
    const size_t count =
        search_listings_get(open->filter->index, claim, &listings);
    const struct search_listing *list = system_array_items(&listings);

    for (size_t i = 0; i < count; i++) {
        const struct head head = {0, {list[i].key, list[i].tie, claim}};

        if (list[i].facet == SEARCH_FACET_ALL && compare(&head.row, &end) < 0) {
            SYSTEM_ARRAY_ADD(&open->heads, head);
        }
    }
    assay_buffer_clear(&listings);
}

static void add_hidden(struct search_open *open, struct search_open_row end)
{
    const struct search_filter *filter = open->filter;
    struct assay_buffer hidden = {0};

    (void)search_sql_ok(&filter->index->sql,
                        store_choice_list_hidden(filter->view, &hidden));
    struct store_fence fence = store_fence_begin(filter->view);

    (void)search_index_found(
        filter->index, store_fence_end(&fence, store_takedowns_list_signed(
                                                   filter->view, &hidden)));
    const struct assay_id *ids = system_array_items(&hidden);

    for (size_t i = 0; i < hidden.len / sizeof(*ids) && has_room(open); i++) {
        const uint64_t claim = claim_under(filter, ids[i]);

        if (claim != 0) {
            add_claim(open, claim, end);
        }
    }
    assay_buffer_clear(&hidden);
}

bool search_open_begin(struct search_open *open, struct search_filter *filter,
                       struct search_open_row end)
{
    if (filter->query->standings != SEARCH_STANDING_BIT(ASSAY_STANDING_NONE) ||
        store_view_as_of(filter->view) != STORE_NOW) {
        return false;
    }
    open->filter = filter;
    add_list(open, SEARCH_FACET_OPEN, end);
    add_teams(open, end);
    if (filter->asker->shows != NULL) {
        add_hidden(open, end);
    }
    return search_sql_ok(&filter->index->sql, assay_buffer_err(&open->heads)) &&
           has_room(open);
}

bool search_open_next(struct search_open *open, struct search_open_row *row_out)
{
    struct head *heads = system_array_items(&open->heads);
    const size_t count = open->heads.len / sizeof(*heads);
    struct search_open_row newest = {0, 0, 0};

    for (size_t i = 0; i < count; i++) {
        newest = compare(&heads[i].row, &newest) > 0 ? heads[i].row : newest;
    }
    for (size_t i = 0; i < count && newest.claim != 0; i++) {
        if (compare(&heads[i].row, &newest) == 0) {
            advance(open->filter->index, &heads[i]);
        }
    }
    *row_out = newest;
    return newest.claim != 0;
}

void search_open_note(const struct search_open *open, uint64_t low,
                      uint64_t high)
{
    const struct head *heads = system_array_items(&open->heads);

    for (size_t i = 0; i < open->heads.len / sizeof(*heads); i++) {
        if (heads[i].facet != 0) {
            search_listings_note(heads[i].facet, low, high);
        }
    }
}
