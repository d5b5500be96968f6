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
        !fmt_doc_id(answer, "node", ASSAY_ID_NODE, peer->node.bytes)) {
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

json_t *cli_join_base64(struct assay_bytes bytes)
{
    const size_t size = sodium_base64_ENCODED_LEN(bytes.len, BASE64);
    char *text = malloc(size);
    json_t *string = text == NULL
                         ? NULL
                         : json_string(sodium_bin2base64(text, size, bytes.data,
                                                         bytes.len, BASE64));

    free(text);
    return string;
}

json_t *cli_join_statement(const struct cli_signer *signer, const char *purpose,
                           json_t *said)
{
    uint8_t room[PARTNERS_STATEMENT_MAX];
    uint8_t signature[ASSAY_SIGNATURE_SIZE];
    char key[ASSAY_ID_TEXT_MAX];
    char *text = json_dumps(said, JSON_COMPACT);
    const struct assay_bytes message = partners_statement_bytes(
        &signer->key.key, purpose, assay_bytes_of(text), room);
    json_t *statement = NULL;

    if (text != NULL && message.data != NULL) {
        assay_key_sign(signer->secret->bytes, message, signature);
        assay_id_format(ASSAY_ID_KEY, signer->key.key.bytes, key);
        statement = json_pack("{ssssso}", "key", key, "text", text, "signature",
                              cli_join_base64((struct assay_bytes){
                                  signature, sizeof(signature)}));
    }
    json_decref(said);
    free(text);
    return statement;
}

enum cli_exit cli_join_link_read(const char *text, const char *path,
                                 const char *advice, struct partners_link *link,
                                 char secret_out[STORE_SECRET_SIZE])
{
    const char *end = strstr(text, path);
    char room[ASSAY_ADDRESS_MAX + 1];

    if (end == NULL ||
        snprintf(room, sizeof(room), "%.*s", (int)(end - text), text) >=
            (int)sizeof(room) ||
        partners_link_cut(link, room) != PARTNERS_OK ||
        !assay_address_is_right(assay_bytes_of(link->room))) {
        cli_report(
            "%s is not an invitation, which ends in %s and 32 characters. %s",
            text, path, advice);
        return CLI_USAGE;
    }
    const char *secret = end + strlen(path);

    if (strlen(secret) != STORE_SECRET_SIZE - 1 ||
        strspn(secret, "0123456789abcdef") != STORE_SECRET_SIZE - 1) {
        cli_report("the end of the link is cut or mistyped. Copy it again.");
        return CLI_USAGE;
    }
    memcpy(secret_out, secret, STORE_SECRET_SIZE);
    return CLI_DONE;
}

enum cli_exit cli_join_link_follow(struct cli_join_link *join,
                                   const struct cli_args *args)
{
    join->peer.allows_private = cli_args_has(args, "allow-private");
    join->link.args = args;
    join->link.link.job = (struct capture_job){
        .allows_private = join->peer.allows_private, .timeout_s = TIMEOUT_S};
    enum cli_exit code =
        cli_join_link_read(cli_args_positional(args, 0), PARTNERS_JOIN_PATH,
                           "A colleague makes one with: assay team invite",
                           &join->link.link, join->secret);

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
    json_t *request = cli_join_statement(
        signer, PARTNERS_JOIN_PURPOSE,
        json_pack("{ssssss}", "team", team, "name", name, "node", node));

    (void)json_object_set_new(request, "secret", json_string(join->secret));
    const enum partners_reason reason =
        partners_link_call(&join->link.link, "join", request, &answer);
    const bool is_bad = is_bad_invitation(answer);

    json_decref(answer);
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
