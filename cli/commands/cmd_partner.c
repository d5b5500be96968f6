/* SPDX-License-Identifier: Apache-2.0 */
/* assay partner: the desks whose verdicts one desk counts, by their links. */
#include "../partners/desk_server.h"
#include "../partners/entries.h"
#include "../partners/former.h"
#include "../partners/link.h"
#include "../partners/separation.h"
#include "../report.h"
#include "../team_option.h"
#include "../write/confirm.h"
#include "workflow/partners/request.h"

static enum cli_exit find_desk(struct cli_context *context,
                               struct assay_id *desk_out)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = cli_team_option_desk(context, view, desk_out);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit run_show(struct cli_context *context,
                              const struct cli_args *args)
{
    struct cli_link link = {.link.takes_unsigned = true};
    enum cli_exit code = cli_context_open(context, STORE_READ);

    if (code == CLI_DONE) {
        code = cli_link_follow(&link, context, args, stdout);
    }
    return cli_link_end(&link, code);
}

static enum cli_exit report_limit(struct cli_context *context,
                                  enum assay_err err)
{
    if (err != ASSAY_E_LIMIT) {
        return cli_context_err(context, err);
    }
    cli_report("a desk can have %d partners at most, counting former ones.",
               STORE_PARTNERS_MAX);
    return CLI_REFUSED;
}

static enum cli_exit keep(const struct cli_link *link,
                          const struct assay_id *desk)
{
    struct store_partner entry =
        partners_contact_entry(&link->link.contact, desk, STORE_PARTNER);
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(link->context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = store_partner_put(batch, &entry);
    if (err == ASSAY_OK) {
        entry.sort = STORE_ASKS_PARTNER;
        err = store_partner_end(batch, &entry);
    }
    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        err = cli_link_note(link, batch);
    }
    return cli_context_batch_end(link->context, batch,
                                 report_limit(link->context, err));
}

static enum cli_exit add(struct cli_link *link, const struct assay_id *desk)
{
    if (assay_id_equal(desk, &link->link.contact.proved.team)) {
        cli_report("this is the link of your own desk. Send it to the other "
                   "desk, or ask for theirs.");
        return cli_link_refuse(link, "own-desk");
    }
    enum cli_exit code =
        cli_confirm_asks(link->args) ? cli_confirm_ask() : CLI_DONE;

    if (code == CLI_DONE) {
        code = cli_link_ask(link, desk, STORE_ASKS_PARTNER);
    }
    if (code == CLI_DONE) {
        code = keep(link, desk);
    }
    if (code == CLI_DONE) {
        cli_desk_server_tell(link->context, link->args, desk);
    }
    if (code == CLI_DONE && link->is_granted) {
        cli_note("You are partners. Your node connects by itself.");
    } else if (code == CLI_DONE) {
        cli_note("The desk has your request, and %d days to accept it. Your "
                 "node then connects by itself. See: assay partner list",
                 STORE_REQUEST_DAYS);
    }
    return code;
}

static enum cli_exit run_add(struct cli_context *context,
                             const struct cli_args *args)
{
    /* With --once, the expected id is only that of the last look at the link.
     */
    struct cli_link link = {.link.takes_unsigned =
                                !cli_args_has(args, "expect") ||
                                cli_args_has(args, "once")};
    struct assay_id desk;
    enum cli_exit code = find_desk(context, &desk);

    if (code == CLI_DONE) {
        code = cli_link_follow(&link, context, args, stderr);
    }
    if (code == CLI_DONE) {
        code = add(&link, &desk);
    }
    return cli_link_end(&link, code);
}

static enum cli_exit find_request(struct cli_context *context,
                                  struct store_view *view, const char *text,
                                  struct store_partner *entry)
{
    entry->sort = STORE_ASKS_PARTNER;
    const enum cli_exit code = cli_entries_find(context, view, text, entry);

    if (code == CLI_NO) {
        cli_report("there is no request from \"%s\". Requests expire after %d "
                   "days. See: assay partner list",
                   text, STORE_REQUEST_DAYS);
    }
    return code;
}

static enum cli_exit find_partner_or_request(struct cli_context *context,
                                             struct store_view *view,
                                             const char *text,
                                             struct store_partner *entry)
{
    struct store_partner request = *entry;

    entry->sort = STORE_PARTNER;
    request.sort = STORE_ASKS_PARTNER;
    enum cli_exit code = cli_entries_find(context, view, text, entry);
    const enum cli_exit asked =
        code == CLI_DONE || code == CLI_NO
            ? cli_entries_find(context, view, text, &request)
            : CLI_NO;

    if (code == CLI_DONE && asked != CLI_NO) {
        cli_report("a partner and a request are both called \"%s\". Give the "
                   "id from: assay partner list",
                   text);
        return CLI_USAGE;
    }
    if (code == CLI_NO) {
        code = asked;
        *entry = request;
    }
    if (code == CLI_NO) {
        cli_report("\"%s\" is not a partner and has not asked to be. See: "
                   "assay partner list",
                   text);
    }
    return code;
}

typedef enum cli_exit (*find_fn)(struct cli_context *context,
                                 struct store_view *view, const char *text,
                                 struct store_partner *entry);

static bool is_partner(struct cli_context *context, const char *text,
                       const struct assay_id *desk)
{
    struct store_partner entry = {.desk = *desk, .sort = STORE_PARTNER};
    struct store_view *view = NULL;
    const bool is =
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        cli_entries_find(context, view, text, &entry) == CLI_DONE;

    store_view_end(view);
    return is;
}

/* Fills in the desk, the sort and the team. A request may be at the server. */
static enum cli_exit find_entry(struct cli_context *context,
                                const struct cli_args *args, find_fn find,
                                struct store_partner *entry,
                                struct cli_desk_server *server)
{
    struct store_view *view = NULL;
    enum cli_exit code = find_desk(context, &entry->desk);

    if (code == CLI_DONE &&
        !is_partner(context, cli_args_positional(args, 0), &entry->desk)) {
        code = cli_desk_server_fetch(context, &entry->desk, server);
    }
    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = find(context, view, cli_args_positional(args, 0), entry);
    }
    store_view_end(view);
    return code;
}

static enum cli_exit run_accept(struct cli_context *context,
                                const struct cli_args *args)
{
    struct store_partner entry = {.time_s = 0};
    struct store_batch *batch = NULL;
    struct cli_desk_server server = {};
    enum cli_exit code =
        find_entry(context, args, find_request, &entry, &server);

    if (code == CLI_DONE) {
        entry.sort = STORE_PARTNER;
        code = cli_separation_retract(context, &entry, true);
    }
    if (code == CLI_DONE) {
        code = cli_desk_server_answer(&server, &entry.team, true);
    }
    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        code = report_limit(
            context, partners_request_accept(batch, context->now_s, entry));
    }
    code = cli_context_batch_end(context, batch, code);
    if (code == CLI_DONE) {
        cli_desk_server_tell(context, args, &entry.desk);
        cli_note("You are partners. The nodes connect by themselves.");
    }
    return code;
}

static enum cli_exit end_entry(struct cli_context *context,
                               const struct store_partner *entry)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = entry->sort == STORE_PARTNER
                             ? cli_separation_sign(context, entry)
                             : CLI_NO;

    if (code != CLI_NO) {
        return code;
    }
    code = cli_context_batch(context, &batch);
    if (code == CLI_DONE) {
        code = cli_context_err(context, store_partner_end(batch, entry));
    }
    return cli_context_batch_end(context, batch, code);
}

static enum cli_exit run_remove(struct cli_context *context,
                                const struct cli_args *args)
{
    struct store_partner entry = {.time_s = 0};
    struct cli_desk_server server = {};
    enum cli_exit code =
        find_entry(context, args, find_partner_or_request, &entry, &server);
    const bool is_dry = cli_args_has(args, "dry-run");

    if (code == CLI_DONE && (is_dry || cli_confirm_asks(args))) {
        cli_note(
            entry.sort == STORE_PARTNER
                ? "This ends the partnership with %s, in a public record. Its "
                  "verdicts no longer count here, and your nodes stop syncing."
                : "This declines the request of %s.",
            cli_args_positional(args, 0));
        if (is_dry) {
            cli_note("This was a dry run. Nothing was saved.");
            return CLI_DONE;
        }
        code = cli_confirm_ask();
    }
    if (code == CLI_DONE && entry.sort != STORE_PARTNER) {
        code = cli_desk_server_answer(&server, &entry.team, false);
    }
    if (code == CLI_DONE) {
        code = end_entry(context, &entry);
    }
    if (code == CLI_DONE) {
        cli_desk_server_tell(context, args, &entry.desk);
    }
    if (code == CLI_DONE) {
        cli_note(
            "%s Its verdicts still count if it is in your alliance, or trusted "
            "here.",
            entry.sort == STORE_PARTNER
                ? "The partnership has ended. That desk keeps your published "
                  "checks, and learns of your later corrections only by asking "
                  "your public site."
                : "The desk's request is declined.");
    }
    if (code == CLI_DONE && entry.sort == STORE_PARTNER) {
        cli_former_tell(context);
    }
    return code;
}

static const struct cli_option accept_options[] = {CLI_YES_OPTION, {0}};
static const struct cli_option remove_options[] = {CLI_EFFECT_OPTIONS, {0}};
static const struct cli_option show_options[] = {CLI_LINK_OPTION, {0}};
static const struct cli_option add_options[] = {CLI_LINK_ASK_OPTIONS, {0}};

const struct cli_command cli_cmd_partner_show = {
    .name = "partner",
    .sub = "show",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Show who is behind a desk's link.",
    .arguments = "LINK",
    .positional_min = 1,
    .positional_max = 1,
    .options = show_options,
    .details = "Anybody can give a desk any name. The command checks the "
               "desk's signatures, and asks the site in its profile whether it "
               "confirms the desk. It changes nothing.",
    .example = "assay partner show https://inland.example/",
    .run = run_show,
};

const struct cli_command cli_cmd_partner_add = {
    .name = "partner",
    .sub = "add",
    .team = CLI_TEAM_HEEDED,
    .summary = "Ask a desk to be partners, by its link.",
    .arguments = "LINK",
    .positional_min = 1,
    .positional_max = 1,
    .options = add_options,
    .details = "A desk's link is the address of its reading room. The command "
               "shows who it is, and sends your request. Your desk counts the "
               "other's verdicts from then on; other desks in this ledger "
               "don't. When the other side has accepted, the nodes connect by "
               "themselves.\n\nOn a laptop, the command tells the desk's "
               "server. Without a server, it makes this ledger a desk node.",
    .example = "assay partner add https://inland.example/",
    .run = run_add,
};

const struct cli_command cli_cmd_partner_accept = {
    .name = "partner",
    .sub = "accept",
    .team = CLI_TEAM_HEEDED,
    .summary = "Accept a desk's request to be partners.",
    .arguments = "NAME",
    .positional_min = 1,
    .positional_max = 1,
    .options = accept_options,
    .details =
        "NAME is the desk's name or id. Anybody can send a request under "
        "any name, so accept only one that you expect, or check the "
        "desk's link with assay partner show.",
    .example = "assay partner accept \"Inland Desk\"",
    .run = run_accept,
};

const struct cli_command cli_cmd_partner_remove = {
    .name = "partner",
    .sub = "remove",
    .team = CLI_TEAM_HEEDED,
    .shows_own_plan = true,
    .summary = "End a partnership, or decline a request.",
    .arguments = "NAME",
    .positional_min = 1,
    .positional_max = 1,
    .options = remove_options,
    .details = "If an editor's key is here, the command signs a public record "
               "that the partnership has ended, so restoring a backup doesn't "
               "undo it. The desk's records stay in this ledger. To delete "
               "them: assay trust remove NAME --drop",
    .example = "assay partner remove \"Inland Desk\"",
    .run = run_remove,
};
