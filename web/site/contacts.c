/* SPDX-License-Identifier: Apache-2.0 */
#include "contacts.h"

#include "../desk/desk.h"
#include "../html/messages.h"
#include "../problem.h"
#include "../query.h"
#include "formats/text/json_dump.h"
#include "present/readers/visit.h"
#include "store/teams/counted.h"
#include "store/teams/known_nodes.h"
#include "workflow/partners/request.h"

#define TEAM_FOLDER "team/"

/* A link may be to a page in any language. */
static const char *path_of(const struct present_room *room,
                           const struct web_request *request)
{
    const char *path = request->path + 1;

    return path +
           strlen(web_languages_of_path(room->languages, assay_bytes_of(path))
                      .folder);
}

/* Whether the path is a contact's. The id is that of its team, or none. */
static bool is_contact(const char *path, struct assay_bytes *id_out)
{
    *id_out = ASSAY_BYTES_NONE;
    if (strncmp(path, TEAM_FOLDER, strlen(TEAM_FOLDER)) == 0) {
        path += strlen(TEAM_FOLDER);
        *id_out =
            (struct assay_bytes){(const uint8_t *)path, strcspn(path, "/")};
        path += id_out->len + (path[id_out->len] == '/');
    }
    return strcmp(path, PARTNERS_CONTACT_PATH) == 0;
}

static enum assay_err put_json(struct web_response *response, unsigned status,
                               json_t *document)
{
    fmt_json_add(document, JSON_COMPACT | JSON_ENSURE_ASCII, &response->body);
    json_decref(document);
    response->status = status;
    response->media_type =
        status == 200 ? "application/json" : "application/problem+json";
    response->exposure = WEB_DATA;
    return assay_buffer_err(&response->body);
}

static enum assay_err find_team(const struct present_visit *visit,
                                struct assay_bytes id,
                                struct assay_id *team_out)
{
    const struct present_room *room = visit->room;
    struct store_teams own = {NULL, 0};
    enum assay_err err = store_own_teams(room->ledger, visit->view, &own);

    if (err == ASSAY_OK && id.data != NULL) {
        err = web_query_id(id, ASSAY_ID_TEAM, team_out) &&
                      store_teams_have(&own, team_out)
                  ? ASSAY_OK
                  : ASSAY_E_NOT_FOUND;
    } else if (err == ASSAY_OK && room->team != NULL) {
        *team_out = *room->team;
    } else if (err == ASSAY_OK) {
        err = store_counted_home(visit->view, &own, team_out);
    }
    store_teams_clear(&own);
    return err;
}

/* The contact is read in the team's own room, where nothing of it is missing
 * unless it is hidden. */
static enum assay_err write_contact(const struct present_room *room,
                                    const struct assay_id *team,
                                    struct web_response *response)
{
    struct present_room own = *room;
    struct present_visit visit;
    json_t *document = NULL;

    own.team = team;
    enum assay_err err = present_visit_begin(&visit, &own, STORE_NOW);
    if (err != ASSAY_OK) {
        return err;
    }
    const bool is_shown = present_visit_shows_team(&visit, team);

    const struct assay_key *node = web_desk_node(room->desk);
    const struct assay_bytes address =
        assay_bytes_of(room->team != NULL ? room->root_url : room->url);

    err = partners_contact_write(visit.view, team, node, address, &document);
    const bool is_unsigned = err == ASSAY_E_NOT_FOUND && is_shown;

    if (is_unsigned) {
        struct fmt_doc doc = {false};

        document =
            json_pack("{sssssiss}", "type", "about:blank", "title",
                      "Unprocessable Content", "status", 422, "detail",
                      "The desk has not added this node. One of its editors "
                      "can, under Settings or with: assay desk add");
        if (!store_known_nodes_was_removed(visit.view, team, node)) {
            partners_contact_put_unsigned(&doc, document, visit.view, team,
                                          node, address);
        }
        err = document != NULL ? ASSAY_OK : ASSAY_E_NOMEM;
    }
    present_visit_end(&visit);
    return err == ASSAY_OK
               ? put_json(response, is_unsigned ? 422 : 200, document)
               : err;
}

static enum assay_err answer_contact(const struct present_room *room,
                                     struct assay_bytes id,
                                     struct web_response *response)
{
    struct present_visit visit;
    struct assay_id team;
    enum assay_err err = present_visit_begin(&visit, room, STORE_NOW);

    if (err != ASSAY_OK) {
        return err;
    }
    err = find_team(&visit, id, &team);
    present_visit_end(&visit);
    if (err == ASSAY_E_EXISTS) {
        web_problem(response, 409,
                    "Several desks share this room. Use one desk's link.");
        return ASSAY_OK;
    }
    return err == ASSAY_OK ? write_contact(room, &team, response) : err;
}

static enum assay_err take_request(const struct present_room *room,
                                   const struct web_request *request,
                                   struct web_response *response)
{
    json_t *said = json_loadb((const char *)request->body.data,
                              request->body.len, JSON_REJECT_DUPLICATES, NULL);
    bool is_granted = false;
    const enum assay_err err =
        partners_request_take(room->ledger, said, request->now_s, &is_granted);

    json_decref(said);
    if (err == ASSAY_E_MALFORMED || err == ASSAY_E_AUTH) {
        web_problem(response, 400,
                    "The request is malformed, or the sending desk's signed "
                    "contact details can't be verified.");
        return ASSAY_OK;
    }
    if (err == ASSAY_E_BUSY) {
        web_problem(response, 429,
                    "The desk has too many open requests. Try again later.");
        return ASSAY_OK;
    }
    return err == ASSAY_OK
               ? put_json(response, 200,
                          json_pack("{sb}", "is_granted", is_granted))
               : err;
}

static bool is_request(const struct present_room *room,
                       const struct web_request *request)
{
    return strcmp(request->method, "POST") == 0 &&
           strcmp(path_of(room, request), PARTNERS_REQUESTS_PATH) == 0;
}

bool web_contacts_have(const struct present_room *room,
                       const struct web_request *request)
{
    struct assay_bytes id;

    return is_request(room, request) ||
           (strcmp(request->method, "GET") == 0 &&
            is_contact(path_of(room, request), &id));
}

enum assay_err web_contacts_answer(const struct present_room *room,
                                   const struct web_request *request,
                                   struct web_response *response)
{
    struct assay_bytes id;

    return is_contact(path_of(room, request), &id)
               ? answer_contact(room, id, response)
               : take_request(room, request, response);
}

bool web_contacts_is_for_heir(const struct web_request *request,
                              struct store_view *view,
                              const struct store_hosting *moved)
{
    const char *heir = web_pairs_get(request->query, "heir");
    char node[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_NODE, moved->node.bytes, node);
    return heir != NULL && strcmp(heir, node) == 0 &&
           strcmp(strrchr(request->path, '/') + 1, PARTNERS_CONTACT_PATH) ==
               0 &&
           !store_known_nodes_was_removed(view, &moved->team, &moved->node);
}

enum assay_err web_contacts_answer_heir(const struct present_room *room,
                                        struct store_view *view,
                                        const struct store_hosting *moved,
                                        struct web_response *response)
{
    struct fmt_doc doc = {false};
    json_t *document = NULL;
    const enum assay_err err = partners_contact_write(
        view, &moved->team, &moved->node, assay_bytes_of(room->url), &document);

    if (err != ASSAY_OK) {
        return err;
    }
    fmt_doc_put_id(&doc, document, "former_node", ASSAY_ID_NODE,
                   web_desk_node(room->desk)->bytes);
    if (doc.has_failed) {
        json_decref(document);
        return ASSAY_E_NOMEM;
    }
    return put_json(response, 200, document);
}
