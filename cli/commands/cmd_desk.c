/* SPDX-License-Identifier: Apache-2.0 */
#include "../client.h"
#include "../partners/host_link.h"
#include "../partners/link.h"
#include "../partners/own_node.h"
#include "../render/paging.h"
#include "../render/state.h"
#include "../report.h"
#include "../subfolder.h"
#include "../terminal/lines.h"
#include "../write/confirm.h"
#include "../write/retractions.h"
#include "../write/statement.h"
#include "formats/text/display.h"
#include "protocol/kinds/team.h"
#include "protocol/rules/holding.h"
#include "store/acts/admit.h"
#include "store/keys/node_key.h"
#include "store/teams/access_entries.h"
#include "store/teams/grants.h"
#include "store/url/split.h"
#include "store/write/batch_end.h"

#include <stdlib.h>

/* Reads NODE or NODE@HOST:PORT; NULL means this ledger's node. */
static enum cli_exit take_node(struct cli_context *context, const char *text,
                               struct assay_key *key_out)
{
    if (text == NULL) {
        return cli_own_node_find(context, key_out);
    }
    if (!assay_desk_parse_node(
            (struct assay_bytes){(const uint8_t *)text, strcspn(text, "@")},
            key_out)) {
        cli_report("\"%s\" is not the whole id of a node. To see it, run this "
                   "where that node runs: assay status",
                   text);
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static enum cli_exit read_node(struct cli_statement *statement)
{
    const struct cli_signer *signer = &statement->signer;
    struct assay_desk_node node = {.cursor = 0};
    enum cli_exit code =
        take_node(statement->context, cli_args_positional(statement->args, 0),
                  statement->request);

    while (code == CLI_DONE &&
           store_team_next_node(statement->view, &signer->team, &node) ==
               ASSAY_OK) {
        if (assay_key_equal(&node.key, statement->request) &&
            assay_id_equal(&node.by->grant, &signer->grant)) {
            cli_report(
                "you have added this node already. See: assay desk list");
            code = CLI_NO;
        }
    }
    return code;
}

static void plan(struct cli_statement *statement, struct store_act *act,
                 struct assay_bytes text)
{
    const struct assay_key *key = statement->request;

    (void)text;
    store_act_add_node(
        act, key,
        store_team_last_address(store_act_view(act), &act->by.team, key));
}

static enum cli_exit run_add(struct cli_context *context,
                             const struct cli_args *args)
{
    static const struct cli_statement_form form = {.read = read_node,
                                                   .plan = plan};
    const char *text = cli_args_positional(args, 0);
    struct assay_key key;

    return text != NULL && store_url_begins(assay_bytes_of(text), 0)
               ? cli_host_link_use(context, args)
               : cli_statement_make(context, args, &form, &key);
}

/* Finds the records that put a node into the desk. */
static enum cli_exit find_naming(struct store_view *view,
                                 const struct cli_signer *signer,
                                 const struct assay_key *key,
                                 struct cli_retractions *taking)
{
    const struct assay_authority *by = NULL;
    struct assay_desk_node node = {.cursor = 0};
    enum assay_err err = ASSAY_OK;
    enum cli_exit code = cli_builder_signer(view, signer, &by);

    if (code != CLI_DONE) {
        return code;
    }
    while (err == ASSAY_OK) {
        err = store_team_next_node(view, &signer->team, &node);
        if (err != ASSAY_OK || !assay_key_equal(&node.key, key)) {
            continue;
        }
        if (!assay_validity_may_retract(by, &node.record, node.by)) {
            cli_report(
                "a colleague added this node. Ask an editor to remove it.");
            return CLI_REFUSED;
        }
        err = cli_retractions_add(taking, &node.record.id);
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return cli_report_err("the desk", err, NULL);
    }
    if (taking->count == 0) {
        cli_report("this is not a desk node. See: assay desk list");
        return CLI_NO;
    }
    return CLI_DONE;
}

static enum cli_exit run_remove(struct cli_context *context,
                                const struct cli_args *args)
{
    struct cli_retractions taking = {.reason = "The node has left the desk."};
    struct cli_signer signer = {.secret = NULL};
    struct store_view *view = NULL;
    struct assay_key key;
    enum cli_exit code = cli_signer_choose(context, false, &signer);

    if (code == CLI_DONE) {
        code = take_node(context, cli_args_positional(args, 0), &key);
    }
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = find_naming(view, &signer, &key, &taking);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code = cli_retractions_write(context, &signer, &taking);
    }
    cli_signer_clear(&signer);
    return code;
}

/* Adds a node to the list: its id, and below it who added the node. */
static enum assay_err put_node(struct cli_page *page,
                               const struct assay_desk_node *node,
                               const struct assay_key *own)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_view_by_id(page->view, &node->record.id, &row);

    if (err == ASSAY_OK && page->list != NULL) {
        return cli_page_add(page, &row);
    }
    if (err == ASSAY_OK) {
        err = store_item_fill(page->view, &row, true, &item);
    }
    if (err == ASSAY_OK) {
        page->count++;
        assay_id_format(ASSAY_ID_NODE, node->key.bytes, id);
        cli_putf(&page->term, CLI_BOLD, "%s%s", id,
                 assay_key_equal(&node->key, own) ? " (this ledger)" : "");
        cli_end(&page->term);
        cli_node_begin(&page->term, true);
        cli_render_state(&page->term, &item);
        cli_node_end(&page->term);
    }
    return err;
}

static enum assay_err put_desks(struct cli_page *page,
                                struct store_ledger *ledger,
                                const struct assay_id *teams, size_t count)
{
    struct store_key_info own;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (store_node_key_find(ledger, &own) != ASSAY_OK) {
        memset(&own, 0, sizeof(own));
    }
    for (size_t i = 0; i < count && err == ASSAY_E_NOT_FOUND; i++) {
        struct assay_desk_node node = {.cursor = 0};

        do {
            err = store_team_next_node(page->view, &teams[i], &node);
            err = err == ASSAY_OK ? put_node(page, &node, &own.key) : err;
        } while (err == ASSAY_OK);
    }
    return err;
}

/* An older "assay team revoke" leaves the nodes that were carried for a member.
 */
static enum assay_err tell_left_behind(const struct cli_context *context,
                                       struct store_view *view,
                                       const struct assay_id *team)
{
    struct assay_desk_node node = {.cursor = 0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_team_next_node(view, team, &node)) == ASSAY_OK) {
        struct assay_buffer command = {0};
        char id[ASSAY_ID_TEXT_MAX];

        if (!store_admission_is_left_behind(view, &node)) {
            continue;
        }
        (void)fflush(stdout);
        cli_note(
            "A removed member's node still gets your drafts. To remove it:");
        cli_shell_begin(&command, context->ledger_option);
        assay_id_format(ASSAY_ID_NODE, node.key.bytes, id);
        cli_shell_add(&command, " desk remove ", assay_bytes_of(id));
        fmt_id_short(ASSAY_ID_TEAM, team->hash, 0, id);
        cli_shell_add(&command, " --team ", assay_bytes_of(id));
        err = cli_shell_print(&command);
    }
    return assay_allow_not_found(err);
}

static enum cli_exit run_list(struct cli_context *context,
                              const struct cli_args *args)
{
    struct store_view *view = NULL;
    struct assay_id *own = NULL;
    struct assay_id team;
    struct cli_page page;
    size_t count = 1;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = context->team_option != NULL
                   ? cli_context_team(view, context->team_option, &team)
                   : cli_context_own_teams(context, view, &own, &count);
    }
    if (code == CLI_DONE) {
        code = cli_page_begin(&page, view, args, context->json);
    }
    if (code == CLI_DONE) {
        page.if_empty = "The desk has no nodes, so drafts stay in the ledger "
                        "where they are written. See: assay help desk add";
        code = cli_page_end(
            &page,
            put_desks(&page, context->ledger, own != NULL ? own : &team, count),
            "assay-list/1");
    }
    for (size_t i = 0; code == CLI_DONE && i < count; i++) {
        code = cli_context_err(
            context,
            tell_left_behind(context, view, own != NULL ? &own[i] : &team));
    }
    free(own);
    store_view_end(view);
    return code;
}

static enum cli_exit run_code(struct cli_context *context,
                              const struct cli_args *args)
{
    struct store_batch *batch = NULL;
    char secret[STORE_SECRET_SIZE];
    enum cli_exit code = cli_subfolder_refuse_own(context);

    (void)args;
    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err =
        store_batch_begin(context->ledger, context->now_s, &batch);
    if (err == ASSAY_OK) {
        err = store_access_issue_code(batch, secret);
    }
    err = store_batch_end(batch, err);
    if (err != ASSAY_OK) {
        return cli_report_err("saving the code", err, NULL);
    }
    (void)puts(secret);
    cli_note("This code creates one desk, within 24 hours. Enter it at /desk/ "
             "on this node's web address.");
    return cli_report_output();
}

static const struct cli_option add_options[] = {
    CLI_LINK_OPTION, CLI_YES_OPTION, CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_desk_add = {
    .name = "desk",
    .sub = "add",
    .team = CLI_TEAM_HEEDED,
    .summary = "Add a server or another machine to your desk.",
    .arguments = "[LINK|NODE]",
    .positional_max = 1,
    .options = add_options,
    .details =
        "LINK comes from \"assay host invite\" on a server, and needs the "
        "desk's root key. The server then hosts your desk: it gets the drafts, "
        "publishes what is scheduled, and serves the room. This ledger syncs "
        "with it. After a failure, run the command again with the same link. A "
        "colleague's computer joins with \"assay team invite\".\n\nA node1... "
        "id only lets that node have drafts, and connects nothing. Without an "
        "argument, the command adds this ledger.\n\nA node stops "
        "being a desk node when the member who added it is revoked, unless the "
        "revocation keeps it. A server that is added again keeps its address.",
    .example = "assay desk add",
    .run = run_add,
};

const struct cli_command cli_cmd_desk_code = {
    .name = "desk",
    .sub = "code",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Print a setup code that creates a desk on this node.",
    .arguments = "",
    .details = "Whoever has the code can found one team from a browser, within "
               "24 hours. The node then trusts that team and takes its "
               "members' records over HTTP, until: assay trust remove TEAM",
    .example = "assay desk code",
    .run = run_code,
};

const struct cli_command cli_cmd_desk_list = {
    .name = "desk",
    .sub = "list",
    .team = CLI_TEAM_HEEDED,
    .summary = "List the nodes that can read drafts.",
    .arguments = "",
    .details = "The list is for your own teams, or for --team TEAM.",
    .example = "assay desk list",
    .run = run_list,
};

const struct cli_command cli_cmd_desk_remove = {
    .name = "desk",
    .sub = "remove",
    .team = CLI_TEAM_HEEDED,
    .summary = "Stop sending drafts to a node.",
    .arguments = "[NODE]",
    .positional_max = 1,
    .details = "Without NODE, the command removes this ledger. The node keeps "
               "the drafts that it has. An editor can remove any node, other "
               "members only those that they added.",
    .example = "assay desk remove",
    .run = run_remove,
};
