/* SPDX-License-Identifier: Apache-2.0 */
#include "joining.h"

#include "session.h"
#include "store/chain/chain.h"
#include "store/teams/hosted.h"
#include "store/teams/slips.h"

#define WEEK_S (UINT64_C(7) * 24 * 3600)

static struct store_slip request_of(const struct assay_id *team,
                                    const struct assay_key *key)
{
    uint8_t both[ASSAY_ID_SIZE + ASSAY_KEY_SIZE];

    memcpy(both, team->hash, ASSAY_ID_SIZE);
    memcpy(both + ASSAY_ID_SIZE, key->bytes, ASSAY_KEY_SIZE);
    struct store_slip slip = store_slip_named(
        STORE_SLIP_REQUEST, (struct assay_bytes){both, sizeof(both)});
    slip.team = *team;
    return slip;
}

static enum assay_err find_invitation(struct web_desk_call *call,
                                      struct store_slip *slip_out)
{
    const struct assay_bytes secret = web_doc_text(call->in, "secret");

    if (secret.len > 0) {
        *slip_out = store_slip_named(STORE_SLIP_INVITATION, secret);
        if (store_slip_find(call->view, call->request->now_s, slip_out) ==
                ASSAY_OK &&
            store_hosted_has(call->view, &slip_out->team)) {
            return ASSAY_OK;
        }
    }
    return web_desk_refuse(call, WEB_BAD_INVITATION,
                           "This invitation is wrong, was used or has expired. "
                           "Ask for a new one.");
}

/* Moves to the next grant in force, in a team that is served here. */
static enum assay_err next_grant(struct web_desk_call *call,
                                 const struct store_log_query *query,
                                 struct store_log *log)
{
    uint64_t after = log->log_lsn;
    enum assay_err err;

    do {
        err = store_log_next_of(call->view, query, &after, log);
    } while (err == ASSAY_OK && (!store_hosted_has(call->view, &log->team) ||
                                 web_desk_signer(call, &log->grant) == NULL));
    return err;
}

/* A member may ask for another device. Anybody else uses up an invitation. */
static enum assay_err entitle(struct web_desk_call *call,
                              const struct assay_id *team,
                              enum assay_role *role_out)
{
    const struct store_log_query query = {team, &call->sitter.key};
    struct store_log log = {.log_lsn = 0};
    struct store_slip invitation;

    if (next_grant(call, &query, &log) == ASSAY_OK) {
        *role_out = log.role;
        return ASSAY_OK;
    }
    enum assay_err err = find_invitation(call, &invitation);
    if (err != ASSAY_OK || !assay_id_equal(&invitation.team, team)) {
        return err == ASSAY_OK ? ASSAY_E_MALFORMED : err;
    }
    *role_out = assay_role_by_name(invitation.text);
    return store_slip_remove(call->batch, &invitation);
}

static enum assay_err keep_request(struct web_desk_call *call,
                                   struct store_slip slip, enum assay_role role)
{
    static const char *const kept[] = {"key", "text", "signature"};
    char text[STORE_SLIP_TEXT_MAX];
    json_t *request = web_doc_object(&call->doc);

    for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++) {
        web_doc_put_text(&call->doc, request, kept[i],
                         web_doc_text(call->in, kept[i]));
    }
    web_doc_put_word(&call->doc, request, "role", assay_role_name(role));
    web_doc_put_time(&call->doc, request, "time", call->request->now_s);
    web_doc_put_number(&call->doc, request, "after_lsn",
                       store_view_last_lsn(call->view));
    slip.text.data = (const uint8_t *)text;
    slip.text.len = json_dumpb(request, text, sizeof(text), JSON_COMPACT);
    slip.until_s = call->request->now_s + WEEK_S;
    json_decref(request);
    return slip.text.len == 0 ? ASSAY_E_NOMEM
                              : store_slip_put(call->batch, &slip);
}

/* Hands over a request as JSON; NULL if the key was admitted since, on another
 * node or on the command line. */
static json_t *open_request(struct web_desk_call *call,
                            const struct store_slip *slip)
{
    json_t *request =
        json_loadb((const char *)slip->text.data, slip->text.len, 0, NULL);
    uint64_t after =
        (uint64_t)json_integer_value(json_object_get(request, "after_lsn"));
    struct assay_key key;
    const struct store_log_query query = {&slip->team, &key};
    struct store_log log;

    if (web_desk_id(json_object_get(request, "key"), key.bytes) != ASSAY_OK ||
        store_log_next_of(call->view, &query, &after, &log) == ASSAY_OK) {
        json_decref(request);
        return NULL;
    }
    return request;
}

static bool has_asked(struct web_desk_call *call, struct store_slip slip)
{
    json_t *request =
        store_slip_find(call->view, call->request->now_s, &slip) == ASSAY_OK
            ? open_request(call, &slip)
            : NULL;
    const bool is_open = request != NULL;

    json_decref(request);
    return is_open;
}

enum assay_err web_joining_put_requests(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "requests");
    struct store_slip slip = {.sort = STORE_SLIP_REQUEST};
    enum assay_err err;

    while ((err = store_slip_next(call->view, call->request->now_s, &slip)) ==
           ASSAY_OK) {
        json_t *request = assay_id_equal(&slip.team, &call->me.team)
                              ? open_request(call, &slip)
                              : NULL;

        if (request != NULL) {
            web_doc_add(&call->doc, list, request);
        }
    }
    return web_desk_walked(err);
}

enum assay_err web_joining_close(struct web_desk_call *call,
                                 const struct assay_key *key)
{
    const struct store_slip slip = request_of(&call->me.team, key);

    return store_slip_remove(call->batch, &slip);
}

enum assay_err web_desk_invite(struct web_desk_call *call)
{
    struct store_slip slip = {.sort = STORE_SLIP_INVITATION,
                              .team = call->me.team,
                              .until_s = call->request->now_s + WEEK_S,
                              .text = web_doc_text(call->in, "role")};
    char secret[STORE_SECRET_SIZE];

    if (assay_role_by_name(slip.text) == 0) {
        return web_desk_refuse(
            call, WEB_INVALID,
            "The role must be checker, editor or archivist.");
    }
    enum assay_err err = store_slip_issue(call->batch, &slip, secret);
    if (err == ASSAY_E_LIMIT) {
        return web_desk_refuse(
            call, WEB_BUSY,
            "The desk has too many open invitations. Use one of those.");
    }
    web_doc_put_word(&call->doc, call->out, "secret", secret);
    web_doc_put_number(&call->doc, call->out, "until", slip.until_s);
    return err;
}

enum assay_err web_desk_invitation(struct web_desk_call *call)
{
    struct store_slip slip;
    enum assay_err err = find_invitation(call, &slip);

    if (err == ASSAY_OK) {
        web_doc_put_id(&call->doc, call->out, "team", ASSAY_ID_TEAM,
                       slip.team.hash);
        web_doc_put_text(&call->doc, call->out, "team_name",
                         store_team_name(call->view, &slip.team));
        web_doc_put_text(&call->doc, call->out, "role", slip.text);
    }
    return err;
}

enum assay_err web_desk_join(struct web_desk_call *call)
{
    json_t *said =
        web_session_statement(call, "assay-join/1", &call->sitter.key);
    const bool has_name = web_doc_text(said, "name").len > 0;
    enum assay_role role = ASSAY_ROLE_CHECKER;
    struct assay_id team;
    enum assay_err err = web_desk_id(json_object_get(said, "team"), team.hash);

    json_decref(said);
    if (err != ASSAY_OK || !has_name) {
        return ASSAY_E_MALFORMED;
    }
    struct store_slip slip = request_of(&team, &call->sitter.key);
    if (has_asked(call, slip)) {
        return ASSAY_OK;
    }
    err = entitle(call, &team, &role);
    return err == ASSAY_OK ? keep_request(call, slip, role) : err;
}

enum assay_err web_desk_decline(struct web_desk_call *call)
{
    struct assay_key key;
    enum assay_err err =
        web_desk_id(json_object_get(call->in, "key"), key.bytes);

    return err == ASSAY_OK ? web_joining_close(call, &key) : err;
}

enum assay_err web_desk_grants(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "grants");
    struct web_doc *doc = &call->doc;
    struct assay_key key;
    struct assay_id team;
    const struct store_log_query query = {.key = &key};
    struct store_log log = {.log_lsn = 0};
    enum assay_err err =
        web_desk_id(json_object_get(call->in, "key"), key.bytes);

    if (err != ASSAY_OK) {
        return err;
    }
    if (web_desk_id(json_object_get(call->in, "team"), team.hash) == ASSAY_OK) {
        web_doc_put_bool(doc, call->out, "has_asked",
                         has_asked(call, request_of(&team, &key)));
    }
    while ((err = next_grant(call, &query, &log)) == ASSAY_OK) {
        json_t *grant = web_doc_object(doc);

        web_doc_put_id(doc, grant, "grant",
                       assay_id_equal(&log.grant, &log.team) ? ASSAY_ID_TEAM
                                                             : ASSAY_ID_RECORD,
                       log.grant.hash);
        web_doc_put_id(doc, grant, "team", ASSAY_ID_TEAM, log.team.hash);
        web_doc_put_word(doc, grant, "role", assay_role_name(log.role));
        web_doc_put_bool(doc, grant, "is_root", log.is_root);
        web_doc_put_number(doc, grant, "record_count", log.record_count);
        web_doc_add(doc, list, grant);
    }
    return web_desk_walked(err);
}
