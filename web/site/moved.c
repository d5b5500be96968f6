/* SPDX-License-Identifier: Apache-2.0 */
/*
 * After a desk has moved, these lead to the same path in its new room:
 *
 * - everything below desks/TEAM/;
 * - the room at the server's own address, if it was this desk's alone;
 * - in a shared room, the addresses with the id of the desk or of its checks,
 *   unless a desk that stays has judged the claim, too.
 *
 * A reader's report is refused, with the new address.
 */
#include "moved.h"

#include "../desk/desk.h"
#include "../html/layout.h"
#include "../problem.h"
#include "../query.h"
#include "contacts.h"
#include "store/log.h"
#include "store/refs.h"
#include "store/teams/hosted.h"
#include "store/teams/moves.h"
#include "store/teams/own_teams_cache.h"
#include "store/url/split.h"
#include "workflow/partners/request.h"

#include <stdio.h>

/* Of one claim. */
#define VERDICTS_MAX 256

/* The desks that are, or were, at home in the room at the root. */
struct search {
    struct store_view *view;
    struct store_teams own;
    bool concerns_home;         /* A desk that is still here. */
    struct store_hosting moved; /* Without an address, none was found. */
};

static bool has_moved(struct store_view *view, const struct assay_id *team,
                      struct store_hosting *hosting_out)
{
    return store_hosting_find(view, team, hosting_out) == ASSAY_OK &&
           hosting_out->state == STORE_HOSTING_MOVED;
}

static void note_team(struct search *search, const struct assay_id *team)
{
    struct store_hosting hosting;

    if (store_hosted_is_guest(search->view, team)) {
        return;
    }
    if (!has_moved(search->view, team, &hosting)) {
        search->concerns_home |= store_teams_have(&search->own, team);
    } else if (search->moved.address.len == 0) {
        search->moved = hosting;
    }
}

static void note_author(struct search *search, const struct store_row *row)
{
    struct store_log log;

    if (store_log_find(search->view, assay_record_log(&row->record), &log) ==
        ASSAY_OK) {
        note_team(search, &log.team);
    }
}

/* A claim is also the check of each desk that has judged it. */
static void note_record(struct search *search, const struct assay_id *id)
{
    struct store_row row;
    uint64_t lsn = 0;

    if (store_view_by_id(search->view, id, &row) != ASSAY_OK) {
        return;
    }
    note_author(search, &row);
    for (size_t i = 0; i < VERDICTS_MAX &&
                       store_refs_next(search->view, id, ASSAY_KIND_VERDICT,
                                       &lsn, &row) == ASSAY_OK;
         i++) {
        note_author(search, &row);
    }
}

/* Finds the one desk that was at home, if it has left and none has stayed. */
static bool find_only_desk(const struct search *search,
                           struct store_hosting *hosting_out)
{
    struct store_hosting hosting = {.is_guest = false};
    size_t count = 0;

    for (size_t i = 0; i < search->own.count; i++) {
        struct store_hosting own = {.is_guest = false};

        if (!has_moved(search->view, &search->own.ids[i], &own) &&
            !own.is_guest) {
            return false;
        }
    }
    while (store_hosting_next(search->view, &hosting) == ASSAY_OK) {
        if (!hosting.is_guest) {
            *hosting_out = hosting;
            count++;
        }
    }
    return count == 1;
}

static enum assay_err find_at_root(struct store_ledger *ledger,
                                   struct store_view *view,
                                   struct assay_bytes path,
                                   struct store_hosting *hosting_out)
{
    struct search search = {.view = view};
    struct assay_id id;
    enum assay_err err = store_own_teams_cached(ledger, view, &search.own);

    while (err == ASSAY_OK && path.len > 0) {
        if (web_query_id(store_url_cut(&path, "/"), ASSAY_ID_RECORD, &id)) {
            note_record(&search, &id);
            search.concerns_home |= store_teams_have(&search.own, &id);
        }
    }
    if (err == ASSAY_OK && !find_only_desk(&search, hosting_out)) {
        *hosting_out = search.moved;
    }
    if (err == ASSAY_OK &&
        (search.concerns_home || hosting_out->address.len == 0)) {
        err = ASSAY_E_NOT_FOUND;
    }
    store_teams_clear(&search.own);
    return err;
}

static bool has_any_left_home(struct store_view *view)
{
    struct store_hosting hosting = {.is_guest = false};

    while (store_hosting_next(view, &hosting) == ASSAY_OK) {
        if (hosting.state == STORE_HOSTING_MOVED && !hosting.is_guest) {
            return true;
        }
    }
    return false;
}

/* The desk app says by itself where the desk is, and needs its files for that.
 * So does the script that embeds a card. A request names its desk. */
static bool stays(struct assay_bytes path)
{
    const struct assay_bytes first = store_url_cut(&path, "/");

    return assay_bytes_equal(first, assay_bytes_of("desk")) ||
           assay_bytes_equal(first, assay_bytes_of("assets")) ||
           assay_bytes_equal(first, assay_bytes_of(PARTNERS_REQUESTS_PATH));
}

/* Leaves in path what follows the room's address. */
static enum assay_err find(struct store_ledger *ledger, struct store_view *view,
                           struct assay_bytes *path,
                           struct store_hosting *hosting_out)
{
    struct assay_id team;

    if (store_url_skip(path, STORE_DESKS_FOLDER)) {
        return web_query_id(store_url_cut(path, "/"), ASSAY_ID_TEAM, &team) &&
                       has_moved(view, &team, hosting_out)
                   ? ASSAY_OK
                   : ASSAY_E_NOT_FOUND;
    }
    return !stays(*path) && has_any_left_home(view)
               ? find_at_root(ledger, view, *path, hosting_out)
               : ASSAY_E_NOT_FOUND;
}

/* A query that is too long is left out. */
static enum assay_err redirect(struct assay_bytes room, struct assay_bytes path,
                               const struct web_request *request,
                               struct web_response *response)
{
    struct assay_buffer address = {0};
    struct web_html plain = {.out = &address, .is_unescaped = true};

    assay_buffer_add(&address, room);
    assay_buffer_add(&address, path);
    const size_t path_len = address.len;

    web_html_query(&plain, request->query);
    enum assay_err err = assay_buffer_err(&address);

    if (err == ASSAY_OK && (path_len >= WEB_LOCATION_SIZE ||
                            strpbrk(request->path, " %?#") != NULL)) {
        err = ASSAY_E_NOT_FOUND; /* No room has such a path. */
    }
    if (err == ASSAY_OK) {
        response->status = 301;
        response->exposure = WEB_CARD; /* Any site may follow it. */
        memcpy(response->location, address.data,
               address.len < WEB_LOCATION_SIZE ? address.len : path_len);
    }
    assay_buffer_clear(&address);
    return err;
}

static void refuse(struct assay_bytes room, struct web_response *response)
{
    char detail[WEB_LOCATION_SIZE];

    (void)snprintf(detail, sizeof(detail),
                   "Nothing was sent: this desk has moved. Send it again at "
                   "%.*s",
                   (int)room.len, (const char *)room.data);
    web_problem(response, 410, detail);
}

enum assay_err web_moved_answer(const struct present_room *room,
                                const struct web_request *request,
                                struct web_response *response)
{
    struct assay_bytes path = assay_bytes_of(request->path + 1);
    struct store_hosting hosting;
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(room->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = find(room->ledger, view, &path, &hosting);
    }
    if (err == ASSAY_OK && !store_moves_lead_on(view, &hosting)) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK && web_contacts_is_for_heir(request, view, &hosting)) {
        err = web_contacts_answer_heir(room, view, &hosting, response);
    } else if (err == ASSAY_OK && strcmp(request->method, "GET") == 0) {
        err = redirect(hosting.address, path, request, response);
    } else if (err == ASSAY_OK) {
        refuse(hosting.address, response);
    }
    store_view_end(view);
    return err;
}

bool web_moved_answer_former(const struct present_room *room,
                             const struct web_request *request,
                             struct web_response *response)
{
    const struct assay_bytes path = assay_bytes_of(request->path + 1);

    if (strncmp(request->path, WEB_DESK_PATH, strlen(WEB_DESK_PATH)) == 0) {
        web_desk_answer_renamed(room, request, response);
        return true;
    }
    return strcmp(request->method, "GET") == 0 && !stays(path) &&
           redirect(assay_bytes_of(room->url), path, request, response) ==
               ASSAY_OK;
}
