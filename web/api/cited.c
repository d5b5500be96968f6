/* SPDX-License-Identifier: Apache-2.0 */
#include "present/json/cited.h"
#include "../room/search.h"
#include "routes.h"

static constexpr size_t LIMIT_DEFAULT = 50;

enum assay_err web_api_cited(struct web_call *call)
{
    const struct search_asker asker = web_visit_asker(call->visit);
    struct present_cited page = {.doc = &call->doc,
                                 .view = call->visit->view,
                                 /* A static file has no second page. */
                                 .limit =
                                     call->visit->room->is_static
                                         ? SIZE_MAX
                                         : web_call_limit(call, LIMIT_DEFAULT)};
    struct search_cited cited;

    if (!search_cited_by_name(call->key, &cited)) {
        web_call_refuse(call, "The key", "must be the page_key of a source");
    }
    cited.after = web_call_number(call, "after");
    if (call->is_refused) {
        return ASSAY_OK;
    }
    const enum assay_err err = present_cited_json(&page, &asker, &cited);

    call->response->is_partial = page.is_behind;
    return web_call_json(call, page.document, err);
}
