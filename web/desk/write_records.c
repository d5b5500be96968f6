/* SPDX-License-Identifier: Apache-2.0 */
#include "write_records.h"

#include "invitations.h"
#include "present/desk/notes.h"
#include "protocol/kinds/body.h"
#include "protocol/rules/holding.h"
#include "store/chain/basis.h"
#include "store/chain/withheld.h"
#include "store/desk/schedule.h"
#include "store/desk/stage.h"
#include "store/desk/stale_draft.h"
#include "store/publish/reach.h"
#include "store/teams/access_entries.h"
#include "store/teams/desk_peers.h"
#include "store/teams/invitation.h"
#include "store/teams/profile.h"
#include "store/url/split.h"
#include "store/write/trial.h"
#include "workflow/import/erasure_marks.h"
#include "workflow/publish/articles.h"

/* Records in one call. Other writers wait while their signatures are checked.
 */
#define RECORDS_MAX 256

#define DETAIL_SIZE 256

struct posted {
    uint8_t envelope[ASSAY_RECORD_MAX];
    uint8_t body[ASSAY_RECORD_MAX];
    struct assay_record record;
};

static enum assay_err refuse_record(struct web_desk_call *call,
                                    enum assay_err err, const char *rule)
{
    char detail[DETAIL_SIZE];

    (void)snprintf(detail, sizeof(detail), "The record was refused: %s.",
                   rule != NULL ? rule : assay_err_phrase(err));
    return web_desk_refuse(
        call, err == ASSAY_E_LIMIT ? WEB_TOO_LONG : WEB_INVALID, detail);
}

static enum assay_err refuse_changed(struct web_desk_call *call)
{
    return web_desk_refuse(call, WEB_STALE,
                           "A colleague has changed the check. Read it again.");
}

static enum assay_err read_posted(struct web_desk_call *call,
                                  const json_t *pair, bool is_trial,
                                  struct posted *posted)
{
    const struct assay_bytes envelope = web_desk_base64(
        json_array_get(pair, 0), posted->envelope, sizeof(posted->envelope));
    const struct assay_bytes body = web_desk_base64(
        json_array_get(pair, 1), posted->body, sizeof(posted->body));
    struct assay_fault fault = {.rule = NULL};

    if (envelope.len == 0 || body.len == 0) {
        return ASSAY_E_MALFORMED;
    }
    enum assay_err err =
        is_trial ? assay_record_parse(envelope, body, &posted->record, &fault)
                 : assay_record_open(envelope, body, &posted->record, &fault);
    if (err == ASSAY_OK) {
        err = assay_body_check(&posted->record, &fault);
    }
    return err == ASSAY_OK ? ASSAY_OK : refuse_record(call, err, fault.rule);
}

static enum assay_err refuse_stale(struct web_desk_call *call,
                                   const struct store_log *log)
{
    web_desk_put_problem(call, WEB_STALE,
                         "The record does not follow the end of its log. Sign "
                         "it again after these heads.");
    json_t *heads = web_desk_list(call, call->out, "heads");

    for (size_t i = 0; i < log->head_count; i++) {
        json_t *head = fmt_doc_object(&call->doc);

        fmt_doc_put_id(&call->doc, head, "id", ASSAY_ID_RECORD,
                       log->heads[i].id.hash);
        fmt_doc_put_number(&call->doc, head, "seq", log->heads[i].seq);
        fmt_doc_add(&call->doc, heads, head);
    }
    return ASSAY_E_PREV;
}

static enum assay_err check_place(struct web_desk_call *call,
                                  const struct assay_record *record)
{
    const struct assay_payload *payload = &record->payload;
    struct assay_id lacking;
    struct store_log log;
    size_t count = 0;
    enum assay_err err = store_log_find(call->view, &payload->auth, &log);

    if (err != ASSAY_OK) {
        return err;
    }
    for (size_t head = 0; head < log.head_count; head++) {
        for (size_t i = 0; i < payload->prev_count; i++) {
            count += assay_id_equal(&log.heads[head].id, &payload->prev[i]);
        }
    }
    if ((count < log.head_count && count < ASSAY_PREV_MAX) ||
        store_batch_lacks(call->batch, record, &lacking) == ASSAY_OK) {
        return refuse_stale(call, &log);
    }
    return ASSAY_OK;
}

static enum assay_err check_reach(struct web_desk_call *call,
                                  const struct assay_authority *by,
                                  const struct assay_record *record)
{
    const struct assay_payload *payload = &record->payload;
    struct store_holding holding = {};
    enum store_reach reach = STORE_REACH_NONE;
    enum assay_err err = store_team_holds(call->view, &by->team, &holding);
    const struct store_new_record new_record = {
        payload->kind, payload->about, payload->about_count, holding.all};

    if (err == ASSAY_OK) {
        err = store_reach_of(call->view, &new_record, &reach);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (present_note_may_set_address(record, &by->team)) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "Only an editor can set the public address.");
    }
    if (reach == STORE_REACH_REMOVES) {
        return web_desk_refuse(
            call, WEB_FORBIDDEN,
            "Only an editor can take down what is published.");
    }
    const bool will_wait = assay_holding_is_marked(record) ||
                           (by->is_supervised && new_record.does_team_hold);

    if (reach == STORE_REACH_ADDS && !will_wait &&
        !assay_holding_may_release(by)) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "This would change what readers see, and your "
                               "work needs a sign-off. Ask an editor.");
    }
    return ASSAY_OK;
}

/* The new verdict would repeat what its basis's desk keeps from readers. A
 * black-out's copy is no new verdict. */
static enum assay_err check_basis(struct web_desk_call *call,
                                  const struct assay_record *record)
{
    const struct assay_id *basis =
        assay_record_about(record, ASSAY_REL_RESTS_ON);
    enum store_basis_obstacle obstacle = STORE_BASIS_FITS;
    enum assay_err err = ASSAY_OK;

    if (basis != NULL && record->payload.kind == ASSAY_KIND_VERDICT &&
        assay_record_about(record, ASSAY_REL_EDITED_FROM) == NULL) {
        err = store_basis_check(call->view, basis, &call->me.team, &obstacle);
    }
    return obstacle == STORE_BASIS_IS_TAKEN_DOWN
               ? web_desk_refuse(call, WEB_FORBIDDEN,
                                 "The check that this verdict rests on was "
                                 "taken down. Write your own.")
               : err;
}

static enum assay_err check_author(struct web_desk_call *call,
                                   const struct assay_record *record)
{
    const uint64_t kind = record->payload.kind;
    const struct assay_authority *by =
        web_desk_signer(call, &record->payload.auth);

    if (by == NULL || !assay_id_equal(&by->team, &call->me.team) ||
        (assay_kind_is_authority(kind) && !by->is_root)) {
        return web_desk_refuse(
            call, WEB_FORBIDDEN,
            "The key may not sign this record for your desk.");
    }
    enum assay_err err = check_basis(call, record);

    if (err == ASSAY_OK && by->role != ASSAY_ROLE_EDITOR) {
        err = check_reach(call, by, record);
    }
    return err != ASSAY_OK || kind == ASSAY_KIND_ROTATE
               ? err
               : check_place(call, record);
}

static enum assay_err put(struct web_desk_call *call,
                          const struct assay_record *record)
{
    struct assay_grant grant;
    bool has_new_body = false;
    uint64_t lsn = 0;
    enum assay_err err = import_marks_leave_for(
        call->batch, record->payload.about, record->payload.about_count);

    if (err == ASSAY_OK) {
        err = store_batch_put(call->batch, record, &lsn, &has_new_body);
    }
    if (err == ASSAY_E_AUTH || err == ASSAY_E_PREV || err == ASSAY_E_SEQ ||
        err == ASSAY_E_FROZEN || err == ASSAY_E_EXISTS) {
        return refuse_record(call, err, NULL);
    }
    /* This brings the view up to date. */
    call->view = store_batch_view(call->batch);
    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_MEMBER &&
        assay_grant_read(ASSAY_KIND_MEMBER, record->payload.grant, &grant,
                         NULL) == ASSAY_OK) {
        err = web_invitations_close(call, &grant.key);
    }
    return err;
}

/* A closed desk may still cancel what it has scheduled. */
static bool cancels_schedule(struct web_desk_call *call,
                             const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_schedule schedule;
    struct store_row row;

    return record->payload.kind == ASSAY_KIND_RETRACT && on != NULL &&
           store_view_by_id(call->view, on, &row) == ASSAY_OK &&
           row.record.payload.kind == ASSAY_KIND_SCHEDULE &&
           store_schedule_of(call->view, &row, &schedule) == ASSAY_OK &&
           schedule.state != STORE_SCHEDULE_OVER;
}

/* A draft may have become stale since the app got its plan. */
static bool releases_stale(struct web_desk_call *call,
                           const struct assay_payload *payload,
                           uint64_t after_lsn)
{
    enum assay_err err = ASSAY_OK;
    struct store_row row;

    for (size_t i = 0; i < payload->about_count; i++) {
        const struct assay_id *id = &payload->about[i].id;

        if (payload->about[i].relation == ASSAY_REL_RELEASES &&
            store_is_draft(call->view, id) &&
            store_view_by_id(call->view, id, &row) == ASSAY_OK &&
            row.lsn <= after_lsn &&
            store_is_stale_draft(call->view, &call->me.team, &row.record,
                                 &err)) {
            return true;
        }
    }
    return false;
}

static enum assay_err take_new(struct web_desk_call *call,
                               const struct assay_record *record,
                               uint64_t after_lsn)
{
    if (call->is_closed && !cancels_schedule(call, record)) {
        return web_desk_refuse_closed(call);
    }
    return releases_stale(call, &record->payload, after_lsn)
               ? refuse_changed(call)
               : web_desk_put_record(call, record);
}

/* A record that is held was sent again after a lost answer. */
static enum assay_err take(struct web_desk_call *call, const json_t *pair,
                           bool is_trial, uint64_t after_lsn)
{
    struct posted posted;
    struct store_row held;
    enum assay_err err = read_posted(call, pair, is_trial, &posted);

    if (err == ASSAY_OK) {
        err = store_view_by_id(call->view, &posted.record.id, &held);
        if (err == ASSAY_E_NOT_FOUND) {
            return take_new(call, &posted.record, after_lsn);
        }
    }
    return err;
}

/* Whether a colleague was quicker: a released record was dropped, or a sign-off
 * has become the last one, which must come with the publish records. */
static bool is_overtaken(struct web_desk_call *call, uint64_t kind,
                         const struct assay_about *about)
{
    const bool releases =
        kind == ASSAY_KIND_PUBLISH && about->relation == ASSAY_REL_RELEASES;
    const bool approves =
        kind == ASSAY_KIND_ENDORSE && about->relation == ASSAY_REL_ON;
    struct store_approvals approvals;
    struct store_stage stage;
    struct store_row row;

    if ((!releases && !approves) ||
        store_stage_find(call->view, &about->id, &row, &stage) != ASSAY_OK) {
        return false;
    }
    if (releases) {
        return stage.is_dropped;
    }
    return stage.waits && !stage.is_dropped &&
           store_stage_approvals(call->view, &about->id, stage.author,
                                 &approvals) == ASSAY_OK &&
           approvals.count > 0 && approvals.lacking == 0;
}

static enum assay_err take_all(struct web_desk_call *call,
                               const json_t *records, bool is_trial)
{
    const size_t count = json_array_size(records);
    const uint64_t after_lsn = store_view_last_lsn(call->view);

    if (count == 0 || count > RECORDS_MAX) {
        return count == 0 ? ASSAY_E_MALFORMED : ASSAY_E_LIMIT;
    }
    enum assay_err err =
        is_trial ? ASSAY_OK : web_desk_spend(call, WEB_COST_RECORD, count);
    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = take(call, json_array_get(records, i), is_trial, after_lsn);
    }
    return err == ASSAY_OK ? web_desk_check_outcome(call, after_lsn) : err;
}

enum assay_err web_desk_put_record(struct web_desk_call *call,
                                   const struct assay_record *record)
{
    const enum assay_err err = check_author(call, record);

    return err == ASSAY_OK ? put(call, record) : err;
}

enum assay_err web_desk_check_outcome(struct web_desk_call *call,
                                      uint64_t after_lsn)
{
    struct store_row row = {.lsn = after_lsn};
    const struct assay_payload *payload = &row.record.payload;
    enum assay_err err = publish_articles_guard(call->view, after_lsn);

    if (err == ASSAY_E_AUTH) {
        return web_desk_refuse(call, WEB_FORBIDDEN, PUBLISH_ARTICLE_REFUSAL);
    }
    while (err == ASSAY_OK &&
           (err = store_view_next(call->view, row.lsn, &row)) == ASSAY_OK) {
        for (size_t i = 0; i < payload->about_count; i++) {
            if (is_overtaken(call, payload->kind, &payload->about[i])) {
                return refuse_changed(call);
            }
        }
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = store_schedule_give_back(call->batch, after_lsn);
        call->view = store_batch_view(call->batch);
    }
    return err;
}

enum assay_err web_desk_write(struct web_desk_call *call)
{
    return take_all(call, json_object_get(call->in, "records"), false);
}

enum assay_err web_desk_write_unsigned(struct web_desk_call *call,
                                       const json_t *records)
{
    store_trial_mark(call->batch);
    return take_all(call, records, true);
}

enum assay_err web_desk_find_code(struct web_desk_call *call,
                                  struct assay_bytes secret,
                                  struct store_access *code_out)
{
    *code_out = store_access_named(
        STORE_ACCESS_CODE, secret.len > 0 ? secret : assay_bytes_of(""));
    if (call->room->url != NULL &&
        store_url_split(assay_bytes_of(call->room->url)).path.len > 0) {
        return web_desk_refuse(
            call, WEB_SUBFOLDER,
            "This node is in a subfolder, where any other page of the site "
            "could sign with the members' keys. Its operator gives it a host "
            "name of its own with: assay host setup DOMAIN");
    }
    if (store_access_find(call->view, call->request->now_s, code_out) !=
        ASSAY_OK) {
        return web_desk_refuse(
            call, WEB_BAD_CODE,
            "The code is wrong, was used or has expired. The node's operator "
            "gets a new one with: assay host invite");
    }
    return ASSAY_OK;
}

enum assay_err web_desk_found(struct web_desk_call *call)
{
    struct store_access code;
    struct posted found;
    enum assay_err err = read_posted(
        call, json_array_get(json_object_get(call->in, "records"), 0), false,
        &found);

    if (err != ASSAY_OK || found.record.payload.kind != ASSAY_KIND_FOUND) {
        return err == ASSAY_OK ? ASSAY_E_MALFORMED : err;
    }
    err = web_desk_find_code(call, fmt_doc_text(call->in, "code"), &code);
    if (err != ASSAY_OK) {
        return err;
    }
    if (store_hosted_has(call->view, &found.record.id)) {
        return web_desk_refuse(call, WEB_DESK_IS_HERE,
                               "This node has the desk already.");
    }
    struct store_desk_peer laptop = {.team = found.record.id};

    call->me.team = found.record.id;
    call->caller.key = found.record.key;
    err = store_invitation_redeem(call->desk->ledger, call->batch, &code,
                                  &found.record.id);
    if (err == ASSAY_OK) {
        err = put(call, &found.record);
    }
    if (err == ASSAY_OK &&
        fmt_doc_id(call->in, "node", ASSAY_ID_NODE, laptop.node.bytes)) {
        err = store_desk_peers_put(call->batch, &laptop);
    }
    return err == ASSAY_OK ? web_desk_write(call) : err;
}
