/* SPDX-License-Identifier: Apache-2.0 */
#include "page_notices.h"

#include "search/cited/cited.h"
#include "search/cited/suspects.h"
#include "store/chain/page_notices.h"
#include "store/damaged.h"
#include "store/log.h"
#include "system/array.h"

enum assay_err present_page_notices_suspect(struct store_stale_search *search)
{
    const struct store_list_query all = {.list = STORE_LIST_KIND,
                                         .kind = ASSAY_KIND_PAGE_NOTICE};
    struct assay_page_notice said;
    struct store_log log;
    struct store_row row;
    uint64_t lsn = 0;
    bool is_behind = false;
    enum assay_err err =
        store_lsn_set_init(&search->noticed, store_view_last_lsn(search->view));

    while (err == ASSAY_OK &&
           (err = store_readable_list_next(search->view, &all, &lsn, &row)) ==
               ASSAY_OK) {
        if (assay_page_notice_of(&row.record, &said) &&
            said.event == ASSAY_PAGE_RETRACTED &&
            store_log_find(search->view, assay_record_log(&row.record), &log) ==
                ASSAY_OK &&
            system_array_has_id(search->teams, search->team_count, &log.team)) {
            err = search_suspects_add(search->view, &(struct search_asker){},
                                      search_cited_page(said.url).key,
                                      &search->noticed, &is_behind);
        }
    }
    return assay_allow_not_found(err);
}
