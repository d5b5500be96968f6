/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A page is in the language of the address, or else in the browser's. The API,
 * and clients that don't ask for text/html, get JSON.
 */
#include "error_page.h"

#include "../html/layout.h"
#include "../room/desk_room.h"
#include "store/url/split.h"

static const char *key_of(unsigned status)
{
    switch (status) {
    case 400:
    case 414:
        return "damaged";
    case 404:
        return "missing";
    case 405:
    case 413:
        return "unsent";
    case 429:
        return "hurried";
    case 500:
        return "broken";
    case 503:
        return "busy";
    default:
        return NULL;
    }
}

/* Only a browser that opens an address asks for HTML by name. */
static bool wants_page(const struct web_request *request)
{
    const char *accepted = web_pairs_get(request->headers, "Accept");

    return accepted != NULL && strstr(accepted, "text/html") != NULL &&
           request->path[0] == '/' && strstr(request->path, "/api/") == NULL;
}

/* The path within a desk's room; the whole path if it is in none. */
static const char *within_room(const char *path)
{
    struct assay_bytes rest = assay_bytes_of(path);
    const char *slash = store_url_skip(&rest, "/" STORE_DESKS_FOLDER)
                            ? strchr((const char *)rest.data, '/')
                            : NULL;

    return slash != NULL ? slash : path;
}

static void write_with_look(struct web_page *page, unsigned status)
{
    struct present_visit visit;

    if (present_visit_begin(&visit, page->room, STORE_NOW) != ASSAY_OK) {
        web_page_notice(page, status, key_of(status));
        return;
    }
    page->visit = &visit;
    page->is_bare = false;
    page->is_nameless = false;
    web_page_notice(page, status, key_of(status));
    page->visit = NULL;
    present_visit_end(&visit);
}

bool web_error_page(const struct present_room *room,
                    const struct web_request *request,
                    const struct web_response *problem, bool may_read,
                    struct web_response *page_out)
{
    const unsigned status = problem->status;
    struct web_request inside = *request;
    struct web_desk_room desk_room;
    struct web_page page;
    const char *rest = NULL;

    if (key_of(status) == NULL || problem->media_type == NULL ||
        strcmp(problem->media_type, "application/problem+json") != 0 ||
        !wants_page(request)) {
        return false;
    }
    const bool is_desks = may_read &&
                          web_desk_room_find(&desk_room, room, request->path,
                                             &rest) == ASSAY_OK &&
                          rest[0] != '\0';

    inside.path =
        is_desks || !may_read ? within_room(request->path) : request->path;
    inside.query.count = 0;
    *page_out = (struct web_response){.retry_s = problem->retry_s};
    web_page_init(&page, is_desks ? &desk_room.room : room, &inside, page_out);
    page.is_bare = true;
    page.is_nameless = room->title == NULL || inside.path != request->path;
    if (may_read) {
        write_with_look(&page, status);
    } else {
        web_page_notice(&page, status, key_of(status));
    }
    return true;
}
