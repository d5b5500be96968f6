/* SPDX-License-Identifier: Apache-2.0 */
#include "host_link.h"

#include "../report.h"
#include "../write/confirm.h"
#include "desk_server.h"
#include "first_sync.h"
#include "invite.h"
#include "join_link.h"
#include "own_node.h"
#include "store/chain/item.h"

#include <poll.h>

/* The server needs a moment to notice whom it lets in. */
#define PAUSE_MS 700

struct hosting {
    struct cli_context *context;
    const struct cli_args *args;
    struct cli_signer root;
    struct assay_key own_node;
    struct cli_desk_server server;
    char code[STORE_SECRET_SIZE];
    bool is_hosted; /* An earlier run has used the code. */
};

static bool lists_team(const json_t *teams, const struct assay_id *team)
{
    struct assay_id id;

    for (size_t i = 0; i < json_array_size(teams); i++) {
        if (fmt_doc_id(json_array_get(teams, i), "id", ASSAY_ID_TEAM,
                       id.hash) &&
            assay_id_equal(&id, team)) {
            return true;
        }
    }
    return false;
}

/* The first call has no secret, and fails if the way is not safe. */
static enum cli_exit greet(struct hosting *hosting)
{
    struct cli_desk_server *server = &hosting->server;
    json_t *hello = nullptr;
    enum cli_exit code =
        cli_desk_server_call(server, "hello", json_object(), &hello);
    const bool takes_node =
        json_is_true(json_object_get(hello, "takes_node")) &&
        fmt_doc_id(hello, "node", ASSAY_ID_NODE, server->node.bytes);

    hosting->is_hosted =
        lists_team(json_object_get(hello, "teams"), &hosting->root.team);
    json_decref(hello);
    if (code == CLI_DONE && !takes_node) {
        cli_report("the server at %s is too old to take a desk from a laptop. "
                   "Ask its operator to upgrade Assay. The link stays valid.",
                   server->link.room);
        return CLI_REFUSED;
    }
    if (code == CLI_DONE &&
        assay_key_equal(&server->node, &hosting->own_node)) {
        cli_report("this link leads to this ledger's own node. To host your "
                   "desk here: assay host open TEAM");
        return CLI_REFUSED;
    }
    return code;
}

static enum cli_exit agree(const struct hosting *hosting)
{
    struct store_view *view = nullptr;
    const enum cli_exit code =
        cli_context_view(hosting->context, STORE_NOW, &view);

    if (code != CLI_DONE) {
        return code;
    }
    const struct assay_bytes name = store_team_name(view, &hosting->root.team);

    cli_note("The server at %s will host %.*s. It gets your drafts and "
             "members' names, which its operator can read, and shows your "
             "published checks to everybody.",
             hosting->server.link.room, (int)name.len,
             name.len > 0 ? (const char *)name.data : "");
    store_view_end(view);
    return cli_confirm_asks(hosting->args) ? cli_confirm_ask() : CLI_DONE;
}

static enum cli_exit use_code(struct hosting *hosting)
{
    char node[ASSAY_ID_TEXT_MAX];
    struct store_view *view = nullptr;
    struct store_row found;
    json_t *body = nullptr;
    enum assay_err err =
        store_view_begin(hosting->context->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &hosting->root.team, &found);
    }
    if (err == ASSAY_OK) {
        assay_id_format(ASSAY_ID_NODE, hosting->own_node.bytes, node);
        body = json_pack("{sssss[[oo]]}", "code", hosting->code, "node", node,
                         "records", cli_join_base64(found.record.envelope),
                         cli_join_base64(found.record.body));
    }
    store_view_end(view);
    return err == ASSAY_OK
               ? cli_desk_server_call(&hosting->server, "found", body, nullptr)
               : cli_context_err(hosting->context, err);
}

static enum cli_exit remember(const struct hosting *hosting)
{
    const struct partners_link *link = &hosting->server.link;
    struct cli_context *context = hosting->context;
    struct store_desk_peer peer = {.node = hosting->server.node,
                                   .allows_private = link->job.allows_private};
    struct store_batch *batch = nullptr;
    enum cli_exit code = cli_context_batch(context, &batch);

    memcpy(peer.place, link->room, strlen(link->room) + 1);
    if (code == CLI_DONE) {
        code = cli_context_err(context, store_desk_peers_put(batch, &peer));
    }
    return cli_context_batch_end(context, batch, code);
}

static enum cli_exit join_nodes(struct hosting *hosting)
{
    struct cli_context *context = hosting->context;
    const struct cli_desk_server *server = &hosting->server;
    struct assay_id record;
    enum cli_exit code = cli_own_node_add(context, &hosting->root, &record);

    if (code == CLI_DONE) {
        code = cli_own_node_name(context, &hosting->root, &server->node,
                                 assay_bytes_of(server->link.room), &record);
    }
    if (code == CLI_DONE) {
        code = remember(hosting);
    }
    if (code != CLI_DONE) {
        return code;
    }
    (void)poll(nullptr, 0, PAUSE_MS);
    code = cli_first_sync_with(context, hosting->args, &server->node,
                               server->link.room);
    if (code == CLI_DONE) {
        cli_note("The desk is on the server. From now on, send your work there "
                 "with: assay sync\nFor the address of your room: assay "
                 "partner list");
    } else {
        cli_report("the server hosts the desk, but is not in step with this "
                   "ledger. Run this command again. If the desk got there in "
                   "another way, join it with a link from: assay team invite");
    }
    return code;
}

enum cli_exit cli_host_link_use(struct cli_context *context,
                                const struct cli_args *args)
{
    struct hosting hosting = {.context = context, .args = args};
    struct partners_link *link = &hosting.server.link;

    link->job.allows_private = cli_args_has(args, "allow-private");
    enum cli_exit code =
        cli_join_link_read(cli_args_positional(args, 0), CLI_INVITE_PATH,
                           "The server's operator makes one with: assay host "
                           "invite",
                           link, hosting.code);

    if (code == CLI_DONE) {
        code = cli_signer_choose(context, true, &hosting.root);
    }
    if (code == CLI_DONE) {
        code = cli_own_node_find(context, &hosting.own_node);
    }
    code = code == CLI_DONE ? greet(&hosting) : code;
    code = code == CLI_DONE ? agree(&hosting) : code;
    if (code == CLI_DONE) {
        code = cli_signer_unlock(context, &hosting.root);
    }
    if (code == CLI_DONE && !hosting.is_hosted) {
        code = use_code(&hosting);
    }
    code = code == CLI_DONE ? join_nodes(&hosting) : code;
    cli_signer_clear(&hosting.root);
    return code;
}
