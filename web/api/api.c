/* SPDX-License-Identifier: Apache-2.0 */
#include "api.h"

#include "../assets.h"
#include "../problem.h"
#include "../query.h"
#include "routes.h"
#include "thread.h"

#define V1 "/api/v1/"

struct route {
    const char *path; /* "{}" stands for an id. */
    enum assay_id_type type;
    enum assay_err (*answer)(struct web_call *call);
};

static enum assay_err describe(struct web_call *call)
{
    return web_call_bytes(call, "application/json",
                          web_asset_find("api/openapi.json")->bytes);
}

/* web/assets/api/openapi.json has the same list. */
static const struct route routes[] = {
    {V1 "openapi.json", ASSAY_ID_RECORD, describe},
    {V1 "claims", ASSAY_ID_RECORD, web_api_claims},
    {V1 "claims/{}/chain.json", ASSAY_ID_CLAIM, web_api_chain},
    {V1 "claims/{}/proof", ASSAY_ID_CLAIM, web_api_proof},
    {V1 "claims/{}/revocation", ASSAY_ID_CLAIM, web_api_revocation},
    {V1 "claims/{}/takedown", ASSAY_ID_CLAIM, web_api_takedown_proof},
    {V1 "verdicts/{}/claimreview.json", ASSAY_ID_VERDICT, web_api_review},
    {V1 "teams.json", ASSAY_ID_RECORD, web_api_teams},
    {V1 "teams/{}/team.json", ASSAY_ID_TEAM, web_api_team},
    {V1 "teams/{}/proof", ASSAY_ID_TEAM, web_api_team_proof},
    {V1 "teams/{}/keys.json", ASSAY_ID_TEAM, web_api_keys},
    {V1 "teams/{}/feed.json", ASSAY_ID_TEAM, web_api_datafeed},
    {V1 "records/{}/record.json", ASSAY_ID_RECORD, web_api_record},
    {V1 "records/{}/envelope", ASSAY_ID_RECORD, web_api_envelope},
    {V1 "records/{}/changes", ASSAY_ID_RECORD, web_api_change_proof},
    {V1 "records/{}/body", ASSAY_ID_RECORD, web_api_body},
    {V1 "captures/{}/bytes", ASSAY_ID_CAPTURE, web_api_capture},
    {V1 "captures/{}/picture", ASSAY_ID_CAPTURE, web_api_picture},
    {V1 "cited/{}/verdicts.json", ASSAY_ID_RECORD, web_api_cited},
    {V1 "thread", ASSAY_ID_RECORD, web_api_thread},
    {V1 "thread/annotations", ASSAY_ID_RECORD, web_api_annotations},
    {V1 "changes", ASSAY_ID_RECORD, web_api_changes},
    {V1 "oembed", ASSAY_ID_RECORD, web_api_oembed},
    {"/api/v1alpha1/claims:search", ASSAY_ID_RECORD, web_api_google_search},
    {"/feed.atom", ASSAY_ID_RECORD, web_api_feed},
    {"/team/{}/feed.atom", ASSAY_ID_TEAM, web_api_team_feed},
    {"/corrections/feed.atom", ASSAY_ID_RECORD, web_api_feed},
    {"/team/{}/corrections/feed.atom", ASSAY_ID_TEAM, web_api_team_feed},
};

static bool matches(const struct route *route, const char *path,
                    struct assay_bytes *id_out)
{
    const size_t len = strcspn(route->path, "{");

    *id_out = ASSAY_BYTES_NONE;
    if (strncmp(path, route->path, len) != 0) {
        return false;
    }
    if (route->path[len] == '\0') {
        return path[len] == '\0';
    }
    *id_out = (struct assay_bytes){(const uint8_t *)path + len,
                                   strcspn(path + len, "/")};
    return strcmp(path + len + id_out->len, route->path + len + strlen("{}")) ==
           0;
}

static const struct route *find_route(const char *path,
                                      struct assay_bytes *id_out)
{
    static const struct route oembed_file = {.answer = web_api_oembed_file};

    for (size_t i = 0; i < sizeof(routes) / sizeof(routes[0]); i++) {
        if (matches(&routes[i], path, id_out)) {
            return &routes[i];
        }
    }
    *id_out = ASSAY_BYTES_NONE;
    return web_api_is_oembed_file(path) ? &oembed_file : NULL;
}

/* An answer about one record is not found if it has failed on damage. */
static enum assay_err answer_route(const struct route *route,
                                   struct web_call *call)
{
    struct store_fence fence = store_fence_begin(call->visit->view);
    const enum assay_err err = route->answer(call);

    return err == ASSAY_E_CORRUPT && (route->type == ASSAY_ID_CLAIM ||
                                      route->type == ASSAY_ID_VERDICT)
               ? store_fence_end(&fence, err)
               : err;
}

bool web_api_has(const char *path)
{
    struct assay_bytes id;

    return strncmp(path, "/api/", strlen("/api/")) == 0 ||
           find_route(path, &id) != NULL;
}

enum assay_err web_api_answer(struct present_visit *visit,
                              const struct web_request *request,
                              struct web_response *response)
{
    struct web_call call = {
        .visit = visit, .request = request, .response = response};
    struct assay_bytes id;
    const struct route *route = find_route(request->path, &id);

    response->status = 200;
    response->exposure = WEB_DATA;
    if (route == NULL) {
        web_problem(response, 404,
                    "The API has no such path. See: " V1 "openapi.json");
        return ASSAY_OK;
    }
    call.key = id;
    enum assay_err err = id.data == NULL || route->answer == web_api_cited
                             ? ASSAY_OK
                             : web_call_id(&call, id, route->type, &call.id);

    if (err == ASSAY_E_MALFORMED) {
        web_call_refuse(&call, "The id",
                        "must be free of typos and of the right kind, with at "
                        "least eight characters after the 1");
        return ASSAY_OK;
    }
    if (err == ASSAY_OK) {
        err = answer_route(route, &call);
    }
    /* A static site has no file in either case. */
    return err == ASSAY_E_NOT_FOUND && present_visit_lacks_checks(visit) &&
                   !visit->room->is_static
               ? ASSAY_E_CORRUPT
               : err;
}
