/* SPDX-License-Identifier: Apache-2.0 */
/* assay team join: from an invitation's link to a ledger that is part of the
 * desk. Each step finds out whether it is done, so a second run goes on. */
#include "../client.h"
#include "../optional_ledger.h"
#include "../partners/first_sync.h"
#include "../partners/join_link.h"
#include "../partners/own_node.h"
#include "../report.h"
#include "../write/admission.h"
#include "../write/confirm.h"
#include "../write/found.h"
#include "formats/input/typed_value.h"
#include "store/chain/item.h"
#include "store/teams/grants.h"
#include "store/teams/known_nodes.h"
#include "workflow/partners/joining.h"

#include <poll.h>
#include <sodium.h>
#include <stdlib.h>
#include <time.h>

#define LOOK_MS 1000

/* The name of a new key, unless --as gives one. */
#define KEY_NAME "member"

struct joining {
    struct cli_context *context;
    const struct cli_args *args;
    struct cli_join_link link;
    struct cli_signer signer; /* Without a grant until the first sync. */
};

/* --- A new request */

/* The caller frees the name. */
static enum cli_exit take_name(const struct cli_args *args, char **name_out)
{
    const char *text = cli_args_value(args, "name");
    struct fmt_remark remark = {0};
    char line[4 * ASSAY_NAME_MAX];

    if (text == NULL && cli_confirm_asks(args)) {
        (void)fputs("Your name, which only the desk sees: ", stderr);
        text = fgets(line, sizeof(line), stdin);
    }
    if (text == NULL ||
        fmt_typed_convert(text, FMT_TEXT_NAME, name_out, &remark) != ASSAY_OK ||
        !fmt_typed_fits(*name_out, FMT_TEXT_NAME, &remark)) {
        cli_report("the desk needs your name, as one short line. Give it as "
                   "in: --name \"Ben Ito\"");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static enum cli_exit make_key(struct joining *joining, const char *name)
{
    struct cli_context *context = joining->context;
    struct cli_signer *signer = &joining->signer;
    char *typed = NULL;
    size_t len = 0;
    enum cli_exit code = cli_found_passphrase(joining->args, &typed, &len);
    const struct assay_bytes passphrase = {(const uint8_t *)typed, len};

    if (code == CLI_DONE) {
        code = cli_found_key_quietly(context, name, passphrase, &signer->key);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(context, store_keyring_unlock(context->ledger,
                                                             name, passphrase,
                                                             &signer->secret));
    }
    sodium_free(typed);
    return code;
}

/* Takes the key of --as, or the only one. It is made if it is not there. */
static enum cli_exit take_key(struct joining *joining)
{
    struct cli_context *context = joining->context;
    struct store_key_info *keys = NULL;
    size_t count = 0;
    enum assay_err err = store_keyring_list(context->ledger, &keys, &count);

    free(keys);
    if (err == ASSAY_OK && count == 0) {
        return make_key(joining, context->as_option != NULL ? context->as_option
                                                            : KEY_NAME);
    }
    const enum cli_exit code = cli_signer_key(context, NULL, &joining->signer);

    return code == CLI_DONE ? cli_signer_unlock(context, &joining->signer)
                            : code;
}

/* After a move or a restore, only the link's node has the record that names it.
 */
static bool has_contact(const struct joining *joining)
{
    const struct partners_link *followed = &joining->link.link.link;
    const struct store_desk_peer *peer = &joining->link.peer;
    struct partners_link link = {
        .job = {.ledger = joining->context->ledger,
                .now_s = joining->context->now_s,
                .timeout_s = followed->job.timeout_s,
                .allows_private = followed->job.allows_private}};
    struct store_view *view = NULL;
    const bool has =
        partners_link_follow_team(&link, followed->room, &peer->team) ==
            PARTNERS_OK &&
        assay_key_equal(&link.contact.proved.node, &peer->node) &&
        store_view_begin(link.job.ledger, STORE_NOW, &view) == ASSAY_OK &&
        assay_contact_check_with(
            (struct assay_bytes){link.contact.proof, link.contact.proof_len},
            store_view_logs(view)) == ASSAY_OK;

    store_view_end(view);
    partners_link_clear(&link);
    return has;
}

/* Any server can name any team, and a member's entry would count at once. */
static enum cli_exit check_node(const struct joining *joining)
{
    const struct store_desk_peer *peer = &joining->link.peer;
    struct store_view *view = NULL;
    const enum cli_exit code =
        cli_context_view(joining->context, STORE_NOW, &view);
    const bool is_unknown =
        code == CLI_DONE &&
        store_team_newest_grant(view, &peer->team, &peer->member) != NULL &&
        !store_team_has_node(view, &peer->team, &peer->node);

    store_view_end(view);
    if (!is_unknown || has_contact(joining)) {
        return code;
    }
    cli_report("you are a member of the team that this link names, but the "
               "link's node is not one of that desk's. Don't use the link "
               "unless a colleague has sent it. If one has, ask them to run "
               "this there: assay desk add");
    return CLI_REFUSED;
}

static enum cli_exit remember(const struct joining *joining)
{
    struct cli_context *context = joining->context;
    struct store_batch *batch = NULL;
    enum cli_exit code = check_node(joining);

    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        code = cli_context_err(
            context, store_desk_peers_put(batch, &joining->link.peer));
    }
    return cli_context_batch_end(context, batch, code);
}

/* The ledger notes the request first, since the link is used up afterwards. */
static enum cli_exit ask_to_join(struct joining *joining)
{
    struct assay_key node;
    char *name = NULL;

    cli_note("This link invites you to %s.", joining->link.team_name);
    enum cli_exit code = take_name(joining->args, &name);

    if (code == CLI_DONE) {
        code = cli_context_open_or_make(joining->context);
    }
    if (code == CLI_DONE) {
        code = cli_own_node_find(joining->context, &node);
    }
    if (code == CLI_DONE && assay_key_equal(&node, &joining->link.peer.node)) {
        cli_report("this link leads to this ledger's own node. Send it to your "
                   "colleague, who runs the command on their computer.");
        code = CLI_REFUSED;
    }
    if (code == CLI_DONE) {
        code = take_key(joining);
    }
    if (code == CLI_DONE) {
        joining->link.peer.member = joining->signer.key.key;
        code = remember(joining);
    }
    if (code == CLI_DONE) {
        code = cli_join_link_ask(&joining->link, &joining->signer, name, &node);
    }
    free(name);
    return code;
}

/* --- A request from an earlier run */

/* Fills in the team and the member. Of several requests to one node, the one
 * that still waits counts. */
static bool find_earlier(const struct cli_context *context,
                         struct store_desk_peer *peer)
{
    struct store_ledger *ledger = cli_optional_ledger_open(context);
    struct store_view *view = NULL;
    struct store_desk_peer earlier;
    struct assay_id cursor = {{0}};
    bool is_found = false;

    if (ledger != NULL &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK) {
        while (store_desk_peers_next(view, &cursor, &earlier) == ASSAY_OK) {
            if (store_desk_peer_is_invited(&earlier) &&
                assay_key_equal(&earlier.node, &peer->node) &&
                (!is_found ||
                 store_team_newest_grant(view, &earlier.team,
                                         &earlier.member) == NULL)) {
                peer->team = earlier.team;
                peer->member = earlier.member;
                is_found = true;
            }
        }
    }
    store_view_end(view);
    store_ledger_close(ledger);
    return is_found;
}

static enum cli_exit resume(struct joining *joining)
{
    char key[ASSAY_ID_TEXT_MAX];

    if (!find_earlier(joining->context, &joining->link.peer)) {
        return cli_join_link_refuse();
    }
    assay_id_format(ASSAY_ID_KEY, joining->link.peer.member.bytes, key);
    return cli_signer_key(joining->context, key, &joining->signer);
}

/* --- The answer */

static enum cli_exit report_declined(const struct joining *joining)
{
    struct cli_context *context = joining->context;
    const struct store_desk_peer *peer = &joining->link.peer;
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE) {
        code = cli_context_err(context, store_desk_peers_remove(batch, peer));
    }
    cli_report("the desk has not admitted you: your request was declined or "
               "has expired, or your key was removed. Ask your colleague for a "
               "new link.");
    code = cli_context_batch_end(context, batch, code);
    return code == CLI_DONE ? CLI_NO : code;
}

static enum cli_exit await_answer(struct joining *joining)
{
    const bool waits = cli_confirm_asks(joining->args);
    char fingerprint[PARTNERS_FINGERPRINT_SIZE];
    enum cli_join_answer answer = CLI_JOIN_WAITING;
    enum cli_exit code = cli_join_link_answer(&joining->link, &answer);

    if (code == CLI_DONE && answer == CLI_JOIN_WAITING) {
        partners_join_fingerprint(&joining->link.peer.member, fingerprint);
        cli_note("The desk has your request. Tell your colleague these "
                 "characters, in person or by phone:");
        (void)printf("%s%s\n", waits ? "    " : "", fingerprint);
        (void)fflush(stdout);
        cli_note(waits
                     ? "Waiting for them to admit you. After Ctrl-C, run "
                       "this command again to go on."
                     : "When they have admitted you, run this command again.");
    }
    while (waits && code == CLI_DONE && answer == CLI_JOIN_WAITING) {
        (void)poll(NULL, 0, LOOK_MS);
        code = cli_join_link_answer(&joining->link, &answer);
    }
    if (code != CLI_DONE || answer == CLI_JOIN_ADMITTED) {
        return code;
    }
    return answer == CLI_JOIN_WAITING ? CLI_WAITING : report_declined(joining);
}

/* A member who follows the desk to a new node would go on dialling the old. */
static enum cli_exit forget_former_nodes(const struct joining *joining)
{
    const struct store_desk_peer *joined = &joining->link.peer;
    struct cli_context *context = joining->context;
    struct assay_id cursor = {{0}};
    struct store_batch *batch = NULL;
    struct store_desk_peer peer;
    enum cli_exit code = cli_context_batch(context, &batch);

    while (code == CLI_DONE &&
           store_desk_peers_next(store_batch_view(batch), &cursor, &peer) ==
               ASSAY_OK) {
        if (peer.place[0] != '\0' &&
            !assay_key_equal(&peer.node, &joined->node) &&
            assay_id_equal(&peer.team, &joined->team) &&
            store_known_nodes_was_removed(store_batch_view(batch), &peer.team,
                                          &peer.node)) {
            code =
                cli_context_err(context, store_desk_peers_remove(batch, &peer));
        }
    }
    return cli_context_batch_end(context, batch, code);
}

static enum cli_exit welcome(const struct joining *joining)
{
    const struct cli_signer *signer = &joining->signer;
    struct cli_client *client = NULL;
    struct store_view *view = NULL;
    const enum cli_exit code =
        cli_context_view(joining->context, STORE_NOW, &view);

    if (code != CLI_DONE) {
        return code;
    }
    const struct assay_bytes name = store_team_name(view, &signer->team);

    cli_note("You have joined %.*s as %s, and your verdicts need %s.",
             (int)name.len, name.len > 0 ? (const char *)name.data : "",
             assay_role_name(signer->role),
             cli_admission_needs(signer->signoffs).text);
    if (!store_team_has_node(view, &signer->team, &joining->link.peer.node)) {
        cli_note("Drafts don't travel yet, because the desk has not added its "
                 "own node. An editor does that there, under Settings or with: "
                 "assay desk add");
    }
    store_view_end(view);
    if (cli_client_open(joining->context, joining->args, true, &client) !=
        CLI_DONE) {
        cli_note("To exchange work with the desk, keep a node running: assayd");
    }
    cli_client_close(client);
    return CLI_DONE;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct joining *joining = calloc(1, sizeof(*joining));

    if (joining == NULL) {
        return cli_report_err("memory", ASSAY_E_NOMEM, NULL);
    }
    joining->context = context;
    joining->args = args;
    enum cli_exit code = cli_join_link_follow(&joining->link, args);

    if (code == CLI_DONE) {
        code = joining->link.is_open ? ask_to_join(joining) : resume(joining);
    }
    if (code == CLI_DONE) {
        code = await_answer(joining);
    }
    if (code == CLI_DONE) {
        context->now_s = (uint64_t)time(NULL);
        code = cli_first_sync(context, args, &joining->link.peer,
                              &joining->signer);
    }
    if (code == CLI_DONE) {
        code = forget_former_nodes(joining);
    }
    if (code == CLI_DONE) {
        code = welcome(joining);
    }
    cli_signer_clear(&joining->signer);
    free(joining);
    return code;
}

static const struct cli_option options[] = {
    {"name", "NAME", "your name, which only the desk sees", false, false},
    CLI_LINK_OPTION,
    {"no-passphrase", NULL, "store a new key without a passphrase", false,
     false},
    {"yes", NULL, "don't ask or wait on a terminal", false, false},
    CLI_CLIENT_OPTION,
    {0},
};

const struct cli_command cli_cmd_team_join = {
    .name = "team",
    .sub = "join",
    .team = CLI_TEAM_REFUSED,
    .summary = "Join a team by the link of an invitation.",
    .arguments = "LINK",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "LINK comes from \"assay team invite\" or from the desk app. The "
        "command creates a ledger and a key if there are none, and shows 16 "
        "characters, which your colleague compares before admitting you. It "
        "then fetches the desk's records, and makes this ledger a desk node. "
        "Afterwards, run \"assayd\": it connects to the desk by itself, also "
        "after a restart.\n\nOn a terminal, the command waits for your "
        "admission. Otherwise it ends with exit code 5 while the request "
        "waits. Run it again with the same link to go on.",
    .example = "assay team join https://harbor.example/desk/#join=... --name "
               "\"Ben Ito\"",
    .run = run,
};
