/* SPDX-License-Identifier: Apache-2.0 */
#include "invitations.h"

#include "session.h"
#include "store/chain/item.h"
#include "store/teams/desk_peers.h"
#include "store/teams/hosted.h"
#include "workflow/partners/joining.h"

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

/* The command line names its node, which may connect once the key is admitted.
 */
static enum assay_err use_invitation(struct web_desk_call *call,
                                     const struct store_access *invitation,
                                     const json_t *said)
{
    struct store_desk_peer peer = {.member = call->caller.key,
                                   .team = invitation->team};
    const enum assay_err err = store_access_remove(call->batch, invitation);

    if (err == ASSAY_OK &&
        fmt_doc_id(said, "node", ASSAY_ID_NODE, peer.node.bytes)) {
        return store_desk_peers_put(call->batch, &peer);
    }
    return err;
}

/* A member may ask for another device. Anybody else uses up an invitation, and
 * so does a member who names a node. */
static enum assay_err entitle(struct web_desk_call *call,
                              const struct assay_id *team, const json_t *said,
                              enum assay_role *role_out)
{
    const struct store_log_query query = {team, &call->caller.key};
    struct store_log log = {.log_lsn = 0};
    struct store_access invitation;

    if (json_object_get(said, "node") == NULL &&
        next_grant(call, &query, &log) == ASSAY_OK) {
        *role_out = log.role;
        return ASSAY_OK;
    }
    enum assay_err err = find_invitation(call, &invitation);
    if (err != ASSAY_OK || !assay_id_equal(&invitation.team, team)) {
        return err == ASSAY_OK ? ASSAY_E_MALFORMED : err;
    }
    *role_out = assay_role_by_name(invitation.text);
    return use_invitation(call, &invitation, said);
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
    access.until_s = partners_join_until_s(call->request->now_s);
    json_decref(request);
    return access.text.len == 0 ? ASSAY_E_NOMEM
                                : store_access_put(call->batch, &access);
}

static enum assay_err take_request(struct web_desk_call *call,
                                   const json_t *said)
{
    const struct assay_key *key = &call->caller.key;
    enum assay_role role = ASSAY_ROLE_CHECKER;
    struct assay_id team;

    if (web_desk_id(json_object_get(said, "team"), team.hash) != ASSAY_OK ||
        fmt_doc_text(said, "name").len == 0) {
        return ASSAY_E_MALFORMED;
    }
    if (partners_join_has_asked(call->view, call->request->now_s, &team, key)) {
        return ASSAY_OK;
    }
    const enum assay_err err = entitle(call, &team, said, &role);

    return err == ASSAY_OK
               ? keep_request(call, partners_join_entry(&team, key), role)
               : err;
}

enum assay_err web_invitations_close(struct web_desk_call *call,
                                     const struct assay_key *key)
{
    return partners_join_close(call->batch, &call->me.team, key);
}

enum assay_err web_desk_invite(struct web_desk_call *call)
{
    const enum assay_role role =
        assay_role_by_name(fmt_doc_text(call->in, "role"));
    const uint64_t now_s = call->request->now_s;
    char secret[STORE_SECRET_SIZE];

    if (role == 0) {
        return web_desk_refuse(
            call, WEB_INVALID,
            "The role must be checker, editor or archivist.");
    }
    enum assay_err err =
        partners_join_invite(call->batch, &call->me.team, role, now_s, secret);
    if (err == ASSAY_E_LIMIT) {
        return web_desk_refuse(
            call, WEB_BUSY,
            "The desk has too many open invitations. Use one of those.");
    }
    fmt_doc_put_word(&call->doc, call->out, "secret", secret);
    fmt_doc_put_number(&call->doc, call->out, "until",
                       partners_join_until_s(now_s));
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
        web_session_statement(call, PARTNERS_JOIN_PURPOSE, &call->caller.key);
    const enum assay_err err = take_request(call, said);

    json_decref(said);
    return err;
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
                         partners_join_has_asked(
                             call->view, call->request->now_s, &team, &key));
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
