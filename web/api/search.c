/* SPDX-License-Identifier: Apache-2.0 */
/* Lists of claims. */
#include "routes.h"

#include "../json/hits.h"
#include "../query.h"
#include "../room/search.h"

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

static void read_choices(struct web_call *call, struct search_query *query)
{
    const struct assay_bytes team = web_call_text(call, "team");
    const struct assay_bytes rating = web_call_text(call, "rating");
    const struct assay_bytes standing = web_call_text(call, "standing");
    const struct assay_bytes sort = web_call_text(call, "sort");

    query->team = team.len > 0 ? &call->id : NULL;
    if (team.len > 0 && !web_query_id(team, ASSAY_ID_TEAM, &call->id)) {
        web_call_refuse(call, "team", "must be a complete team id");
    }
    query->rating = assay_rating_by_name(rating);
    if (rating.len > 0 && query->rating == 0) {
        web_call_refuse(
            call, "rating",
            "must be one of Assay's ratings, such as false or mostly-true");
    }
    query->standings = search_standings_by_name(standing);
    if (standing.len > 0 && query->standings == 0) {
        web_call_refuse(
            call, "standing",
            "must be checked, none, single, agreed, close or contested");
    }
    if (sort.len > 0 && !search_sort_by_name(sort, &query->sort)) {
        web_call_refuse(call, "sort",
                        "must be best, newest, spread or speaker");
    }
}

enum assay_err web_api_claims(struct web_call *call)
{
    struct search_hits *hits = NULL;
    struct search_query query = {
        .words = web_call_text(call, "q"),
        .url = web_call_text(call, "url"),
        .topic = web_call_text(call, "topic"),
        .speaker = web_call_text(call, "speaker"),
        .lang = web_call_text(call, "lang"),
        .since_s = web_call_time(call, "since"),
        .until_s = web_call_time(call, "until"),
        .after = web_call_text(call, "after"),
        .limit = web_call_limit(call, 20),
    };

    check_names(call);
    read_choices(call, &query);
    if (call->is_refused) {
        return ASSAY_OK;
    }
    enum assay_err err = web_visit_search(call->visit, &query, &hits);

    if (err == ASSAY_E_MALFORMED) {
        web_call_refuse(call, "after",
                        "must be the next of a page with the same parameters");
    } else if (err == ASSAY_E_LIMIT) {
        web_call_refuse(call, "The search", "is too long. Use fewer words");
    } else if (err == ASSAY_OK) {
        err = web_call_json(call, web_json_hits(call->visit->view, hits),
                            ASSAY_OK);
        call->response->is_partial = search_hits_are_partial(hits);
        search_hits_free(hits);
    }
    return call->is_refused ? ASSAY_OK : err;
}
