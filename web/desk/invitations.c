/* SPDX-License-Identifier: Apache-2.0 */
#include "invitations.h"

#include "session.h"
#include "store/chain/chain.h"
#include "store/teams/access_entries.h"
#include "store/teams/hosted.h"

#define WEEK_S (UINT64_C(7) * 24 * 3600)

static struct store_access request_of(const struct assay_id *team,
                                      const struct assay_key *key)
{
    uint8_t both[ASSAY_ID_SIZE + ASSAY_KEY_SIZE];

    memcpy(both, team->hash, ASSAY_ID_SIZE);
    memcpy(both + ASSAY_ID_SIZE, key->bytes, ASSAY_KEY_SIZE);
    struct store_access access = store_access_named(
        STORE_ACCESS_REQUEST, (struct assay_bytes){both, sizeof(both)});
    access.team = *team;
    return access;
}

static enum assay_err find_invitation(struct web_desk_call *call,
                                      struct store_access *access_out)
{
    const struct assay_bytes secret = fmt_doc_text(call->in, "secret");

    if (secret.len > 0) {
        *access_out = store_access_named(STORE_ACCESS_INVITATION, secret);
        if (store_access_find(call->view, call->request->now_s, access_out) ==
                ASSAY_OK &&
            store_hosted_has(call->view, &access_out->team)) {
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
    const struct store_log_query query = {team, &call->caller.key};
    struct store_log log = {.log_lsn = 0};
    struct store_access invitation;

    if (next_grant(call, &query, &log) == ASSAY_OK) {
        *role_out = log.role;
        return ASSAY_OK;
    }
    enum assay_err err = find_invitation(call, &invitation);
    if (err != ASSAY_OK || !assay_id_equal(&invitation.team, team)) {
        return err == ASSAY_OK ? ASSAY_E_MALFORMED : err;
    }
    *role_out = assay_role_by_name(invitation.text);
    return store_access_remove(call->batch, &invitation);
}

static enum assay_err keep_request(struct web_desk_call *call,
                                   struct store_access access,
                                   enum assay_role role)
{
    static const char *const kept[] = {"key", "text", "signature"};
    char text[STORE_ACCESS_TEXT_MAX];
    json_t *request = fmt_doc_object(&call->doc);

    for (size_t i = 0; i < sizeof(kept) / sizeof(kept[0]); i++) {
        fmt_doc_put_text(&call->doc, request, kept[i],
                         fmt_doc_text(call->in, kept[i]));
    }
    fmt_doc_put_word(&call->doc, request, "role", assay_role_name(role));
    fmt_doc_put_time(&call->doc, request, "time", call->request->now_s);
    fmt_doc_put_number(&call->doc, request, "after_lsn",
                       store_view_last_lsn(call->view));
    access.text.data = (const uint8_t *)text;
    access.text.len = json_dumpb(request, text, sizeof(text), JSON_COMPACT);
    access.until_s = call->request->now_s + WEEK_S;
    json_decref(request);
    return access.text.len == 0 ? ASSAY_E_NOMEM
                                : store_access_put(call->batch, &access);
}

/* Hands over a request as JSON; NULL if the key was admitted since, on another
 * node or on the command line. */
static json_t *open_request(struct web_desk_call *call,
                            const struct store_access *access)
{
    json_t *request =
        json_loadb((const char *)access->text.data, access->text.len, 0, NULL);
    uint64_t after =
        (uint64_t)json_integer_value(json_object_get(request, "after_lsn"));
    struct assay_key key;
    const struct store_log_query query = {&access->team, &key};
    struct store_log log;

    if (web_desk_id(json_object_get(request, "key"), key.bytes) != ASSAY_OK ||
        store_log_next_of(call->view, &query, &after, &log) == ASSAY_OK) {
        json_decref(request);
        return NULL;
    }
    return request;
}

static bool has_asked(struct web_desk_call *call, struct store_access access)
{
    json_t *request =
        store_access_find(call->view, call->request->now_s, &access) == ASSAY_OK
            ? open_request(call, &access)
            : NULL;
    const bool is_open = request != NULL;

    json_decref(request);
    return is_open;
}

enum assay_err web_invitations_list_requests(struct web_desk_call *call,
                                             json_t *list)
{
    struct store_access access = {.sort = STORE_ACCESS_REQUEST};
    enum assay_err err;

    while ((err = store_access_next(call->view, call->request->now_s,
                                    &access)) == ASSAY_OK) {
        json_t *request = assay_id_equal(&access.team, &call->me.team)
                              ? open_request(call, &access)
                              : NULL;

        if (request != NULL) {
            fmt_doc_add(&call->doc, list, request);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err web_invitations_close(struct web_desk_call *call,
                                     const struct assay_key *key)
{
    const struct store_access access = request_of(&call->me.team, key);

    return store_access_remove(call->batch, &access);
}

enum assay_err web_desk_invite(struct web_desk_call *call)
{
    struct store_access access = {.sort = STORE_ACCESS_INVITATION,
                                  .team = call->me.team,
                                  .until_s = call->request->now_s + WEEK_S,
                                  .text = fmt_doc_text(call->in, "role")};
    char secret[STORE_SECRET_SIZE];

    if (assay_role_by_name(access.text) == 0) {
        return web_desk_refuse(
            call, WEB_INVALID,
            "The role must be checker, editor or archivist.");
    }
    enum assay_err err = store_access_issue(call->batch, &access, secret);
    if (err == ASSAY_E_LIMIT) {
        return web_desk_refuse(
            call, WEB_BUSY,
            "The desk has too many open invitations. Use one of those.");
    }
    fmt_doc_put_word(&call->doc, call->out, "secret", secret);
    fmt_doc_put_number(&call->doc, call->out, "until", access.until_s);
    return err;
}

enum assay_err web_desk_invitation(struct web_desk_call *call)
{
    struct store_access access;
    enum assay_err err = find_invitation(call, &access);

    if (err == ASSAY_OK) {
        fmt_doc_put_id(&call->doc, call->out, "team", ASSAY_ID_TEAM,
                       access.team.hash);
        fmt_doc_put_text(&call->doc, call->out, "team_name",
                         store_team_name(call->view, &access.team));
        fmt_doc_put_text(&call->doc, call->out, "role", access.text);
    }
    return err;
}

enum assay_err web_desk_join(struct web_desk_call *call)
{
    json_t *said =
        web_session_statement(call, "assay-join/1", &call->caller.key);
    const bool has_name = fmt_doc_text(said, "name").len > 0;
    enum assay_role role = ASSAY_ROLE_CHECKER;
    struct assay_id team;
    enum assay_err err = web_desk_id(json_object_get(said, "team"), team.hash);

    json_decref(said);
    if (err != ASSAY_OK || !has_name) {
        return ASSAY_E_MALFORMED;
    }
    struct store_access access = request_of(&team, &call->caller.key);
    if (has_asked(call, access)) {
        return ASSAY_OK;
    }
    err = entitle(call, &team, &role);
    return err == ASSAY_OK ? keep_request(call, access, role) : err;
}

enum assay_err web_desk_decline(struct web_desk_call *call)
{
    struct assay_key key;
    enum assay_err err =
        web_desk_id(json_object_get(call->in, "key"), key.bytes);

    return err == ASSAY_OK ? web_invitations_close(call, &key) : err;
}

enum assay_err web_desk_grants(struct web_desk_call *call)
{
    json_t *list = web_desk_list(call, call->out, "grants");
    struct fmt_doc *doc = &call->doc;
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
        fmt_doc_put_bool(doc, call->out, "has_asked",
                         has_asked(call, request_of(&team, &key)));
    }
    while ((err = next_grant(call, &query, &log)) == ASSAY_OK) {
        json_t *grant = fmt_doc_object(doc);

        fmt_doc_put_id(doc, grant, "grant",
                       assay_id_equal(&log.grant, &log.team) ? ASSAY_ID_TEAM
                                                             : ASSAY_ID_RECORD,
                       log.grant.hash);
        fmt_doc_put_id(doc, grant, "team", ASSAY_ID_TEAM, log.team.hash);
        fmt_doc_put_word(doc, grant, "role", assay_role_name(log.role));
        fmt_doc_put_bool(doc, grant, "is_root", log.is_root);
        fmt_doc_put_number(doc, grant, "record_count", log.record_count);
        fmt_doc_add(doc, list, grant);
    }
    return assay_allow_not_found(err);
}
