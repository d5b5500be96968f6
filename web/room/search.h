/* SPDX-License-Identifier: Apache-2.0 */
/*
 * search.h - the one way in which pages, feeds and the API list and find
 * claims.
 */
#ifndef ASSAY_WEB_ROOM_SEARCH_H
#define ASSAY_WEB_ROOM_SEARCH_H

#include "present/readers/visit.h"
#include "search/query/search.h"

/* Who gets only what the room shows. */
struct search_asker web_visit_asker(struct present_visit *visit);

/*
 * search_or_similar over what the room shows. Each hit has a chain, as
 * present_visit_check gives it. Saved pages are never searched. Free the hits
 * with search_hits_free before the visit ends. ASSAY_E_MALFORMED (the cursor)
 * and ASSAY_E_LIMIT are the client's mistakes.
 */
ASSAY_MUST_CHECK
enum assay_err web_visit_search(struct present_visit *visit,
                                const struct search_query *query,
                                struct search_hits **hits_out);

#endif
