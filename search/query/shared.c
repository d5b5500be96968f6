/* SPDX-License-Identifier: Apache-2.0 */
#include "shared.h"

#include "../index/listings.h"
#include "../index/update.h"
#include "store/handle.h"
#include "store/lists.h"
#include "system/array.h"

struct asking {
    struct store_view *view;
    struct assay_buffer *lsns;
    bool is_behind;
};

static void read_list(struct search_index *index, void *context)
{
    struct asking *asking = context;

    asking->is_behind = search_index_read(index, asking->view, true, false);
    asking->lsns->len = 0;
    struct search_statement *rows = SEARCH_SQL(
        &index->sql, "SELECT claim FROM lists WHERE facet = ? AND claim <= ?",
        SEARCH_FACET_SHARED, store_view_last_lsn(asking->view));

    while (!asking->is_behind && search_sql_next(rows)) {
        const uint64_t lsn = search_sql_number(rows, 0);

        SYSTEM_ARRAY_ADD(asking->lsns, lsn);
    }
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

enum assay_err search_shared_list(struct store_view *view,
                                  struct assay_buffer *lsns_out)
{
    struct asking asking = {view, lsns_out, false};
    enum assay_err err = search_index_use(
        store_view_ledger(view), SEARCH_FALLBACK_QUICK, read_list, &asking);

    if (err != ASSAY_OK || asking.is_behind) {
        err = add_all(view, lsns_out);
    }
    (void)system_array_unique(lsns_out, sizeof(uint64_t),
                              system_array_compare_u64);
    return err == ASSAY_OK ? assay_buffer_err(lsns_out) : err;
}
