/* SPDX-License-Identifier: Apache-2.0 */
#include "session.h"

#include "move.h"
#include "present/json/team.h"
#include "protocol/key.h"
#include "protocol/kinds/roster.h"
#include "store/teams/access_entries.h"
#include "store/teams/hosted.h"
#include "store/url/split.h"
#include "workflow/partners/joining.h"

#include <sodium.h>

#define CHALLENGE_S 120
#define SESSION_S 3600

/* Only this process reads a token, so its bytes need no portable form. */
struct token {
    uint64_t until_s;
    uint64_t challenge; /* 0 in a session. */
    struct assay_id grant;
    struct assay_id capture; /* Zeros but in a ticket. */
    uint8_t seal[crypto_auth_BYTES];
};

static bool is_ticket(const struct token *token)
{
    return sodium_is_zero(token->capture.hash, sizeof(token->capture.hash)) ==
           0;
}

static void put_token(struct web_desk_call *call, const char *key,
                      struct token token)
{
    char text[2 * sizeof(token) + 1];

    (void)crypto_auth(token.seal, (const uint8_t *)&token,
                      offsetof(struct token, seal), call->desk->secret);
    sodium_bin2hex(text, sizeof(text), (const uint8_t *)&token, sizeof(token));
    fmt_doc_put_word(&call->doc, call->out, key, text);
}

static bool read_token(const struct web_desk *desk, struct assay_bytes text,
                       uint64_t now_s, struct token *token)
{
    return text.len == 2 * sizeof(*token) &&
           sodium_hex2bin((uint8_t *)token, sizeof(*token),
                          (const char *)text.data, text.len, NULL, NULL,
                          NULL) == 0 &&
           crypto_auth_verify(token->seal, (const uint8_t *)token,
                              offsetof(struct token, seal),
                              desk->secret) == 0 &&
           now_s <= token->until_s;
}

/* Another node must not pass on a login that a member made there. The server
 * answers only to its own Host names. */
static bool is_own_origin(const struct web_desk_call *call, const char *origin)
{
    const char *host = web_pairs_get(call->request->headers, "Host");
    const struct store_url url = store_url_split(assay_bytes_of(origin));

    return origin != NULL && url.scheme.len > 0 &&
           ((host != NULL && strcmp(origin + url.scheme.len, host) == 0) ||
            (strncmp(call->room->url, origin, strlen(origin)) == 0 &&
             call->room->url[strlen(origin)] == '/'));
}

bool web_session_read(const struct web_desk *desk,
                      const struct web_request *request,
                      struct assay_id *grant_out)
{
    const char *text = web_pairs_get(request->headers, "Assay-Session");
    struct token token;

    if (!read_token(desk, assay_bytes_of(text), request->now_s, &token) ||
        token.challenge != 0 || is_ticket(&token)) {
        return false;
    }
    *grant_out = token.grant;
    return true;
}

void web_session_put_ticket(struct web_desk_call *call,
                            const struct assay_id *capture)
{
    put_token(call, "ticket",
              (struct token){.until_s = call->request->now_s + SESSION_S,
                             .grant = call->me.grant,
                             .capture = *capture});
}

bool web_session_read_ticket(struct web_desk_call *call,
                             struct assay_id *grant_out)
{
    const char *text = web_pairs_get(call->request->query, "ticket");
    struct token token;

    if (text == NULL ||
        !read_token(call->desk, assay_bytes_of(text), call->request->now_s,
                    &token) ||
        !is_ticket(&token)) {
        return false;
    }
    *grant_out = token.grant;
    call->in = fmt_doc_object(&call->doc);
    fmt_doc_put_id(&call->doc, call->in, "id", ASSAY_ID_CAPTURE,
                   token.capture.hash);
    return true;
}

enum assay_err web_session_enter(struct web_desk_call *call,
                                 const struct assay_id *grant)
{
    const struct assay_authority *me = web_desk_signer(call, grant);
    struct store_log log;
    enum assay_err err = store_log_find(call->unmasked, grant, &log);

    if (err == ASSAY_OK) {
        err = web_move_check(call, &log.team);
    }
    if (err == ASSAY_E_NOT_FOUND ||
        (err == ASSAY_OK && !store_hosted_has(call->view, &log.team))) {
        return web_desk_refuse(
            call, WEB_OFF,
            "This node does not serve your desk. Ask its operator.");
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (me == NULL) {
        return web_desk_refuse(
            call, WEB_REVOKED,
            "This key was removed from the desk. Ask for a new invitation.");
    }
    call->me = *me;
    call->caller.key = me->key;
    return ASSAY_OK;
}

json_t *web_session_statement(const struct web_desk_call *call, const char *aad,
                              struct assay_key *key_out)
{
    const struct assay_bytes text = fmt_doc_text(call->in, "text");
    uint8_t signature[ASSAY_SIGNATURE_SIZE];
    uint8_t room[PARTNERS_STATEMENT_MAX];

    if (text.len == 0 ||
        web_desk_id(json_object_get(call->in, "key"), key_out->bytes) !=
            ASSAY_OK ||
        web_desk_base64(json_object_get(call->in, "signature"), signature,
                        sizeof(signature))
                .len != sizeof(signature)) {
        return NULL;
    }
    const struct assay_bytes message =
        partners_statement_bytes(key_out, aad, text, room);

    if (message.data == NULL ||
        assay_key_verify(key_out, message, signature) != ASSAY_OK) {
        return NULL;
    }
    return json_loadb((const char *)text.data, text.len, JSON_REJECT_DUPLICATES,
                      NULL);
}

enum assay_err web_desk_hello(struct web_desk_call *call)
{
    const uint64_t now_s = call->request->now_s;
    const struct assay_bytes address = store_hosted_address(call->view);
    struct web_desk *desk = call->desk;
    struct store_access code = {.sort = STORE_ACCESS_CODE};
    struct assay_id team = {{0}};
    json_t *teams = web_desk_list(call, call->out, "teams");
    enum assay_err err;

    fmt_doc_put_id(&call->doc, call->out, "node", ASSAY_ID_NODE,
                   desk->node.bytes);
    fmt_doc_put_text(&call->doc, call->out, "address",
                     assay_address_is_right(address) ? address
                                                     : ASSAY_BYTES_NONE);
    fmt_doc_put_bool(&call->doc, call->out, "may_found",
                     store_access_next(call->view, now_s, &code) == ASSAY_OK);
    fmt_doc_put_bool(&call->doc, call->out, "takes_node", true);
    put_token(call, "challenge",
              (struct token){.until_s = now_s + CHALLENGE_S,
                             .challenge = ++desk->challenge_count});
    while ((err = store_hosted_next(call->view, &team)) == ASSAY_OK) {
        fmt_doc_add(&call->doc, teams,
                    present_team_brief(&call->doc, call->view, &team, "own"));
    }
    return err == ASSAY_E_NOT_FOUND ? web_move_put_gone(call) : err;
}

enum assay_err web_desk_login(struct web_desk_call *call)
{
    const uint64_t now_s = call->request->now_s;
    struct token session = {.until_s = now_s + SESSION_S};
    struct token challenge = {.challenge = 0};
    struct assay_key key = {{0}};
    json_t *said = web_session_statement(call, "assay-login/1", &key);
    const bool is_proved =
        is_own_origin(call,
                      json_string_value(json_object_get(said, "origin"))) &&
        read_token(call->desk, fmt_doc_text(said, "challenge"), now_s,
                   &challenge) &&
        web_desk_id(json_object_get(said, "grant"), session.grant.hash) ==
            ASSAY_OK;
    enum assay_err err =
        is_proved ? web_session_enter(call, &session.grant) : ASSAY_OK;

    json_decref(said);
    if (err != ASSAY_OK) {
        return err;
    }
    if (!is_proved || !assay_key_equal(&key, &call->me.key) ||
        !web_caller_state_log_in(&call->caller, challenge.challenge)) {
        return web_desk_refuse(
            call, WEB_BAD_LOGIN,
            "The login is wrong, old or meant for another address. Behind a "
            "proxy, the node needs [http] url.");
    }
    put_token(call, "session", session);
    return ASSAY_OK;
}
