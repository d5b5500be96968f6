/* SPDX-License-Identifier: Apache-2.0 */
#include "desk.h"

#include "before_signing.h"
#include "captures.h"
#include "check_view.h"
#include "download.h"
#include "entries.h"
#include "follow.h"
#include "formats/text/json_dump.h"
#include "imports.h"
#include "inbox_call.h"
#include "invitations.h"
#include "match_cache.h"
#include "media.h"
#include "media_convert.h"
#include "media_upload.h"
#include "move.h"
#include "network.h"
#include "news.h"
#include "notice_calls.h"
#include "overview.h"
#include "pictures.h"
#include "plan.h"
#include "prepared.h"
#include "present/inbox/cache.h"
#include "quota.h"
#include "restore.h"
#include "same_file.h"
#include "session.h"
#include "similar.h"
#include "site.h"
#include "stale.h"
#include "store/teams/counted.h"
#include "system/library.h"
#include "thread.h"
#include "trial.h"
#include "work.h"
#include "write_records.h"

#include <sodium.h>
#include <stdlib.h>

/* What a call without a session may send: the founding of a team. */
#define OPEN_BODY_MAX 16384

enum { OPEN = 1, WRITES = 2, RAW = 4, CHANGES = 8, TICKET = 16, PART = 32 };

static const struct route {
    const char *name;
    web_desk_fn answer;
    /* OPEN: without a session. RAW: the body is not JSON. CHANGES: it has no
     * batch, but a closed desk may not call it either. TICKET: a GET with a
     * ticket in place of a session. PART: it costs bytes, but no call. */
    unsigned flags;
} routes[] = {
    {"accept", web_desk_accept, WRITES},
    {"ask", web_desk_ask, CHANGES},
    {"bundle", web_desk_bundle, 0},
    {"blacked-out-in", web_desk_blacked_out_in, 0},
    {"bytes", web_desk_bytes, 0},
    {"chain", web_desk_chain, 0},
    {"checks-with", web_desk_checks_with, 0},
    {"close-report", web_desk_close_report, 0},
    {"commit", web_desk_commit, WRITES},
    {"decline", web_desk_decline, WRITES},
    {"discard", web_desk_discard, 0},
    {"download", web_desk_download, 0},
    {"download-end", web_desk_download_end, 0},
    {"download-part", web_desk_download_part, 0},
    {"draw", web_desk_draw, 0},
    {"effect", web_desk_effect, 0},
    {"end", web_desk_end, 0},
    {"fetch", web_desk_fetch, CHANGES},
    {"found", web_desk_found, OPEN | WRITES},
    {"grants", web_desk_grants, OPEN},
    {"hello", web_desk_hello, OPEN},
    {"imports", web_desk_imports, 0},
    {"inbox", web_desk_inbox, 0},
    {"invitation", web_desk_invitation, OPEN},
    {"invite", web_desk_invite, WRITES},
    {"join", web_desk_join, OPEN | WRITES},
    {"judge", web_desk_judge, 0},
    {"last-good", web_desk_last_good, 0},
    {"link", web_desk_link, CHANGES},
    {"log", web_desk_log, 0},
    {"login", web_desk_login, OPEN},
    {"markup", web_desk_markup, 0},
    {"matches", web_desk_matches, 0},
    {"media", web_desk_media, RAW | TICKET},
    {"media-begin", web_desk_media_begin, CHANGES},
    {"media-convert", web_desk_media_convert, CHANGES},
    {"media-end", web_desk_media_end, CHANGES},
    {"media-facts", web_desk_media_facts, 0},
    {"media-part", web_desk_media_part, RAW | CHANGES | PART},
    {"media-ticket", web_desk_media_ticket, 0},
    {"media-type", web_desk_media_type, CHANGES},
    {"move", web_desk_move, WRITES},
    {"network", web_desk_network, 0},
    {"news", web_desk_news, 0},
    {"notes", web_desk_notes, 0},
    {"notices", web_desk_notices, 0},
    {"notices-carry", web_desk_notices_carry, CHANGES},
    {"notices-confirm", web_desk_notices_confirm, CHANGES},
    {"notices-set", web_desk_notices_set, CHANGES},
    {"notices-test", web_desk_notices_test, CHANGES},
    {"overview", web_desk_overview, 0},
    {"part", web_desk_part, WRITES},
    {"parts", web_desk_parts, 0},
    {"pictured", web_desk_pictured, 0},
    {"plan", web_desk_plan, 0},
    {"prepare", web_desk_prepare, CHANGES},
    {"records", web_desk_records, 0},
    {"removals", web_desk_removals, 0},
    {"restore", web_desk_restore, OPEN},
    {"restore-part", web_desk_restore_part, OPEN | RAW},
    {"save", web_desk_save, CHANGES},
    {"sign", web_desk_sign, CHANGES},
    {"similar", web_desk_similar, 0},
    {"site", web_desk_site, 0},
    {"stale", web_desk_stale, 0},
    {"stop-move", web_desk_stop_move, WRITES},
    {"text", web_desk_text, 0},
    {"thread", web_desk_thread, 0},
    {"upload", web_desk_upload, RAW | CHANGES},
    {"version", web_desk_version, 0},
    {"versions", web_desk_versions, 0},
    {"visit", web_desk_visit, CHANGES},
    {"work", web_desk_work, 0},
    {"write", web_desk_write, WRITES},
};

static const struct route *find_route(const struct web_request *request)
{
    for (size_t i = 0; i < sizeof(routes) / sizeof(routes[0]); i++) {
        if (strcmp(request->path + strlen(WEB_DESK_PATH), routes[i].name) ==
            0) {
            return &routes[i];
        }
    }
    return NULL;
}

static enum assay_err find_desk(struct web_desk_call *call,
                                const struct route *route)
{
    const struct assay_id *team = &call->me.team;
    struct store_hosting hosting;
    enum assay_err err = store_hosting_find(call->view, team, &hosting);

    if (err == ASSAY_OK && hosting.state == STORE_HOSTING_CLOSED &&
        (route->flags & (WRITES | CHANGES)) != 0) {
        call->is_closed = true;
        if (route->answer != web_desk_write) {
            return web_desk_refuse_closed(call);
        }
    }
    if (err == ASSAY_OK) {
        err =
            web_desk_room_choose(&call->own, call->room, call->unmasked, team);
    }
    return err == ASSAY_OK
               ? store_counted_by_desk(call->unmasked, team, &call->counted)
               : err;
}

static enum assay_err enter(struct web_desk_call *call,
                            const struct route *route)
{
    const struct assay_bytes body = call->request->body;
    struct assay_id grant;
    enum assay_err err = ASSAY_OK;

    if ((route->flags & OPEN) != 0) {
        err = body.len > OPEN_BODY_MAX && (route->flags & RAW) == 0
                  ? ASSAY_E_LIMIT
                  : ASSAY_OK;
    } else if ((route->flags & TICKET) != 0
                   ? web_session_read_ticket(call, &grant)
                   : web_session_read(call->desk, call->request, &grant)) {
        err = web_session_enter(call, &grant);
        err = err == ASSAY_OK ? web_desk_spend(call, WEB_COST_CALL,
                                               (route->flags & PART) == 0)
                              : err;
        err = err == ASSAY_OK ? find_desk(call, route) : err;
    } else {
        err = web_desk_refuse(call, WEB_NO_SESSION,
                              "There is no session, or it has ended. Log in.");
    }
    if (err != ASSAY_OK || (route->flags & RAW) != 0) {
        return err;
    }
    call->in = json_loadb((const char *)body.data, body.len,
                          JSON_REJECT_DUPLICATES, NULL);
    return json_is_object(call->in) ? ASSAY_OK : ASSAY_E_MALFORMED;
}

static enum assay_err run_in_batch(struct web_desk_call *call,
                                   web_desk_fn answer)
{
    const json_t *agreed = json_object_get(call->in, "agreed");
    enum assay_err err = answer == web_desk_write && agreed != NULL
                             ? web_desk_begin_agreed(call, agreed)
                             : web_desk_begin_batch(call);

    if (err != ASSAY_OK) {
        return err;
    }
    /* The desk may have moved while this call waited for its turn. */
    err = web_move_check(call, &call->me.team);
    if (err == ASSAY_OK) {
        err = answer(call);
    }
    if (err != ASSAY_OK || call->doc.has_failed) {
        store_batch_abort(call->batch);
        return err;
    }
    return store_batch_commit(call->batch);
}

static enum assay_err run(struct web_desk_call *call)
{
    const struct route *route = find_route(call->request);

    /* Another site can't set a header without a preflight, which fails. */
    if ((route == NULL || (route->flags & TICKET) == 0) &&
        (strcmp(call->request->method, "POST") != 0 ||
         web_pairs_get(call->request->headers, "Assay-Session") == NULL)) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "Use POST, with the header Assay-Session.");
    }
    if (route == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    const bool writes = (route->flags & WRITES) != 0;
    enum assay_err err = web_desk_begin_view(call);
    if (err == ASSAY_OK) {
        err = enter(call, route);
    }
    if (err == ASSAY_OK && !writes) {
        err = route->answer(call);
    }
    if (err == ASSAY_OK && call->view != NULL) {
        web_entries_finish(call);
    }
    web_desk_end_view(call);
    return err == ASSAY_OK && writes ? run_in_batch(call, route->answer) : err;
}

static void explain(struct web_desk_call *call, enum assay_err err)
{
    char detail[160];

    if (err == ASSAY_E_NOT_FOUND) {
        web_desk_put_problem(call, WEB_UNKNOWN,
                             "This node doesn't have what you asked for.");
    } else if (err == ASSAY_E_MALFORMED || err == ASSAY_E_AUTH) {
        web_desk_put_problem(call, WEB_INVALID,
                             "A part of the request is missing or wrong.");
    } else if (err == ASSAY_E_LIMIT) {
        web_desk_put_problem(call, WEB_TOO_LONG,
                             "This is too large for the node. Send less.");
    } else if (err == ASSAY_E_BUSY) {
        web_desk_put_problem(call, WEB_BUSY,
                             "The node is busy. Try again in a minute.");
    } else {
        (void)snprintf(detail, sizeof(detail),
                       "The node failed: %s. Tell its operator.",
                       system_library_phrase(err));
        web_desk_put_problem(call, WEB_FAILED, detail);
    }
}

enum assay_err web_desk_new(struct store_ledger *ledger,
                            const struct assay_key *node,
                            struct web_desk **desk_out)
{
    struct web_desk *desk = calloc(1, sizeof(*desk));
    uint8_t *secret = sodium_malloc(crypto_auth_KEYBYTES);
    struct present_inbox_cache *inboxes = present_inbox_cache_new();
    struct web_match_cache *matches = web_match_cache_new();
    struct web_conversions *conversions = web_conversions_new();
    struct web_quotas *quotas = web_quotas_new(ledger);

    if (desk == NULL || secret == NULL || inboxes == NULL || matches == NULL ||
        conversions == NULL || quotas == NULL) {
        web_quotas_free(quotas);
        web_conversions_free(conversions);
        present_inbox_cache_free(inboxes);
        web_match_cache_free(matches);
        sodium_free(secret);
        free(desk);
        return ASSAY_E_NOMEM;
    }
    crypto_auth_keygen(secret);
    desk->ledger = ledger;
    desk->node = *node;
    desk->secret = secret;
    desk->conversions = conversions;
    desk->inboxes = inboxes;
    desk->matches = matches;
    desk->quotas = quotas;
    web_callers_init(&desk->callers);
    web_transfers_init(&desk->transfers);
    *desk_out = desk;
    return ASSAY_OK;
}

void web_desk_limit_files(struct web_desk *desk,
                          const struct web_desk_limits *limits)
{
    if (desk != NULL) {
        desk->media_max = limits->media_max;
        web_quotas_set(desk->quotas, limits);
    }
}

void web_desk_offer_mail(struct web_desk *desk, bool has_mail)
{
    if (desk != NULL) {
        desk->has_mail = has_mail;
    }
}

void web_desk_stop(struct web_desk *desk)
{
    if (desk != NULL) {
        desk->is_stopping = true;
    }
}

void web_desk_free(struct web_desk *desk)
{
    if (desk != NULL) {
        web_conversions_free(desk->conversions);
        web_quotas_free(desk->quotas);
        web_callers_clear(&desk->callers);
        web_transfers_clear(&desk->transfers);
        present_inbox_cache_free(desk->inboxes);
        web_match_cache_free(desk->matches);
        sodium_free(desk->secret);
        free(desk);
    }
}

const struct assay_key *web_desk_node(const struct web_desk *desk)
{
    return &desk->node;
}

static enum assay_err refuse_former_name(struct web_desk_call *call)
{
    web_desk_put_problem(
        call, WEB_MOVED,
        "This server has a new address. Continue your work there.");
    fmt_doc_put_word(&call->doc, call->out, "room", call->room->url);
    return ASSAY_E_ACCESS;
}

static void answer_with(enum assay_err (*answer)(struct web_desk_call *),
                        const struct present_room *room,
                        const struct web_request *request,
                        struct web_response *response)
{
    struct web_desk_call call = {
        .desk = room->desk,
        .room = room,
        .request = request,
        .response = response,
        .caller = {.callers = &room->desk->callers, .now_s = request->now_s}};

    web_transfers_sweep(&room->desk->transfers, request->now_s);
    response->status = 200;
    response->exposure = WEB_PRIVATE;
    call.out = fmt_doc_object(&call.doc);
    const enum assay_err err = answer(&call);
    if (response->status == 200 && (err != ASSAY_OK || call.doc.has_failed)) {
        explain(&call, err != ASSAY_OK ? err : ASSAY_E_IO);
    }
    if (response->media_type == NULL) {
        response->media_type = response->status == 200
                                   ? "application/json"
                                   : "application/problem+json";
        fmt_json_add(call.out, JSON_COMPACT, &response->body);
    }
    store_teams_clear(&call.counted);
    json_decref(call.in);
    json_decref(call.out);
}

void web_desk_answer(const struct present_room *room,
                     const struct web_request *request,
                     struct web_response *response)
{
    answer_with(run, room, request, response);
}

void web_desk_answer_renamed(const struct present_room *room,
                             const struct web_request *request,
                             struct web_response *response)
{
    answer_with(refuse_former_name, room, request, response);
}
