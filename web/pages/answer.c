/* SPDX-License-Identifier: Apache-2.0 */
#include "answer.h"

#include "../problem.h"
#include "../room/short_id.h"
#include "card.h"
#include "cited.h"
#include "claim.h"
#include "evidence.h"
#include "front.h"
#include "lists.h"
#include "parts.h"
#include "paste.h"
#include "protocol/text.h"
#include "report.h"
#include "saved.h"
#include "search.h"
#include "site_files.h"
#include "store/presented/markup.h"
#include "taken_down.h"
#include "team.h"
#include "thread.h"

#include <stdio.h>
#include <stdlib.h>

/* team/ID/checks/CURSOR/ */
#define STEPS_MAX 4

struct path {
    struct assay_bytes steps[STEPS_MAX];
    size_t count;
};

/* False if the path has a step that no page has. */
static bool split(const char *text, struct path *path)
{
    while (*text != '\0') {
        size_t len = strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789"
                                  "ABCDEFGHIJKLMNOPQRSTUVWXYZ_-");
        if (len == 0 || len > ASSAY_ID_TEXT_MAX || path->count == STEPS_MAX) {
            return false;
        }
        path->steps[path->count++] =
            (struct assay_bytes){(const uint8_t *)text, len};
        text += text[len] == '/' ? len + 1 : len;
    }
    return true;
}

static bool has_step(const struct path *path, size_t index, const char *name)
{
    return assay_bytes_equal(path->steps[index], assay_bytes_of(name));
}

/* Takes a path, and adds the request's query if there is room. */
static void redirect(struct web_page *page, unsigned status,
                     struct assay_buffer *address)
{
    struct web_html plain = {.out = address, .is_unescaped = true};
    size_t path_len = address->len;
    web_html_query(&plain, page->request->query);
    if (web_page_is_ok(page, assay_buffer_err(address))) {
        page->response->status = status;
        memcpy(page->response->location, address->data,
               address->len < WEB_LOCATION_SIZE ? address->len : path_len);
    }
    assay_buffer_clear(address);
}

/* Relative links need the slash at the end of a folder. */
static void add_slash(struct web_page *page, const struct path *path)
{
    struct assay_buffer address = {0};
    struct web_html plain = {.out = &address, .is_unescaped = true};
    WEB_HTML(&plain, "./{}/", web_text(path->steps[path->count - 1]));
    redirect(page, 301, &address);
}

/* A short id may come to fit a second record, so the move is not for good. */
static bool turns_to_whole_id(struct web_page *page, const struct path *path)
{
    struct assay_buffer address = {0};
    struct web_html plain = {.out = &address, .is_unescaped = true};
    struct assay_id_prefix prefix;
    struct assay_id id;
    if (!web_short_id_read(path->steps[1], &prefix) ||
        !web_page_is_ok(page, web_short_id_find(page->visit, &prefix, &id))) {
        return false;
    }
    for (size_t i = 1; i < path->count; i++) {
        WEB_HTML(&plain, "../");
    }
    WEB_HTML(&plain, "{}/", web_id(prefix.type, &id));
    for (size_t i = 2; i < path->count; i++) {
        WEB_HTML(&plain, "{}/", web_text(path->steps[i]));
    }
    redirect(page, 302, &address);
    return true;
}

/* A reader who asks for a day means its end. */
static bool turns_to_day(struct web_page *page)
{
    struct assay_bytes day =
        assay_bytes_of(web_pairs_get(page->request->query, "day"));
    if (day.len != strlen("2025-10-12") || !assay_text_is_date(day)) {
        return false;
    }
    page->response->status = 302;
    (void)snprintf(page->response->location, WEB_LOCATION_SIZE,
                   "./?as_of=%sT23:59:59Z", (const char *)day.data);
    return true;
}

static struct store_check *
find_check(struct web_page *page, struct assay_bytes text, uint32_t page_max)
{
    const char *cursor = web_pairs_get(page->request->query, "after");
    uint64_t after = cursor != NULL ? strtoull(cursor, NULL, 10) : 0;
    const struct store_check_options options = {
        .page_max = page_max,
        .after = &after,
        .after_count = 1,
        .finds_witnesses = true,
        .keeps_past = true,
        .follows_wordings = true,
    };
    struct store_check *check = NULL;
    struct assay_id id;
    if (web_id_read(text, ASSAY_ID_CLAIM, &id)) {
        web_page_is_ok(page,
                       present_visit_check(page->visit, &id, &options, &check));
    }
    return check;
}

static bool answer_claim(struct web_page *page, const struct path *path)
{
    struct store_check *check =
        find_check(page, path->steps[1], web_entries_max(page));
    struct assay_id id;
    bool is_found = true;
    if (check != NULL) {
        store_check_find_markup(web_page_quotes(page), check, NULL);
    }
    if (has_step(path, 0, "card")) {
        web_card_page(page, check);
    } else if (check == NULL && present_visit_lacks_checks(page->visit)) {
        /* A static file must replace the check's earlier page. */
        page->has_told_damage = true;
        web_page_notice(page, page->room->is_static ? 200 : 500, "unsound");
    } else if (check == NULL) {
        is_found = web_id_read(path->steps[1], ASSAY_ID_CLAIM, &id) &&
                   web_taken_down_page(page, &id);
    } else if (path->count == 3) {
        web_report_page(page, check);
    } else if (!turns_to_day(page)) {
        web_claim_page(page, check);
    }
    store_check_free(check);
    return is_found;
}

/* The name in claim/ID/evidence/NAME; NULL for any other path. */
static const char *evidence_name(const char *path,
                                 struct assay_bytes *claim_out)
{
    static const char start[] = "claim/";
    static const char folder[] = "/" WEB_EVIDENCE_FOLDER "/";
    if (strncmp(path, start, strlen(start)) != 0) {
        return NULL;
    }
    const char *id = path + strlen(start);
    const char *rest = id + strcspn(id, "/");
    *claim_out = (struct assay_bytes){(const uint8_t *)id, (size_t)(rest - id)};
    return strncmp(rest, folder, strlen(folder)) == 0 ? rest + strlen(folder)
                                                      : NULL;
}

/* False if the path is not that of a file. */
static bool answer_evidence(struct web_page *page)
{
    struct assay_bytes claim;
    const char *name = evidence_name(page->path, &claim);
    if (name == NULL || strcmp(page->request->method, "GET") != 0) {
        return false;
    }
    struct store_check *check = find_check(page, claim, WEB_ENTRIES_ALL);
    if (check == NULL || !web_evidence_answer(page, check, name)) {
        web_page_notice(page, 404, "missing");
    }
    store_check_free(check);
    return true;
}

static bool answer_team(struct web_page *page, const struct path *path)
{
    struct assay_id team;
    if (!web_id_read(path->steps[1], ASSAY_ID_TEAM, &team) ||
        !present_visit_shows_team(page->visit, &team)) {
        return false;
    }
    return path->count == 2
               ? web_team_page(page, &team)
               : web_list_page(page, &team, path->steps[2], path->steps[3]);
}

static bool is_report(const struct path *path)
{
    return path->count == 3 && has_step(path, 0, "claim") &&
           has_step(path, 2, "report");
}

static bool is_paste(const struct path *path)
{
    return path->count == 1 && has_step(path, 0, "thread");
}

/* False if there is no such page. */
static bool route(struct web_page *page, const struct path *path)
{
    struct assay_id capture;
    if (has_step(path, 0, "claim") || has_step(path, 0, "card")) {
        return (path->count == 2 || is_report(path)) &&
               answer_claim(page, path);
    }
    if (has_step(path, 0, "team")) {
        return answer_team(page, path);
    }
    if (path->count <= 3 && has_step(path, 0, "cited")) {
        return web_cited_page(page, path->steps[1], path->steps[2]);
    }
    if (path->count == 2 && has_step(path, 0, "saved")) {
        return web_id_read(path->steps[1], ASSAY_ID_CAPTURE, &capture) &&
               web_saved_page(page, &capture);
    }
    if (path->count == 2 && has_step(path, 0, "thread")) {
        return web_id_read(path->steps[1], ASSAY_ID_CAPTURE, &capture) &&
               web_thread_page(page, &capture);
    }
    if (path->count == 0) {
        web_front_page(page);
    } else if (is_paste(path) && !page->room->is_static) {
        web_paste_page(page);
    } else if (path->count == 1 && has_step(path, 0, "search")) {
        web_search_page(page);
    } else if (path->count == 1 && has_step(path, 0, "teams")) {
        web_desks_page(page);
    } else {
        return path->count <= 2 &&
               web_list_page(page, NULL, path->steps[0], path->steps[1]);
    }
    return true;
}

/* A picture must not pass a corrected finding off as today's, so no file has a
 * past. */
static bool is_file(struct web_page *page)
{
    return strcmp(page->request->method, "GET") == 0 &&
           store_view_as_of(page->visit->view) == STORE_NOW &&
           web_site_file(page);
}

static void answer(struct web_page *page)
{
    struct path path = {0};
    bool is_past = store_view_as_of(page->visit->view) != STORE_NOW;
    if (!split(page->path, &path)) {
        if (!is_file(page)) {
            web_page_notice(page, 404, "missing");
        }
    } else if (strcmp(page->request->method, "GET") != 0 && !is_report(&path) &&
               !is_paste(&path)) {
        web_problem(page->response, 405, "This address can only be read.");
    } else if (path.count > 0 && page->path[strlen(page->path) - 1] != '/') {
        add_slash(page, &path);
    } else if (is_past && (path.count != 2 || !has_step(&path, 0, "claim"))) {
        /* Only a claim's page says that it shows the past. A card must not
         * pass a corrected verdict off as today's. */
        page->response->status = 302;
        (void)snprintf(page->response->location, WEB_LOCATION_SIZE, "./");
    } else if (!turns_to_whole_id(page, &path) && !route(page, &path)) {
        web_page_notice(page, 404, is_past ? "early" : "missing");
    }
}

enum assay_err web_pages_answer(struct present_visit *visit,
                                const struct web_request *request,
                                struct web_response *response)
{
    struct web_page page;
    web_page_init(&page, visit->room, request, response);
    page.visit = visit;
    if (!answer_evidence(&page)) {
        answer(&page);
    }
    if (page.err == ASSAY_E_MALFORMED || page.err == ASSAY_E_LIMIT) {
        web_page_notice(&page, 400, "refused");
        return ASSAY_OK;
    }
    return page.err;
}
