/* SPDX-License-Identifier: Apache-2.0 */
#include "search.h"

#include "search/similar/similar.h"

static bool shows(void *visit, const struct store_row *row)
{
    return present_visit_shows(visit, row);
}

struct search_asker web_visit_asker(struct present_visit *visit)
{
    struct search_asker asker = {.context = visit,
                                 .shows = shows,
                                 .readers = present_visit_readers(visit),
                                 .has_budget = !visit->room->is_static};

    asker.own_teams = present_visit_teams(visit, &asker.own_team_count);
    return asker;
}

enum assay_err web_visit_search(struct present_visit *visit,
                                const struct search_query *query,
                                struct search_hits **hits_out)
{
    const struct search_asker asker = web_visit_asker(visit);
    struct search_query ours = *query;
    struct search_hits *hits = NULL;

    ours.with_pages = false;
    enum assay_err err = search_or_similar(visit->view, &asker, &ours, &hits);
    if (err == ASSAY_OK) {
        err = present_visit_err(visit);
    }
    if (err == ASSAY_OK) {
        *hits_out = hits;
    } else {
        search_hits_free(hits);
    }
    return err;
}
