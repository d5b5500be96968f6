/* SPDX-License-Identifier: Apache-2.0 */
#include "stale.h"

#include "entries.h"
#include "present/desk/page_notices.h"
#include "present/json/chain.h"
#include "store/desk/stale.h"

/* Older ones move up as the desk deals with these. */
#define LIST_MAX 50

enum assay_err web_desk_stale(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "verdicts");
    struct store_stale_search search = {.view = call->view,
                                        .ledger = call->desk->ledger,
                                        .teams = &call->me.team,
                                        .team_count = 1};
    struct store_row row;
    enum assay_err err = present_page_notices_suspect(&search);

    for (size_t i = 0; err == ASSAY_OK && i < LIST_MAX; i++) {
        err = store_stale_next(&search, &row);
        if (err == ASSAY_OK) {
            json_t *entry = web_entry_of(call, &row.record.id);

            fmt_doc_put(&call->doc, entry, "stale_source",
                        present_doubt_json(&call->doc, search.source));
            fmt_doc_add(&call->doc, list, entry);
        }
    }
    store_stale_clear(&search);
    return assay_allow_not_found(err);
}
