/* SPDX-License-Identifier: Apache-2.0 */
/* assay host: the desks whose members work on this ledger's node. */
#include "../partners/invite.h"
#include "../render/json.h"
#include "../report.h"
#include "../subfolder.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "store/chain/item.h"
#include "store/desk/move.h"
#include "store/teams/invitation.h"
#include "store/teams/moves.h"
#include "web/room/desk_room.h"

static const char *const states[] = {[STORE_HOSTING_OPEN] = "open",
                                     [STORE_HOSTING_CLOSED] = "closed",
                                     [STORE_HOSTING_ARRIVING] = "arriving",
                                     [STORE_HOSTING_MOVED] = "moved"};

static enum cli_exit run_invite(struct cli_context *context,
                                const struct cli_args *args)
{
    uint64_t count = 1;

    if (!cli_args_number(args, "desks", 1, CLI_INVITE_MAX, &count)) {
        return CLI_USAGE;
    }
    const enum cli_exit code = cli_subfolder_refuse_own(context);

    return code == CLI_DONE ? cli_invite_print(context, count) : code;
}

static enum assay_err add_desk(struct cli_context *context,
                               struct store_view *view,
                               const struct store_hosting *hosting,
                               json_t *list)
{
    struct fmt_doc doc = {false};
    char room[ASSAY_URL_MAX + 1];
    json_t *desk = fmt_doc_object(&doc);
    const enum assay_err err =
        web_desk_room_link(context->ledger, view, &hosting->team, room);

    fmt_doc_put_id(&doc, desk, "id", ASSAY_ID_TEAM, hosting->team.hash);
    fmt_doc_put_text(&doc, desk, "name", store_team_name(view, &hosting->team));
    fmt_doc_put_word(&doc, desk, "state", states[hosting->state]);
    fmt_doc_put_bool(&doc, desk, "is_guest", hosting->is_guest);
    if (hosting->state == STORE_HOSTING_MOVED) {
        fmt_doc_put_text(&doc, desk, "link", hosting->address);
    } else {
        fmt_doc_put_word(&doc, desk, "link", room[0] != '\0' ? room : NULL);
    }
    fmt_doc_add(&doc, list, desk);
    return doc.has_failed ? ASSAY_E_NOMEM : err;
}

static void print_desks(const json_t *list)
{
    struct cli_term term;

    cli_term_open(&term, stdout, NULL);
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *desk = json_array_get(list, i);

        cli_put_text(&term, CLI_BOLD, fmt_doc_text(desk, "name"), CLI_LINE);
        cli_putf(&term, CLI_DIM, " %.*s", (int)strlen("team1") + FMT_ID_CHARS,
                 json_string_value(json_object_get(desk, "id")));
        cli_dot(&term);
        cli_put_text(&term, CLI_PLAIN, fmt_doc_text(desk, "state"), CLI_LINE);
        cli_end(&term);
        if (fmt_doc_text(desk, "link").len > 0) {
            cli_node_begin(&term, true);
            cli_put_text(&term, CLI_PLAIN, fmt_doc_text(desk, "link"),
                         CLI_LINE);
            cli_end(&term);
            cli_node_end(&term);
        }
    }
    cli_term_close(&term);
    if (json_array_size(list) == 0) {
        cli_note("No desks are hosted here. To add one: assay host invite");
    }
}

static enum cli_exit run_list(struct cli_context *context,
                              const struct cli_args *args)
{
    struct fmt_doc doc = {false};
    struct store_hosting hosting = {.state = STORE_HOSTING_OPEN};
    struct store_view *view = NULL;
    json_t *list = fmt_doc_list(&doc);
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    (void)args;
    while (code == CLI_DONE && store_hosting_next(view, &hosting) == ASSAY_OK) {
        code =
            cli_context_err(context, add_desk(context, view, &hosting, list));
    }
    store_view_end(view);
    if (code == CLI_DONE && context->json) {
        json_t *document = fmt_doc_begin(&doc, "assay-hosted/1");

        fmt_doc_put(&doc, document, "desks", json_incref(list));
        code = cli_doc_print(&doc, document);
    } else if (code == CLI_DONE) {
        print_desks(list);
    }
    code = code == CLI_DONE && json_array_size(list) == 0 ? CLI_NO : code;
    json_decref(list);
    return code;
}

/* Changes how a team is hosted. before is NULL if it is not. */
typedef enum cli_exit (*change_fn)(struct cli_context *context,
                                   struct store_batch *batch,
                                   const struct assay_id *team,
                                   const struct store_hosting *before);

static enum cli_exit change(struct cli_context *context,
                            const struct cli_args *args, change_fn how,
                            const char *done)
{
    struct store_batch *batch = NULL;
    struct store_hosting hosting;
    struct assay_id team;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    if (code == CLI_DONE) {
        code = cli_context_any_team(store_batch_view(batch),
                                    cli_args_positional(args, 0), &team);
    }
    if (code == CLI_DONE) {
        const enum assay_err err =
            store_hosting_find(store_batch_view(batch), &team, &hosting);

        code =
            err == ASSAY_OK || err == ASSAY_E_NOT_FOUND
                ? how(context, batch, &team, err == ASSAY_OK ? &hosting : NULL)
                : cli_context_err(context, err);
    }
    code = cli_context_batch_end(context, batch, code);
    if (code == CLI_DONE) {
        cli_note("%s", done);
    }
    return code;
}

static enum cli_exit set_state(struct cli_context *context,
                               struct store_batch *batch,
                               const struct store_hosting *before,
                               struct store_hosting hosting)
{
    if (before != NULL && before->state == STORE_HOSTING_MOVED &&
        !store_moves_lead_on(store_batch_view(batch), before)) {
        before = NULL; /* The desk has disowned that move. */
    }
    if (before != NULL && before->state > STORE_HOSTING_CLOSED) {
        cli_report("this desk %s. To bring it here: assay host adopt LINK",
                   before->state == STORE_HOSTING_MOVED ? "has moved away"
                                                        : "is still arriving");
        return CLI_REFUSED;
    }
    if (before != NULL) {
        hosting.node = before->node;
        hosting.address = before->address;
    }
    return cli_context_err(
        context, store_invitation_host(context->ledger, batch, hosting));
}

static enum cli_exit say_not_hosted(void)
{
    cli_report("this desk is not hosted here. See: assay host list");
    return CLI_NO;
}

static enum cli_exit open_desk(struct cli_context *context,
                               struct store_batch *batch,
                               const struct assay_id *team,
                               const struct store_hosting *before)
{
    return set_state(context, batch, before,
                     (struct store_hosting){.team = *team});
}

static enum cli_exit close_desk(struct cli_context *context,
                                struct store_batch *batch,
                                const struct assay_id *team,
                                const struct store_hosting *before)
{
    const struct store_hosting closed = {.team = *team,
                                         .state = STORE_HOSTING_CLOSED};

    return before == NULL ? say_not_hosted()
                          : set_state(context, batch, before, closed);
}

static enum cli_exit remove_desk(struct cli_context *context,
                                 struct store_batch *batch,
                                 const struct assay_id *team,
                                 const struct store_hosting *before)
{
    if (before == NULL) {
        return say_not_hosted();
    }
    if (before->state == STORE_HOSTING_OPEN) {
        cli_report("this desk is open. Close it first, and give its editors "
                   "time to download everything: assay host close TEAM");
        return CLI_REFUSED;
    }
    enum assay_err err = store_hosting_remove(batch, team);

    if (err == ASSAY_OK) {
        err = store_move_remove(batch, team);
    }
    if (err == ASSAY_OK && store_hosted_has(store_batch_view(batch), team)) {
        cli_report("the node's configuration names this desk. Remove it from "
                   "the setting write in [http] first, and reload.");
        return CLI_REFUSED;
    }
    return cli_context_err(context, err);
}

static enum cli_exit run_open(struct cli_context *context,
                              const struct cli_args *args)
{
    return change(context, args, open_desk,
                  "The desk's members can work here.");
}

static enum cli_exit run_close(struct cli_context *context,
                               const struct cli_args *args)
{
    return change(
        context, args, close_desk,
        "The desk's members can read and download, but not write. Its "
        "room stays. To undo this: assay host open TEAM");
}

static enum cli_exit run_remove(struct cli_context *context,
                                const struct cli_args *args)
{
    return change(context, args, remove_desk,
                  "The desk is no longer hosted. To delete its records and "
                  "drafts, too: assay trust remove TEAM --drop --drafts");
}

static const struct cli_option invite_options[] = {CLI_INVITE_OPTION, {0}};

const struct cli_command cli_cmd_host_invite = {
    .name = "host",
    .sub = "invite",
    .summary = "Print a link that puts a desk on this server.",
    .arguments = "",
    .options = invite_options,
    .details =
        "In a browser, the link creates a desk, or restores one from its file. "
        "On a laptop that has a desk, \"assay desk add LINK\" brings that desk "
        "here.\n\nThe first desk gets the room at the server's address. Each "
        "later one gets a room of its own below it. No desk counts "
        "another just because they share a server.",
    .example = "assay host invite --desks 3",
    .run = run_invite,
};

const struct cli_command cli_cmd_host_list = {
    .name = "host",
    .sub = "list",
    .summary = "List the hosted desks, with their links.",
    .arguments = "",
    .example = "assay host list",
    .run = run_list,
};

const struct cli_command cli_cmd_host_close = {
    .name = "host",
    .sub = "close",
    .summary = "Stop a desk from writing here.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .details = "Its members can still read and download everything, and its "
               "room stays. To take its pages down, use assay hide.",
    .example = "assay host close \"Dune Desk\"",
    .run = run_close,
};

const struct cli_command cli_cmd_host_open = {
    .name = "host",
    .sub = "open",
    .summary = "Let a closed or existing desk work here.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .details = "The desk is then hosted whether it is trusted here or not.",
    .example = "assay host open \"Dune Desk\"",
    .run = run_open,
};

const struct cli_command cli_cmd_host_remove = {
    .name = "host",
    .sub = "remove",
    .summary = "Stop hosting a desk that is closed or has moved.",
    .arguments = "TEAM",
    .positional_min = 1,
    .positional_max = 1,
    .details = "Its members can't log in, its room and its old links end, and "
               "its partners are forgotten. Its records stay.",
    .example = "assay host remove \"Dune Desk\"",
    .run = run_remove,
};
