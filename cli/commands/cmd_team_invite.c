/* SPDX-License-Identifier: Apache-2.0 */
/* assay team invite: makes an invitation, and admits who has used it. */
#include "../partners/join_requests.h"
#include "../partners/own_node.h"
#include "../report.h"
#include "../room_node.h"
#include "../team_option.h"
#include "../terminal/lines.h"
#include "../write/admission.h"
#include "../write/confirm.h"
#include "protocol/kinds/roster.h"
#include "protocol/reading/ascii.h"
#include "store/teams/dialled.h"
#include "store/teams/grants.h"
#include "store/teams/hosted.h"
#include "store/url/split.h"
#include "workflow/conditions.h"
#include "workflow/partners/joining.h"

#include <poll.h>
#include <stdlib.h>
#include <time.h>

#define LOOK_MS 250

#define START_NODE "assayd --http HOST:8420"

struct inviting {
    struct cli_context *context;
    const struct cli_args *args;
    struct assay_id team;
    enum assay_role role;
    bool has_root; /* The root key is in this ledger, and is the signer. */
    struct cli_signer signer;
    char room[ASSAY_ADDRESS_MAX + 1]; /* Ends in a slash. */
    char secret[STORE_SECRET_SIZE];
    struct assay_id node_record; /* Zeros, unless this run has signed it. */
};

static bool has_key(struct store_ledger *ledger, const struct assay_key *key)
{
    struct store_key_info *keys = NULL;
    size_t count = 0;
    bool has = false;

    if (store_keyring_list(ledger, &keys, &count) == ASSAY_OK) {
        for (size_t i = 0; i < count; i++) {
            has |= assay_key_equal(&keys[i].key, key);
        }
    }
    free(keys);
    return has;
}

static enum cli_exit check_hosting(struct store_view *view,
                                   const struct inviting *inviting)
{
    const struct assay_id *team = &inviting->team;
    struct store_hosting hosting;

    if (!inviting->has_root && !store_hosted_has(view, team)) {
        cli_report(
            "the team's root key is not in this ledger, so nobody could admit "
            "your colleague here. Ask its holder to run: assay team invite");
        return CLI_REFUSED;
    }
    if (store_hosting_find(view, team, &hosting) == ASSAY_OK &&
        hosting.state != STORE_HOSTING_OPEN) {
        cli_report("the desk is closed here, or moves to another server. See: "
                   "assay host list");
        return CLI_REFUSED;
    }
    return CLI_DONE;
}

/* Finds the team, its root key, and the node's public address if it has one. */
static enum cli_exit find_desk(struct inviting *inviting)
{
    struct cli_context *context = inviting->context;
    const struct assay_authority *root = NULL;
    struct store_view *view = NULL;
    size_t rotations = 0;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = cli_team_option_desk(context, view, &inviting->team);
    }
    if (code == CLI_DONE) {
        const struct assay_bytes address = store_hosted_address(view);

        if (address.len > 0 && assay_address_is_right(address)) {
            memcpy(inviting->room, address.data, address.len);
        }
        inviting->has_root =
            store_team_grants_root(view, &inviting->team, &root, &rotations) ==
                ASSAY_OK &&
            has_key(context->ledger, &root->key);
        code = check_hosting(view, inviting);
    }
    store_view_end(view);
    return code == CLI_DONE && inviting->has_root
               ? cli_signer_choose(context, true, &inviting->signer)
               : code;
}

static enum cli_exit take_room(struct inviting *inviting, const char *url)
{
    const size_t len = strlen(url);
    const int written =
        snprintf(inviting->room, sizeof(inviting->room), "%s%s", url,
                 len > 0 && url[len - 1] == '/' ? "" : "/");

    if (written >= (int)sizeof(inviting->room) ||
        !assay_address_is_right(assay_bytes_of(inviting->room))) {
        cli_report("%s is not the address of a node. Give one such as "
                   "http://192.168.1.5:8420/",
                   url);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static bool is_loopback(const char *url)
{
    const struct assay_bytes host = store_url_host(assay_bytes_of(url));

    return assay_ascii_has(host, 0, "127.") ||
           assay_ascii_has(host, 0, "[::1]");
}

/* A node that has opened its room on request looks like one behind a proxy. */
static void warn_of_room(const struct inviting *inviting,
                         const struct cli_room_node *node)
{
    if (strcmp(inviting->room, node->url) == 0) {
        return;
    }
    if (node->is_new) {
        cli_note("The link leads nowhere yet, because your node runs without "
                 "--http. Start it again so that it answers at %s, as "
                 "in: " START_NODE,
                 inviting->room);
    } else if (is_loopback(node->url) && cli_args_has(inviting->args, "url")) {
        cli_note("Check that %s leads to your node. If the node runs without "
                 "--http, start it again, as in: " START_NODE,
                 inviting->room);
    }
}

/* Without an answer, a node's defaults stay as they are. */
static enum cli_exit note_address(struct inviting *inviting, const char *listen)
{
    struct cli_context *context = inviting->context;
    struct store_dialled dialled = {.is_default = false};
    const bool is_noted = store_dialled_read(context->ledger, &dialled) &&
                          strcmp(dialled.listen, listen) == 0;
    enum cli_exit code = CLI_DONE;

    if (listen[0] == '\0' && dialled.listen[0] != '\0' &&
        !cli_args_has(inviting->args, "url")) {
        cli_note("Your node doesn't serve the address that your colleagues "
                 "dial. Start it with this, and invite again: assayd%s",
                 cli_client_http_option(context).text);
    }
    if (listen[0] == '\0' || (is_noted && dialled.is_default)) {
        return CLI_DONE;
    }
    workflow_condition_set(context->ledger, WORKFLOW_ADDRESS_NOT_SERVED, NULL,
                           context->now_s);
    dialled.is_default = false;
    (void)snprintf(dialled.listen, sizeof(dialled.listen), "%s", listen);
    if (cli_confirm_asks(inviting->args)) {
        cli_note("Your colleagues will dial %s, so your node must always serve "
                 "that address.",
                 listen);
        code = cli_confirm_choose("Serve it whenever the node starts",
                                  &dialled.is_default);
    }
    return code == CLI_DONE
               ? cli_context_err(context,
                                 store_dialled_put(context->ledger,
                                                   context->now_s, &dialled))
               : code;
}

/* The node takes the colleague's request, so it has to run and serve HTTP. */
static enum cli_exit find_room(struct inviting *inviting)
{
    struct cli_context *context = inviting->context;
    const char *url = cli_args_value(inviting->args, "url");
    struct cli_client *client = NULL;
    struct cli_room_node node;

    if (cli_client_open(context, inviting->args, true, &client) != CLI_DONE) {
        const struct cli_http_option http = cli_client_http_option(context);

        cli_report("no node is running here, so a link would lead nowhere. "
                   "Start one in another terminal%s%s",
                   http.text[0] != '\0'
                       ? ": assayd"
                       : ", where HOST is this "
                         "computer's address in your network: " START_NODE,
                   http.text);
        return CLI_ENVIRONMENT;
    }
    cli_client_close(client);
    enum cli_exit code =
        cli_room_node_start(context, inviting->args,
                            &(struct cli_room_settings){NULL, NULL}, &node);

    if (code == CLI_DONE && (url != NULL || inviting->room[0] == '\0')) {
        code = take_room(inviting, url != NULL ? url : node.url);
    }
    if (code != CLI_DONE) {
        return code;
    }
    warn_of_room(inviting, &node);
    code = cli_context_open(context, STORE_WRITE);
    return code == CLI_DONE ? note_address(inviting, node.listen) : code;
}

static void tell_of_setup(const struct inviting *inviting, bool was_hosted)
{
    const char *app = "serves the desk app to your team on its HTTP address";

    if (!assay_id_equal(&inviting->node_record, &(struct assay_id){{0}})) {
        cli_note(
            "From now on, this node is a desk node, which gets drafts%s%s.",
            was_hosted ? "" : ", and ", was_hosted ? "" : app);
    } else if (!was_hosted) {
        cli_note("From now on, this node %s.", app);
    }
}

static enum cli_exit issue(struct inviting *inviting)
{
    struct cli_context *context = inviting->context;
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);
    enum assay_err err = ASSAY_OK;

    if (code != CLI_DONE) {
        return code;
    }
    const bool was_hosted =
        store_hosted_has(store_batch_view(batch), &inviting->team);

    if (!was_hosted) {
        err = store_hosted_add_inviter(batch, &inviting->team,
                                       &inviting->node_record);
    }
    if (err == ASSAY_OK) {
        err = partners_join_invite(batch, &inviting->team, inviting->role,
                                   context->now_s, inviting->secret);
    }
    if (err == ASSAY_E_LIMIT) {
        cli_report("the desk has too many open invitations. Use one of those.");
    }
    code = err == ASSAY_E_LIMIT ? CLI_REFUSED : cli_context_err(context, err);
    code = cli_context_batch_end(context, batch, code);
    if (code == CLI_DONE) {
        tell_of_setup(inviting, was_hosted);
    }
    return code;
}

static enum cli_exit print_link(const struct inviting *inviting)
{
    const struct assay_bytes room = assay_bytes_of(inviting->room);

    (void)printf("%s" PARTNERS_JOIN_PATH "%s\n", inviting->room,
                 inviting->secret);
    (void)fflush(stdout);
    cli_note("Send this link to your colleague. It invites one %s, within %d "
             "days. They run: assay team join LINK%s",
             assay_role_name(inviting->role), PARTNERS_JOIN_DAYS,
             assay_ascii_has(room, 0, "https:") ? "" : " --allow-private");
    if (is_loopback(inviting->room)) {
        cli_note("The link works only on this computer. For another one, give "
                 "--url, or start the node with this computer's address in "
                 "your network: " START_NODE);
    }
    return cli_report_output();
}

static bool has_request(const struct inviting *inviting,
                        struct store_view *view)
{
    json_t *requests = json_array();
    const bool has =
        partners_join_list(view, inviting->context->now_s, &inviting->team,
                           requests) == ASSAY_OK &&
        json_array_size(requests) > 0;

    json_decref(requests);
    return has;
}

/* Waits until this or an earlier link is used, or this one has expired. The
 * ledger stays closed meanwhile, so that it can be repaired. */
static enum cli_exit await_use(struct inviting *inviting)
{
    struct cli_context *context = inviting->context;
    struct store_access invitation = store_access_named(
        STORE_ACCESS_INVITATION, assay_bytes_of(inviting->secret));
    enum cli_exit code = CLI_DONE;
    enum assay_err err = ASSAY_OK;

    while (code == CLI_DONE && err == ASSAY_OK) {
        struct store_view *view = NULL;

        store_ledger_close(context->ledger);
        context->ledger = NULL;
        (void)poll(NULL, 0, LOOK_MS);
        context->now_s = (uint64_t)time(NULL);
        code = cli_context_open(context, STORE_WRITE);
        if (code == CLI_DONE) {
            code = cli_context_view(context, STORE_NOW, &view);
        }
        if (code == CLI_DONE) {
            err = has_request(inviting, view)
                      ? ASSAY_E_NOT_FOUND
                      : store_access_find(view, context->now_s, &invitation);
        }
        store_view_end(view);
    }
    return code == CLI_DONE
               ? cli_context_err(context, assay_allow_not_found(err))
               : code;
}

/* Asks about the requests that wait, and tells whether there were any. */
static enum cli_exit ask_waiting(struct inviting *inviting, bool *has_any_out)
{
    json_t *requests = NULL;
    enum cli_exit code =
        cli_join_requests_list(inviting->context, &inviting->team, &requests);

    *has_any_out = json_array_size(requests) > 0;
    if (code == CLI_DONE) {
        code = cli_join_requests_ask(inviting->context, &inviting->signer,
                                     requests);
    }
    json_decref(requests);
    return code;
}

static enum cli_exit await_colleague(struct inviting *inviting)
{
    bool was_asked = false;

    cli_note("Waiting for your colleague. After Ctrl-C the link still works; "
             "run this command again when they have used it.");
    enum cli_exit code = await_use(inviting);

    if (code == CLI_DONE) {
        code = ask_waiting(inviting, &was_asked);
    }
    if (code == CLI_DONE && !was_asked) {
        cli_note("The link has expired, or somebody else has answered the "
                 "request. See: assay team show TEAM");
    }
    return code;
}

static enum cli_exit suggest_confirm(struct cli_context *context)
{
    struct assay_buffer command = {0};

    cli_note("They then see 16 characters. To admit them:");
    cli_shell_begin(&command, context->ledger_option);
    assay_buffer_add(&command,
                     assay_bytes_of(" team invite --confirm \"CHARACTERS\""));
    cli_shell_add(&command, " --team ", assay_bytes_of(context->team_option));
    return cli_context_err(context, cli_shell_print(&command));
}

static enum cli_exit invite(struct inviting *inviting)
{
    enum cli_exit code = find_room(inviting);

    if (code == CLI_DONE && inviting->has_root) {
        code = cli_own_node_add(inviting->context, &inviting->signer,
                                &inviting->node_record);
    }
    if (code == CLI_DONE) {
        code = issue(inviting);
    }
    if (code == CLI_DONE) {
        code = print_link(inviting);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (!inviting->has_root) {
        cli_note("The root key is not in this ledger. Its holder admits your "
                 "colleague in this node's desk app, under People.");
        return CLI_DONE;
    }
    return cli_confirm_asks(inviting->args)
               ? await_colleague(inviting)
               : suggest_confirm(inviting->context);
}

static enum cli_exit confirm(struct inviting *inviting)
{
    enum cli_exit code =
        cli_signer_choose(inviting->context, true, &inviting->signer);

    return code == CLI_DONE
               ? cli_join_requests_confirm(inviting->context, inviting->args,
                                           &inviting->signer)
               : code;
}

static enum cli_exit answer_or_invite(struct inviting *inviting)
{
    bool was_asked = false;
    enum cli_exit code = find_desk(inviting);

    if (code == CLI_DONE && inviting->has_root &&
        cli_confirm_asks(inviting->args)) {
        code = ask_waiting(inviting, &was_asked);
    }
    if (code == CLI_DONE && was_asked) {
        cli_note("To invite somebody else, run this command again.");
        return CLI_DONE;
    }
    return code == CLI_DONE ? invite(inviting) : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct inviting inviting = {
        .context = context, .args = args, .role = ASSAY_ROLE_CHECKER};
    enum cli_exit code = cli_admission_role(args, &inviting.role);

    if (code == CLI_DONE) {
        code = cli_args_has(args, "confirm") ? confirm(&inviting)
                                             : answer_or_invite(&inviting);
    }
    cli_signer_clear(&inviting.signer);
    return code;
}

static const struct cli_option options[] = {
    {"role", "checker|editor|archivist",
     "the colleague's role (default: checker; with --confirm, that of the "
     "invitation)",
     false, false},
    {"url", "URL", "the address at which the colleague reaches your node",
     false, false},
    {"confirm", "CHARACTERS",
     "admit the colleague whose screen shows these 16 characters", false,
     false},
    {"yes", NULL, "only print the link, also on a terminal", false, false},
    CLI_CLIENT_OPTION,
    {0},
};

const struct cli_command cli_cmd_team_invite = {
    .name = "team",
    .sub = "invite",
    .team = CLI_TEAM_HEEDED,
    .summary = "Invite a colleague to your team with a link.",
    .arguments = "",
    .options = options,
    .details =
        "First say how many approvals your colleague's verdicts need, as in "
        "\"assay team profile --signoffs 1\". Then start your node with "
        "\"" START_NODE "\", where HOST is this computer's address in your "
        "network. The command makes it a desk node, which serves the desk app "
        "to your team.\n\nThe link works for one person, for seven days. Your "
        "colleague gives it to \"assay team join\", or opens it in a browser "
        "if "
        "it begins with https. On a terminal, the command waits for that, and "
        "asks whether both screens show the same characters. If a request is "
        "waiting already, it asks about that instead. Without a terminal, run "
        "it again with --confirm, which also takes --role. The team's root key "
        "signs the admission.",
    .example = "assay team invite --role checker",
    .run = run,
};
