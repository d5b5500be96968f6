/* SPDX-License-Identifier: Apache-2.0 */
#include "move.h"

#include "present/json/team.h"
#include "protocol/kinds/body.h"
#include "protocol/kinds/roster.h"
#include "protocol/rules/holding.h"
#include "store/desk/move.h"
#include "store/refs.h"
#include "store/teams/hosted.h"
#include "store/teams/moves.h"
#include "store/teams/partners.h"

/* Anybody can ask. */
#define REQUESTS_MAX 20

/* A retraction with a short reason is far smaller. */
#define PART_MAX 2048

static enum assay_err check_editor(struct web_desk_call *call)
{
    return call->me.role == ASSAY_ROLE_EDITOR
               ? ASSAY_OK
               : web_desk_refuse(call, WEB_FORBIDDEN,
                                 "Only an editor can decide about a move.");
}

/* The address that the latest desk record gives for a node. */
static enum assay_err find_address(struct web_desk_call *call,
                                   struct store_move *move)
{
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    enum assay_err err = store_view_validity(call->view, &validity);

    while (err == ASSAY_OK) {
        err = assay_desk_next(store_view_logs(call->view), validity,
                              &move->team, &node);
        if (err == ASSAY_OK && assay_key_equal(&node.key, &move->node) &&
            assay_desk_address(&node.record).len > 0) {
            move->address = assay_desk_address(&node.record);
        }
    }
    if (err == ASSAY_E_NOT_FOUND &&
        (move->address.len == 0 ||
         assay_key_equal(&move->node, &call->desk->node))) {
        return web_desk_refuse(call, WEB_INVALID,
                               "First add the other server to the desk, with "
                               "its address.");
    }
    return assay_allow_not_found(err);
}

/* A plan has nothing but the member's move to that node, and retractions of the
 * desk's servers. */
static bool may_plan(struct web_desk_call *call, const struct assay_key *node,
                     const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_signed_move move;
    struct store_row row;

    if (on == NULL || !assay_key_equal(&record->key, &call->me.key) ||
        !web_desk_is_ours(call, record) ||
        assay_body_check(record, NULL) != ASSAY_OK) {
        return false;
    }
    if (record->payload.kind == ASSAY_KIND_MOVE) {
        return store_moves_read(call->view, &call->me.team, record, &move) ==
                   ASSAY_OK &&
               assay_key_equal(&move.node, node);
    }
    return record->payload.kind == ASSAY_KIND_RETRACT &&
           store_view_by_id(call->view, on, &row) == ASSAY_OK &&
           row.record.payload.kind == ASSAY_KIND_DESK &&
           web_desk_is_ours(call, &row.record);
}

static enum assay_err read_plan(struct web_desk_call *call,
                                const struct assay_key *node,
                                struct assay_cbor_writer *plan)
{
    const json_t *records = json_object_get(call->in, "records");
    uint8_t spaces[2][PART_MAX];
    struct assay_record record;

    for (size_t i = 0; i < json_array_size(records) && !plan->has_overflowed;
         i++) {
        const json_t *pair = json_array_get(records, i);
        const struct assay_bytes envelope =
            web_desk_base64(json_array_get(pair, 0), spaces[0], PART_MAX);
        const struct assay_bytes body =
            web_desk_base64(json_array_get(pair, 1), spaces[1], PART_MAX);

        if (body.len == 0 ||
            assay_record_open(envelope, body, &record, NULL) != ASSAY_OK ||
            !may_plan(call, node, &record)) {
            return ASSAY_E_MALFORMED;
        }
        assay_cbor_write_bytes(plan, envelope);
        assay_cbor_write_bytes(plan, body);
    }
    return plan->has_overflowed ? ASSAY_E_LIMIT : ASSAY_OK;
}

static enum assay_err end_request(struct web_desk_call *call,
                                  const struct assay_key *node)
{
    struct store_partner request = {.desk = call->me.team,
                                    .sort = STORE_ASKS_MOVE};

    memcpy(request.team.hash, node->bytes, ASSAY_ID_SIZE);
    return assay_allow_not_found(store_partner_end(call->batch, &request));
}

enum assay_err web_desk_move(struct web_desk_call *call)
{
    struct store_move move = {.team = call->me.team};
    uint8_t space[STORE_MOVE_PLAN_MAX];
    struct assay_cbor_writer plan;
    enum assay_err err = check_editor(call);

    assay_cbor_writer_init(&plan, space, sizeof(space));
    if (err == ASSAY_OK) {
        err = web_desk_id(json_object_get(call->in, "node"), move.node.bytes);
    }
    if (err == ASSAY_OK) {
        err = read_plan(call, &move.node, &plan);
    }
    if (err == ASSAY_OK) {
        err = find_address(call, &move);
    }
    if (err == ASSAY_OK) {
        move.plan = (struct assay_bytes){space, plan.len};
        err = store_move_put(call->batch, &move);
    }
    return err == ASSAY_OK ? end_request(call, &move.node) : err;
}

enum assay_err web_desk_stop_move(struct web_desk_call *call)
{
    struct store_move move;
    struct assay_key node;
    enum assay_err err = check_editor(call);

    if (err == ASSAY_OK) {
        err = web_desk_id(json_object_get(call->in, "node"), node.bytes);
    }
    if (err == ASSAY_OK &&
        store_move_find(call->view, &call->me.team, &move) == ASSAY_OK &&
        assay_key_equal(&move.node, &node)) {
        err = store_move_remove(call->batch, &move.team);
    }
    return err == ASSAY_OK ? end_request(call, &node) : err;
}

static json_t *server_of(struct web_desk_call *call, const uint8_t *node,
                         struct assay_bytes address)
{
    json_t *server = fmt_doc_object(&call->doc);

    fmt_doc_put_id(&call->doc, server, "node", ASSAY_ID_NODE, node);
    fmt_doc_put_text(&call->doc, server, "address", address);
    return server;
}

static enum assay_err put_requests(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "move_requests");
    struct store_partner request = {.desk = call->me.team,
                                    .sort = STORE_ASKS_MOVE};
    enum assay_err err = ASSAY_OK;

    while (json_array_size(list) < REQUESTS_MAX &&
           (err = store_partner_next(call->view, call->request->now_s,
                                     &request)) == ASSAY_OK) {
        json_t *server = server_of(call, request.team.hash, request.address);

        fmt_doc_put_time(&call->doc, server, "time", request.time_s);
        fmt_doc_add(&call->doc, list, server);
    }
    return assay_allow_not_found(err);
}

/* The next move supersedes these. */
static void put_earlier_moves(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "earlier_moves");
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(call->view, &call->me.team, ASSAY_KIND_MOVE, &lsn,
                           &row) == ASSAY_OK) {
        if (store_moves_is_latest(call->view, &call->me.team, &row.record)) {
            json_t *move = fmt_doc_object(&call->doc);

            fmt_doc_put_id(&call->doc, move, "id", ASSAY_ID_RECORD,
                           row.record.id.hash);
            fmt_doc_add(&call->doc, list, move);
        }
    }
}

enum assay_err web_move_put(struct web_desk_call *call)
{
    struct fmt_doc *doc = &call->doc;
    struct store_move move;
    const enum assay_err err =
        store_move_find(call->view, &call->me.team, &move);

    put_earlier_moves(call);
    fmt_doc_put_null(doc, call->out, "move");
    if (err == ASSAY_OK && move.address.len > 0) {
        json_t *server = server_of(call, move.node.bytes, move.address);

        fmt_doc_put_number(doc, server, "records", move.counts.records);
        fmt_doc_put_number(doc, server, "records_lacking",
                           move.counts.records_lacking);
        fmt_doc_put_number(doc, server, "files", move.counts.files);
        fmt_doc_put_number(doc, server, "files_lacking",
                           move.counts.files_lacking);
        fmt_doc_put_bool(doc, server, "is_restored", move.is_restored);
        fmt_doc_put(doc, call->out, "move", server);
    }
    return assay_allow_not_found(err) == ASSAY_OK ? put_requests(call) : err;
}

enum assay_err web_move_put_gone(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "moved");
    struct store_hosting hosting = {.is_guest = false};
    enum assay_err err;

    while ((err = store_hosting_next(call->view, &hosting)) == ASSAY_OK) {
        if (store_moves_lead_on(call->view, &hosting)) {
            json_t *team = present_team_brief(&call->doc, call->view,
                                              &hosting.team, "other");

            fmt_doc_put_text(&call->doc, team, "room", hosting.address);
            fmt_doc_add(&call->doc, list, team);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err web_move_check(struct web_desk_call *call,
                              const struct assay_id *team)
{
    struct store_hosting hosting;

    if (store_hosting_find(call->view, team, &hosting) != ASSAY_OK) {
        return ASSAY_OK;
    }
    if (hosting.state == STORE_HOSTING_ARRIVING) {
        return web_desk_refuse(call, WEB_ARRIVING,
                               "Your desk is still being copied to this "
                               "server. Work at its old address meanwhile.");
    }
    if (hosting.state != STORE_HOSTING_MOVED) {
        return ASSAY_OK;
    }
    if (!store_moves_lead_on(call->view, &hosting)) {
        return web_desk_refuse(
            call, WEB_FORBIDDEN,
            "The signed record of your desk's move is no longer valid. The "
            "operator can open the desk here again with: assay host open TEAM");
    }
    web_desk_put_problem(
        call, WEB_MOVED,
        "Your desk has moved to another server. Continue your work there.");
    fmt_doc_put_text(&call->doc, call->out, "room", hosting.address);
    return ASSAY_E_ACCESS;
}
