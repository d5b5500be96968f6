/* SPDX-License-Identifier: Apache-2.0 */
#include "join_link.h"

#include "../report.h"
#include "formats/input/typed_value.h"
#include "protocol/key.h"
#include "workflow/partners/joining.h"

#include <sodium.h>
#include <stdlib.h>

#define TIMEOUT_S 20
#define BASE64 sodium_base64_VARIANT_ORIGINAL

/* Cuts a link into the room and the secret. */
static enum cli_exit read_link(struct cli_join_link *join, const char *text)
{
    const char *path = strstr(text, PARTNERS_JOIN_PATH);
    char room[ASSAY_ADDRESS_MAX + 1];

    if (path == NULL ||
        snprintf(room, sizeof(room), "%.*s", (int)(path - text), text) >=
            (int)sizeof(room) ||
        partners_link_cut(&join->link.link, room) != PARTNERS_OK) {
        cli_report("%s is not an invitation, which ends in " PARTNERS_JOIN_PATH
                   " and 32 characters. A colleague makes one with: assay team "
                   "invite",
                   text);
        return CLI_USAGE;
    }
    const char *secret = path + strlen(PARTNERS_JOIN_PATH);

    if (strlen(secret) != STORE_SECRET_SIZE - 1 ||
        strspn(secret, "0123456789abcdef") != STORE_SECRET_SIZE - 1) {
        cli_report("the end of the link is cut or mistyped. Copy it again.");
        return CLI_USAGE;
    }
    memcpy(join->secret, secret, STORE_SECRET_SIZE);
    return CLI_DONE;
}

static enum cli_exit report(struct cli_join_link *join,
                            enum partners_reason reason)
{
    if (reason == PARTNERS_NO_DESK || reason == PARTNERS_REFUSED) {
        cli_report("no desk takes requests at %s. Check the link. If it is "
                   "right, ask your colleague to invite you again, with the "
                   "node's IP address in --url.",
                   join->link.link.room);
        return CLI_REFUSED;
    }
    const enum cli_exit code = cli_link_report(&join->link, reason);

    if (reason == PARTNERS_UNREACHABLE) {
        cli_note("Your colleague's node must be running while you join.");
    }
    return code;
}

static bool is_bad_invitation(const json_t *answer)
{
    return assay_bytes_equal(fmt_doc_text(answer, "code"),
                             assay_bytes_of("bad-invitation"));
}

static enum partners_reason fetch_node(struct cli_join_link *join)
{
    struct partners_link *link = &join->link.link;
    struct store_desk_peer *peer = &join->peer;
    json_t *answer = NULL;
    enum partners_reason reason =
        partners_link_call(link, "hello", json_object(), &answer);

    if (reason == PARTNERS_OK &&
        (!fmt_doc_id(answer, "node", ASSAY_ID_NODE, peer->node.bytes) ||
         !assay_address_is_right(assay_bytes_of(link->room)))) {
        reason = PARTNERS_NO_DESK;
    }
    if (reason == PARTNERS_OK) {
        memcpy(peer->place, link->room, strlen(link->room) + 1);
    }
    json_decref(answer);
    return reason;
}

static enum partners_reason fetch_invitation(struct cli_join_link *join)
{
    json_t *answer = NULL;
    const enum partners_reason reason =
        partners_link_call(&join->link.link, "invitation",
                           json_pack("{ss}", "secret", join->secret), &answer);
    const char *name = json_string_value(json_object_get(answer, "team_name"));
    const bool is_bad = is_bad_invitation(answer);

    join->is_open =
        reason == PARTNERS_OK &&
        fmt_doc_id(answer, "team", ASSAY_ID_TEAM, join->peer.team.hash);
    (void)snprintf(join->team_name, sizeof(join->team_name), "%s",
                   cli_join_is_name(name) ? name : "a desk");
    json_decref(answer);
    return is_bad ? PARTNERS_OK : reason;
}

/* NULL if memory is short. */
static json_t *sign_request(const struct cli_join_link *join,
                            const struct cli_signer *signer, const char *text)
{
    uint8_t room[PARTNERS_STATEMENT_MAX];
    uint8_t signature[ASSAY_SIGNATURE_SIZE];
    char base64[sodium_base64_ENCODED_LEN(sizeof(signature), BASE64)];
    char key[ASSAY_ID_TEXT_MAX];

    assay_key_sign(signer->secret->bytes,
                   partners_statement_bytes(&signer->key.key,
                                            PARTNERS_JOIN_PURPOSE,
                                            assay_bytes_of(text), room),
                   signature);
    sodium_bin2base64(base64, sizeof(base64), signature, sizeof(signature),
                      BASE64);
    assay_id_format(ASSAY_ID_KEY, signer->key.key.bytes, key);
    return json_pack("{ssssssss}", "key", key, "text", text, "signature",
                     base64, "secret", join->secret);
}

static enum cli_join_answer read_answer(const json_t *answer,
                                        const struct assay_id *team)
{
    const json_t *grants = json_object_get(answer, "grants");
    struct assay_id of;

    if (json_is_true(json_object_get(answer, "has_asked"))) {
        return CLI_JOIN_WAITING;
    }
    for (size_t i = 0; i < json_array_size(grants); i++) {
        if (fmt_doc_id(json_array_get(grants, i), "team", ASSAY_ID_TEAM,
                       of.hash) &&
            assay_id_equal(&of, team)) {
            return CLI_JOIN_ADMITTED;
        }
    }
    return CLI_JOIN_DECLINED;
}

bool cli_join_is_name(const char *text)
{
    struct fmt_remark remark = {0};

    return text != NULL && strpbrk(text, "\r\n") == NULL &&
           fmt_typed_fits(text, FMT_TEXT_NAME, &remark);
}

enum cli_exit cli_join_link_follow(struct cli_join_link *join,
                                   const struct cli_args *args)
{
    join->peer.allows_private = cli_args_has(args, "allow-private");
    join->link.args = args;
    join->link.link.job = (struct capture_job){
        .allows_private = join->peer.allows_private, .timeout_s = TIMEOUT_S};
    enum cli_exit code = read_link(join, cli_args_positional(args, 0));

    /* The first call has no secret, and fails if the way is not safe. */
    if (code == CLI_DONE) {
        code = report(join, fetch_node(join));
    }
    return code == CLI_DONE ? report(join, fetch_invitation(join)) : code;
}

enum cli_exit cli_join_link_refuse(void)
{
    cli_report("this invitation is mistyped, was used or has expired. Ask your "
               "colleague for a new one.");
    return CLI_REFUSED;
}

enum cli_exit cli_join_link_ask(struct cli_join_link *join,
                                const struct cli_signer *signer,
                                const char *name,
                                const struct assay_key *own_node)
{
    char team[ASSAY_ID_TEXT_MAX];
    char node[ASSAY_ID_TEXT_MAX];
    json_t *answer = NULL;

    assay_id_format(ASSAY_ID_TEAM, join->peer.team.hash, team);
    assay_id_format(ASSAY_ID_NODE, own_node->bytes, node);
    json_t *said =
        json_pack("{ssssss}", "team", team, "name", name, "node", node);
    char *text = json_dumps(said, JSON_COMPACT);
    json_t *request = text != NULL ? sign_request(join, signer, text) : NULL;
    const enum partners_reason reason =
        partners_link_call(&join->link.link, "join", request, &answer);
    const bool is_bad = is_bad_invitation(answer);

    json_decref(answer);
    json_decref(said);
    free(text);
    return is_bad ? cli_join_link_refuse() : report(join, reason);
}

enum cli_exit cli_join_link_answer(struct cli_join_link *join,
                                   enum cli_join_answer *answer_out)
{
    char team[ASSAY_ID_TEXT_MAX];
    char key[ASSAY_ID_TEXT_MAX];
    json_t *answer = NULL;

    assay_id_format(ASSAY_ID_TEAM, join->peer.team.hash, team);
    assay_id_format(ASSAY_ID_KEY, join->peer.member.bytes, key);
    const enum partners_reason reason = partners_link_call(
        &join->link.link, "grants",
        json_pack("{ssss}", "key", key, "team", team), &answer);
    const bool is_away =
        reason == PARTNERS_UNREACHABLE || reason == PARTNERS_BUSY;

    *answer_out =
        is_away ? CLI_JOIN_WAITING : read_answer(answer, &join->peer.team);
    json_decref(answer);
    return is_away ? CLI_DONE : report(join, reason);
}
