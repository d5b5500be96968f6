/* SPDX-License-Identifier: Apache-2.0 */
#include "shortlists.h"

#include "../index/listings.h"
#include "../index/update.h"
#include "store/handle.h"
#include "store/lists.h"
#include "system/array.h"

struct asking {
    struct store_view *view;
    uint32_t team; /* Its facet; 0 for the shared claims. */
    uint64_t since_s;
    struct assay_buffer *lsns;
    bool is_behind;
};

static struct search_statement *select_rows(struct search_sql *sql,
                                            const struct asking *asking)
{
    return asking->team == 0
               ? SEARCH_SQL(sql, "SELECT claim FROM lists WHERE facet = ?",
                            SEARCH_FACET_SHARED)
               : SEARCH_SQL(
                     sql,
                     "SELECT tie FROM lists WHERE facet = ? AND key >= ? "
                     "UNION ALL SELECT tie FROM lists WHERE facet = ?",
                     asking->team, asking->since_s, SEARCH_FACET_POSTDATED);
}

static void read_list(struct search_index *index, void *context)
{
    struct asking *asking = context;

    asking->is_behind = search_index_read(index, asking->view, true, false);
    asking->lsns->len = 0;
    struct search_statement *rows = select_rows(&index->sql, asking);

    while (!asking->is_behind && search_sql_next(rows)) {
        const uint64_t lsn = search_sql_number(rows, 0);

        if (lsn <= store_view_last_lsn(asking->view)) {
            SYSTEM_ARRAY_ADD(asking->lsns, lsn);
        }
    }
}

/* False if the index can't tell now. */
static bool ask(struct asking *asking)
{
    return search_index_use(store_view_ledger(asking->view),
                            SEARCH_FALLBACK_QUICK, read_list,
                            asking) == ASSAY_OK &&
           !asking->is_behind;
}

static enum assay_err put_in_order(struct assay_buffer *lsns)
{
    (void)system_array_unique(lsns, sizeof(uint64_t), system_array_compare_u64);
    return assay_buffer_err(lsns);
}

static enum assay_err add_all(struct store_view *view,
                              struct assay_buffer *lsns)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_CLAIM};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = store_list_next(view, &query, &cursor, &row)) == ASSAY_OK) {
        SYSTEM_ARRAY_ADD(lsns, row.lsn);
    }
    return assay_allow_not_found(err);
}

enum assay_err search_shortlist_shared(struct store_view *view,
                                       struct assay_buffer *lsns_out)
{
    const enum assay_err err =
        ask(&(struct asking){.view = view, .lsns = lsns_out})
            ? ASSAY_OK
            : add_all(view, lsns_out);

    return err == ASSAY_OK ? put_in_order(lsns_out) : err;
}

enum assay_err search_shortlist_since(struct store_view *view,
                                      const struct assay_id *team,
                                      uint64_t since_s,
                                      struct assay_buffer *lsns_out)
{
    struct asking asking = {
        .view = view,
        .team = search_facet_of(
            SEARCH_FACET_TEAM, (struct assay_bytes){team->hash, ASSAY_ID_SIZE}),
        .since_s = since_s,
        .lsns = lsns_out};

    return search_index_exists(store_view_ledger(view)) && ask(&asking)
               ? put_in_order(lsns_out)
               : ASSAY_E_NOT_FOUND;
}
