/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of claims. */
#include "routes.h"

#include "../room/search.h"
#include "filters.h"
#include "present/json/hits.h"

#define PARAMETERS                                                             \
    "q, url, team, topic, speaker, lang, rating, standing, since, until, "     \
    "sort, limit, after, as_of"

static bool is_parameter(const char *name)
{
    for (const char *at = PARAMETERS; *at != '\0'; at += strspn(at, ", ")) {
        const size_t len = strcspn(at, ",");

        if (strlen(name) == len && memcmp(at, name, len) == 0) {
            return true;
        }
        at += len;
    }
    return false;
}

/* A filter that was passed over would give a wrong list that looks right. */
static void check_names(struct web_call *call)
{
    const struct web_pairs query = call->request->query;

    for (size_t i = 0; i < query.count; i++) {
        const char *name = query.list[i].name;

        if (!is_parameter(name)) {
            web_call_refuse(call, "A parameter",
                            "is unknown. Choose from: " PARAMETERS);
        } else if (web_pairs_get((struct web_pairs){query.list, i}, name) !=
                   NULL) {
            web_call_refuse(call, name, "can be given only once");
        }
    }
}

enum assay_err web_api_claims(struct web_call *call)
{
    const struct assay_bytes sort = web_call_text(call, "sort");
    struct search_hits *hits = NULL;

    check_names(call);
    struct search_query query = web_filters_read(call, &call->id);

    query.after = web_call_text(call, "after");
    query.limit = web_call_limit(call, 20);
    if (sort.len > 0 && !search_sort_by_name(sort, &query.sort)) {
        web_call_refuse(call, "sort",
                        "must be best, newest, spread or speaker");
    }
    if (call->is_refused) {
        return ASSAY_OK;
    }
    enum assay_err err = web_visit_search(call->visit, &query, &hits);

    if (err == ASSAY_E_MALFORMED) {
        web_call_refuse(call, "after",
                        "must be the value of the field next from a page with "
                        "the same parameters");
    } else if (err == ASSAY_E_LIMIT) {
        web_call_refuse(call, "The search", "is too long. Use fewer words");
    } else if (err == ASSAY_OK) {
        err = web_call_json(call, present_json_hits(call->visit->view, hits),
                            ASSAY_OK);
        call->response->is_partial = search_hits_are_partial(hits);
        search_hits_free(hits);
    }
    return call->is_refused ? ASSAY_OK : err;
}
