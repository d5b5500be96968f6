/* SPDX-License-Identifier: Apache-2.0 */
#include "answer.h"

#include "../api/api.h"
#include "../assets.h"
#include "../desk/desk.h"
#include "../html/messages.h"
#include "../pages/answer.h"
#include "../problem.h"
#include "../query.h"
#include "../room/desk_room.h"
#include "contacts.h"
#include "moved.h"
#include "present/readers/visit.h"

#include <stdio.h>

#define ASSETS "/assets/"
#define MESSAGES ASSETS WEB_MESSAGES_FOLDER

/* A reader's report, even if each byte is percent-encoded. */
#define FORM_MAX ((size_t)64 << 10)

/* A long speech in any script. The desk sends larger files in pieces. */
#define LARGE_BODY_MAX ((size_t)768 << 10)

static bool is_below(const struct web_request *request, const char *folder)
{
    return strncmp(request->path, folder, strlen(folder)) == 0;
}

static const char *media_type_of(const char *path)
{
    static const struct web_pair types[] = {
        {".css", "text/css; charset=utf-8"},
        {".js", "text/javascript; charset=utf-8"},
        {".json", "application/json"},
        {".png", "image/png"},
        {".svg", "image/svg+xml"},
        {".wasm", "application/wasm"},
    };
    const char *dot = strrchr(path, '.');
    const char *type = web_pairs_get(
        (struct web_pairs){types, sizeof(types) / sizeof(types[0])},
        dot == NULL ? "" : dot);

    return type == NULL ? "text/plain; charset=utf-8" : type;
}

static enum assay_err answer_asset(const struct web_request *request,
                                   struct web_response *response)
{
    const struct web_asset *asset =
        web_asset_find(request->path + strlen(ASSETS));

    if (asset == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    response->status = 200;
    response->media_type = media_type_of(asset->path);
    response->exposure = WEB_ASSET;
    assay_buffer_add(&response->body, asset->bytes);
    return ASSAY_OK;
}

/* The words that the pages have, which may differ from the built-in file. */
static enum assay_err answer_messages(const struct present_room *room,
                                      const struct web_request *request,
                                      struct web_response *response)
{
    const char *name = request->path + strlen(MESSAGES);
    struct web_language language;

    for (size_t i = 0; web_languages_at(room->languages, i, &language); i++) {
        const size_t len = strlen(language.tag);

        if (strncmp(name, language.tag, len) == 0 &&
            strcmp(name + len, ".json") == 0) {
            response->status = 200;
            response->media_type = "application/json";
            response->exposure = WEB_ASSET;
            web_language_write(&language, &response->body);
            return ASSAY_OK;
        }
    }
    return ASSAY_E_NOT_FOUND;
}

static enum assay_err answer_app(const struct web_request *request,
                                 struct web_response *response)
{
    const struct web_asset *page = web_asset_find("desk/index.html");
    const bool lacks_slash = strcmp(request->path, "/desk") == 0;

    if (page == NULL ||
        (!lacks_slash && strcmp(request->path, "/desk/") != 0)) {
        return ASSAY_E_NOT_FOUND;
    }
    response->status = lacks_slash ? 301 : 200;
    response->media_type = "text/html; charset=utf-8";
    response->exposure = WEB_PRIVATE;
    if (lacks_slash) {
        memcpy(response->location, "desk/", sizeof("desk/"));
    } else {
        assay_buffer_add(&response->body, page->bytes);
    }
    return ASSAY_OK;
}

static enum assay_err answer_with(struct present_visit *visit,
                                  const struct web_request *request,
                                  struct web_response *response)
{
    const enum assay_err err = web_api_has(request->path)
                                   ? web_api_answer(visit, request, response)
                                   : web_pages_answer(visit, request, response);

    return present_visit_err(visit) != ASSAY_OK ? present_visit_err(visit)
                                                : err;
}

static enum assay_err answer_visitor(const struct present_room *room,
                                     const struct web_request *request,
                                     struct web_response *response)
{
    struct present_visit visit;
    uint64_t as_of_s = STORE_NOW;

    if (request->visit != NULL && request->visit->room == room) {
        return answer_with(request->visit, request, response);
    }
    if (!web_query_time(web_pairs_get(request->query, "as_of"), &as_of_s)) {
        web_problem(response, 400,
                    "as_of must be a time, such as 2025-10-12 or "
                    "2025-10-12T14:03:00Z.");
        return ASSAY_OK;
    }
    enum assay_err err = present_visit_begin(&visit, room, as_of_s);

    if (err == ASSAY_OK) {
        err = answer_with(&visit, request, response);
        present_visit_end(&visit);
    }
    return err;
}

static bool is_allowed(const struct web_request *request)
{
    return strcmp(request->method, "GET") == 0 || web_is_pasted_text(request) ||
           (strcmp(request->method, "POST") == 0 &&
            !is_below(request, ASSETS) && !web_api_has(request->path));
}

static bool is_desk_app(const struct present_room *room,
                        const struct web_request *request)
{
    return room->desk != NULL && room->team == NULL &&
           is_below(request, "/desk") &&
           !is_below(request, "/" STORE_DESKS_FOLDER);
}

static enum assay_err answer_in(const struct present_room *room,
                                const struct web_request *request,
                                struct web_response *response)
{
    enum assay_err err = ASSAY_OK;

    if (strcmp(request->method, "OPTIONS") == 0) {
        response->status = 204;
        response->exposure = web_is_desk_call(request) ? WEB_PRIVATE : WEB_DATA;
    } else if (!is_allowed(request)) {
        web_problem(response, 405, "This address can only be read.");
    } else if (is_below(request, MESSAGES)) {
        err = answer_messages(room, request, response);
    } else if (is_below(request, ASSETS)) {
        err = answer_asset(request, response);
    } else if (is_desk_app(room, request) && web_is_desk_call(request)) {
        web_desk_answer(room, request, response);
    } else if (is_desk_app(room, request)) {
        err = answer_app(request, response);
    } else if (room->desk != NULL && web_contacts_have(room, request)) {
        err = web_contacts_answer(room, request, response);
    } else {
        err = answer_visitor(room, request, response);
    }
    return err;
}

/* Relative links need the slash at the end of the room's folder. */
static enum assay_err answer_desk_room(const struct web_desk_room *desk_room,
                                       const struct web_request *request,
                                       struct web_response *response)
{
    if (request->path[0] != '\0') {
        return answer_in(&desk_room->room, request, response);
    }
    response->status = 301;
    response->media_type = "text/html; charset=utf-8";
    (void)snprintf(response->location, WEB_LOCATION_SIZE, "%s",
                   desk_room->folder + strlen(STORE_DESKS_FOLDER));
    return ASSAY_OK;
}

static enum assay_err answer_here(const struct present_room *room,
                                  const struct web_request *request,
                                  struct web_response *response)
{
    struct web_request inside = *request;
    struct web_desk_room desk_room;
    const enum assay_err err =
        web_desk_room_find(&desk_room, room, request->path, &inside.path);

    if (err == ASSAY_OK) {
        return answer_desk_room(&desk_room, &inside, response);
    }
    return err == ASSAY_E_NOT_FOUND ? answer_in(room, request, response) : err;
}

void web_answer(const struct present_room *room,
                const struct web_request *request,
                struct web_response *response)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (room->desk != NULL && strcmp(request->method, "OPTIONS") != 0) {
        err = web_moved_answer(room, request, response);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = answer_here(room, request, response);
    }
    if (err == ASSAY_OK) {
        err = assay_buffer_err(&response->body);
    }
    if (err != ASSAY_OK) {
        web_problem_of(response, err);
    }
}

bool web_is_built_in(const struct web_request *request)
{
    return is_below(request, ASSETS) || strcmp(request->path, "/desk/") == 0;
}

bool web_is_search(const struct web_request *request)
{
    const char *name = strrchr(request->path, '/');

    return request->query.count > 0 &&
           (strstr(request->path, "/search/") != NULL ||
            strcmp(name, "/claims") == 0 ||
            strcmp(name, "/claims:search") == 0 ||
            strcmp(name, "/feed.atom") == 0);
}

static bool has_ending(const struct web_request *request, const char *ending)
{
    const size_t len = strlen(request->path);

    return len >= strlen(ending) &&
           strcmp(request->path + len - strlen(ending), ending) == 0;
}

bool web_is_google_search(const struct web_request *request)
{
    return !web_is_desk_call(request) &&
           has_ending(request, "/api/v1alpha1/claims:search");
}

bool web_is_text_for_api(const struct web_request *request)
{
    return strcmp(request->method, "POST") == 0 && !web_is_desk_call(request) &&
           (has_ending(request, "/api/v1/thread") ||
            has_ending(request, "/api/v1/thread/annotations"));
}

bool web_is_pasted_text(const struct web_request *request)
{
    return web_is_text_for_api(request) ||
           (strcmp(request->method, "POST") == 0 &&
            !web_is_desk_call(request) && has_ending(request, "/thread/"));
}

bool web_is_desk_call(const struct web_request *request)
{
    return is_below(request, WEB_DESK_PATH);
}

size_t web_body_max(const struct web_request *request)
{
    const bool is_large =
        web_is_desk_call(request) || web_is_pasted_text(request);

    return is_large ? LARGE_BODY_MAX : FORM_MAX;
}
