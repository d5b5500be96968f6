/* SPDX-License-Identifier: Apache-2.0 */
#include "overview.h"

#include "captures.h"
#include "entries.h"
#include "move.h"
#include "present/desk/objections.h"
#include "present/json/team.h"
#include "present/readers/reports.h"
#include "protocol/kinds/roster.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/names.h"
#include "search/model/advice.h"
#include "store/acts/admit.h"
#include "store/damaged.h"
#include "store/desk/imports.h"
#include "store/public/cover.h"
#include "store/refs.h"
#include "store/teams/grants.h"
#include "store/teams/hosted.h"
#include "store/teams/partners.h"
#include "store/teams/peer_state.h"
#include "store/teams/profile.h"
#include "workflow/partners/joining.h"

/* Entries of a list. */
#define LIST_MAX 50

/* How far back the list of claims looks, in each member's log and in each
 * import. The page asks again after every change. */
#define LOG_RECORDS_MAX 1000
#define IMPORTED_MAX 20

/* The claims that were last worked on, the latest first. */
struct recent {
    struct {
        uint64_t lsn;
        struct assay_id claim;
    } list[LIST_MAX + 1];
    size_t count;
};

static void touch(struct recent *recent, const struct assay_id *claim,
                  uint64_t lsn)
{
    size_t at = 0;

    while (at < recent->count &&
           !assay_id_equal(&recent->list[at].claim, claim)) {
        at++;
    }
    if (at < recent->count && recent->list[at].lsn > lsn) {
        return;
    }
    recent->count += at == recent->count && at < LIST_MAX;
    for (; at > 0 && recent->list[at - 1].lsn < lsn; at--) {
        recent->list[at] = recent->list[at - 1];
    }
    recent->list[at].lsn = lsn;
    recent->list[at].claim = *claim;
}

static void touch_record(struct recent *recent, const struct store_row *row)
{
    const struct assay_id *on = assay_record_about(&row->record, ASSAY_REL_ON);
    const uint64_t kind = row->record.payload.kind;

    if (kind == ASSAY_KIND_CLAIM) {
        touch(recent, &row->record.id, row->lsn);
    } else if (on != NULL &&
               (kind == ASSAY_KIND_SOURCE || kind == ASSAY_KIND_VERDICT ||
                kind == ASSAY_KIND_NOTE || kind == ASSAY_KIND_DRAFT)) {
        touch(recent, on, row->lsn);
    }
}

/* Only an import's last records count, or it would crowd out the checks in
 * progress. Returns the seq of its first record. */
static uint64_t touch_import(struct store_view *view,
                             const struct store_row *import,
                             struct recent *recent)
{
    const struct assay_id *first =
        assay_record_about(&import->record, ASSAY_REL_ON);
    struct store_row row = *import;

    for (size_t i = 0;
         i < IMPORTED_MAX &&
         store_import_step(view, &import->record, &row) == ASSAY_OK;
         i++) {
        touch_record(recent, &row);
    }
    return first != NULL && store_view_by_id(view, first, &row) == ASSAY_OK &&
                   row.log_lsn == import->log_lsn
               ? row.record.payload.seq
               : import->record.payload.seq;
}

/* Looks at a log's records of one seq, and returns the seq to look at next. */
static uint64_t touch_seq(struct store_view *view, uint64_t log_lsn,
                          uint64_t seq, struct recent *recent)
{
    struct store_log_cursor cursor = {seq, 0};
    uint64_t lowest = seq;
    struct store_row row;

    while (store_log_step(view, log_lsn, &cursor) == ASSAY_OK &&
           cursor.seq == seq) {
        if (store_readable_by_lsn(view, cursor.lsn, &row) != ASSAY_OK) {
            continue;
        }
        touch_record(recent, &row);
        if (row.record.payload.kind == ASSAY_KIND_IMPORT) {
            struct store_fence fence = store_fence_begin(view);
            const uint64_t first = touch_import(view, &row, recent);

            lowest =
                store_fence_end(&fence, ASSAY_OK) == ASSAY_OK && first < lowest
                    ? first
                    : lowest;
        }
    }
    return lowest > 0 ? lowest - 1 : 0;
}

static enum assay_err touch_log(struct store_view *view,
                                const struct store_log *log,
                                struct recent *recent)
{
    uint64_t seq = 0;

    for (size_t i = 0; i < log->head_count; i++) {
        seq = log->heads[i].seq > seq ? log->heads[i].seq : seq;
    }
    for (size_t i = 0; i < LOG_RECORDS_MAX && seq > 0; i++) {
        seq = touch_seq(view, log->log_lsn, seq, recent);
    }
    return store_view_err(view);
}

/* Ends a fence. A damaged check must not fail the answer. */
static bool is_sound(struct web_desk_call *call, struct store_fence *fence,
                     bool had_failed)
{
    const enum assay_err err = store_fence_end(fence, ASSAY_OK);

    if (fence->unreadable_lsn != 0) {
        call->doc.has_failed = had_failed;
    }
    return err == ASSAY_OK;
}

/* Keeps each check once, in its current wording. Work on a part is also work on
 * the whole claim. */
static struct recent current_of(struct web_desk_call *call,
                                const struct recent *touched)
{
    struct recent current = {.count = 0};
    struct store_wordings wordings;

    for (size_t i = 0; i < touched->count; i++) {
        struct store_fence fence = store_fence_begin(call->view);
        const bool had_failed = call->doc.has_failed;
        const bool is_found =
            present_desk_wordings(web_desk_of(call), &touched->list[i].claim,
                                  &wordings) == ASSAY_OK;
        const struct assay_id whole =
            is_found ? web_entry_find_whole(call, &wordings.current)
                     : touched->list[i].claim;

        if (is_sound(call, &fence, had_failed) && is_found) {
            touch(&current, &whole, touched->list[i].lsn);
            touch(&current, &wordings.current, touched->list[i].lsn);
        }
    }
    return current;
}

static void add_claim(struct web_desk_call *call, const struct assay_id *claim,
                      json_t *list)
{
    struct store_fence fence = store_fence_begin(call->view);
    const bool had_failed = call->doc.has_failed;
    struct store_row row;
    const bool is_live =
        store_view_by_id(call->view, claim, &row) == ASSAY_OK &&
        row.record.payload.kind == ASSAY_KIND_CLAIM &&
        present_is_live(call->view, &row);
    json_t *entry = is_live ? web_entry_of_claim(call, claim) : NULL;

    if (is_sound(call, &fence, had_failed) && is_live) {
        fmt_doc_add(&call->doc, list, entry);
    } else {
        json_decref(entry);
    }
}

static enum assay_err put_claims(struct web_desk_call *call)
{
    const struct store_log_query query = {.team = &call->me.team};
    json_t *list = web_desk_list(call, call->out, "claims");
    struct recent recent = {.count = 0};
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_log_next_of(call->view, &query, &after, &log);
        err = err == ASSAY_OK ? touch_log(call->view, &log, &recent) : err;
    }
    recent = current_of(call, &recent);
    for (size_t i = 0; i < recent.count; i++) {
        add_claim(call, &recent.list[i].claim, list);
    }
    return assay_allow_not_found(err);
}

static enum assay_err put_objections(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "objections");
    struct present_objections search = {.desk = web_desk_of(call)};
    enum assay_err err = ASSAY_OK;

    while (json_array_size(list) < LIST_MAX &&
           (err = present_objections_next(&search)) == ASSAY_OK) {
        fmt_doc_add(&call->doc, list, web_entry(call, &search.row));
    }
    return assay_allow_not_found(err);
}

static enum assay_err put_requests(struct web_desk_call *call)
{
    return partners_join_list(call->view, call->request->now_s, &call->me.team,
                              web_desk_list(call, call->out, "requests"));
}

static json_t *node_entry(struct web_desk_call *call,
                          const struct store_peer_states *states,
                          const struct assay_desk_node *node)
{
    json_t *entry = web_entry_of(call, &node->record.id);
    struct assay_key member;
    const bool is_carried =
        store_admission_carried_for(call->view, node, &member);

    fmt_doc_put_id(&call->doc, entry, "carried_for", ASSAY_ID_KEY,
                   is_carried ? member.bytes : NULL);
    fmt_doc_put_bool(&call->doc, entry, "is_connected",
                     store_peer_states_get(states, &node->key).reason ==
                         STORE_PEER_CONNECTED);
    return entry;
}

static enum assay_err put_nodes(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "nodes");
    const struct assay_bytes address = store_hosted_address(call->view);
    struct assay_bytes announced = ASSAY_BYTES_NONE;
    struct assay_desk_node node = {.cursor = 0};
    struct store_peer_states states = {.is_running = false};
    enum assay_err err = store_peer_states_read(call->desk->ledger, &states);

    fmt_doc_put_id(&call->doc, call->out, "node", ASSAY_ID_NODE,
                   call->desk->node.bytes);
    while (err == ASSAY_OK) {
        err = store_team_next_node(call->view, &call->me.team, &node);
        if (err == ASSAY_OK) {
            fmt_doc_add(&call->doc, list, node_entry(call, &states, &node));
        }
        if (err == ASSAY_OK && assay_key_equal(&node.key, &call->desk->node)) {
            announced = assay_desk_address(&node.record);
        }
    }
    store_peer_states_clear(&states);
    fmt_doc_put_bool(&call->doc, call->out, "has_new_address",
                     announced.len > 0 && assay_address_is_right(address) &&
                         !assay_bytes_equal(announced, address));
    return assay_allow_not_found(err);
}

static enum assay_err put_team(struct web_desk_call *call)
{
    const struct assay_id *team = &call->me.team;
    struct assay_bytes name = ASSAY_BYTES_NONE;
    struct assay_validity *validity = NULL;
    struct store_hosting hosting;
    json_t *document = NULL;
    struct store_holding holding = {};
    enum assay_err err =
        present_team_json(&call->doc, call->view, team, "own", &document);

    if (err == ASSAY_OK) {
        fmt_doc_put(&call->doc, call->out, "team", document);
        err = store_team_holds(call->view, team, &holding);
    }
    if (err == ASSAY_OK) {
        err = store_view_validity(call->view, &validity);
    }
    if (err == ASSAY_OK) {
        err = assay_names_of(store_view_logs(call->view), validity, &call->me,
                             &name);
    }
    fmt_doc_put_word(&call->doc, call->out, "room_folder", call->own.folder);
    fmt_doc_put_bool(&call->doc, call->out, "is_closed",
                     store_hosting_find(call->view, team, &hosting) ==
                             ASSAY_OK &&
                         hosting.state == STORE_HOSTING_CLOSED);
    fmt_doc_put_bool(&call->doc, call->out, "can_browse",
                     web_desk_can_browse(call));
    fmt_doc_put_bool(&call->doc, call->out, "needs_model",
                     search_model_would_help(call->view));
    fmt_doc_put_bool(&call->doc, call->out, "holds", holding.all);
    fmt_doc_put_bool(&call->doc, call->out, "holds_unfinished",
                     holding.unfinished);
    fmt_doc_put_text(&call->doc, call->out, "name", name);
    web_entries_add_notes(call, team, web_desk_list(call, call->out, "notes"));
    return err;
}

static enum assay_err add_bylines(struct web_desk_call *call,
                                  const struct store_log *log, json_t *list)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = store_refs_next(call->view, &log->grant, ASSAY_KIND_BYLINE,
                                  &cursor, &row)) == ASSAY_OK) {
        if (row.log_lsn == log->log_lsn && !row.is_erased) {
            json_t *entry = web_entry(call, &row);

            fmt_doc_put_bool(&call->doc, entry, "is_covered",
                             store_cover_is_any(store_cover_of(
                                 call->view, &call->me.team, &row.record.id)));
            fmt_doc_add(&call->doc, list, entry);
        }
    }
    return assay_allow_not_found(err);
}

/* Each grant of the caller's key has bylines of its own. */
static enum assay_err put_bylines(struct web_desk_call *call)
{
    const struct store_log_query query = {&call->me.team, &call->me.key};
    json_t *list = web_desk_list(call, call->out, "bylines");
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_log_next_of(call->view, &query, &after, &log);
        err = err == ASSAY_OK ? add_bylines(call, &log, list) : err;
    }
    return assay_allow_not_found(err);
}

static enum assay_err put_reports(struct web_desk_call *call)
{
    return web_entries_put_reports(call, NULL);
}

static enum assay_err put_desk_requests(struct web_desk_call *call)
{
    static const enum store_partner_sort sorts[] = {STORE_ASKS_PARTNER,
                                                    STORE_ASKS_MEMBER};
    enum assay_err err = ASSAY_OK;
    uint64_t count = 0;

    for (size_t i = 0; err == ASSAY_OK && i < sizeof(sorts) / sizeof(sorts[0]);
         i++) {
        struct store_partner request = {.desk = call->me.team,
                                        .sort = sorts[i]};

        while ((err = store_partner_next(call->view, call->request->now_s,
                                         &request)) == ASSAY_OK) {
            count++;
        }
        err = assay_allow_not_found(err);
    }
    fmt_doc_put_number(&call->doc, call->out, "desk_request_count", count);
    return err;
}

enum assay_err web_desk_overview(struct web_desk_call *call)
{
    static const web_desk_fn parts[] = {
        put_team,       put_nodes,   put_claims,
        put_objections, put_reports, put_desk_requests,
        put_requests,   put_bylines, web_move_put};
    enum assay_err err = web_entries_put_waiting(call, NULL);

    for (size_t i = 0; err == ASSAY_OK && i < sizeof(parts) / sizeof(parts[0]);
         i++) {
        err = parts[i](call);
    }
    return err;
}

enum assay_err web_desk_version(struct web_desk_call *call)
{
    fmt_doc_put_number(&call->doc, call->out, "version",
                       store_view_commits(call->unmasked));
    return ASSAY_OK;
}

enum assay_err web_desk_close_report(struct web_desk_call *call)
{
    const char *id = json_string_value(json_object_get(call->in, "id"));

    if (call->me.role != ASSAY_ROLE_EDITOR) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "Only an editor can close a reader's report.");
    }
    if (id == NULL) {
        return ASSAY_E_MALFORMED;
    }
    return assay_allow_not_found(
        present_reports_close(call->desk->ledger, &call->me.team, id,
                              &call->me.key, call->request->now_s));
}
