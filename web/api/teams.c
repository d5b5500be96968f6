/* SPDX-License-Identifier: Apache-2.0 */
/* Teams and the history of their keys. */
#include "routes.h"

#include "../room/proof.h"
#include "present/json/team.h"
#include "present/readers/reports.h"
#include "store/refs.h"
#include "store/teams/grants.h"

/* By the room's choice. Whom the operator trusts in private stays private. */
static const char *counts_as(const struct present_visit *visit,
                             const struct assay_id *team)
{
    if (!present_visit_shows_team(visit, team)) {
        return "other";
    }
    return present_reports_reach(visit, team) ? "own" : "trusted";
}

/* Adds a grant and its revocations. */
static enum assay_err add_grant(struct web_call *call, json_t *list,
                                const struct assay_id *grant)
{
    struct store_row row;
    uint64_t after = 0;
    enum assay_err err = store_view_by_id(call->visit->view, grant, &row);

    while (err == ASSAY_OK) {
        if (web_call_shows(call, &row)) {
            err = web_call_add_record(call, list, &row);
        }
        if (err == ASSAY_OK) {
            err = store_refs_next(call->visit->view, grant, ASSAY_KIND_REVOKE,
                                  &after, &row);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err web_api_teams(struct web_call *call)
{
    json_t *document = fmt_doc_begin(&call->doc, "assay-teams/1");
    json_t *list = fmt_doc_list(&call->doc);
    size_t count = 0;
    const struct assay_id *teams = present_visit_teams(call->visit, &count);
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        struct store_row row;

        call->id = teams[i];
        err = web_call_row(call, ASSAY_KIND_FOUND, &row);
        if (err == ASSAY_OK) {
            fmt_doc_add(&call->doc, list,
                        present_team_brief(&call->doc, call->visit->view,
                                           &teams[i],
                                           counts_as(call->visit, &teams[i])));
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    fmt_doc_put(&call->doc, document, "teams", list);
    return web_call_json(call, document, err);
}

enum assay_err web_api_team(struct web_call *call)
{
    struct store_row row;
    json_t *document = NULL;
    enum assay_err err = web_call_row(call, ASSAY_KIND_FOUND, &row);

    if (err == ASSAY_OK) {
        err = present_team_json(&call->doc, call->visit->view, &call->id,
                                counts_as(call->visit, &call->id), &document);
    }
    return web_call_json(call, document, err);
}

enum assay_err web_api_team_proof(struct web_call *call)
{
    struct store_row row;
    const enum assay_err err = web_call_row(call, ASSAY_KIND_FOUND, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    call->response->media_type = WEB_PROOF_MEDIA_TYPE;
    return web_proof_make_team(call->visit, &call->id, &call->response->body);
}

enum assay_err web_api_keys(struct web_call *call)
{
    const size_t limit = web_call_limit(call, WEB_CALL_LIMIT_MAX);
    uint64_t after = web_call_number(call, "after");
    struct store_team_grant seat;
    struct store_row row;
    enum assay_err err = web_call_row(call, ASSAY_KIND_FOUND, &row);

    if (err != ASSAY_OK || call->is_refused) {
        return err;
    }
    json_t *document = fmt_doc_begin(&call->doc, "assay-list/1");
    json_t *list = fmt_doc_list(&call->doc);

    for (size_t count = 0; err == ASSAY_OK && count < limit; count++) {
        err =
            store_team_grants_next(call->visit->view, &call->id, &after, &seat);
        if (err == ASSAY_OK) {
            err = add_grant(call, list, &seat.log.grant);
        }
    }
    fmt_doc_put(&call->doc, document, "records", list);
    fmt_doc_put(&call->doc, document, "next",
                err == ASSAY_OK ? json_integer((json_int_t)after)
                                : json_null());
    return web_call_json(call, document,
                         err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
}
