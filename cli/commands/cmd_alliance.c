/* SPDX-License-Identifier: Apache-2.0 */
/* assay alliance: heeding a list of desks that one of them signs. */
#include "../partners/entries.h"
#include "../partners/former.h"
#include "../partners/link.h"
#include "../partners/separation.h"
#include "../report.h"
#include "../team_option.h"
#include "../write/confirm.h"
#include "store/teams/separations.h"
#include "store/teams/ties.h"
#include "system/array.h"

/* How the desks of a ledger have left. */
struct leaving {
    bool has_signed;
    bool has_unsigned;
};

/* The desk of --team; else all of the ledger's desks, and those to come. */
static enum cli_exit find_desks(struct cli_context *context,
                                struct assay_buffer *desks)
{
    struct store_view *view = NULL;
    struct assay_id *own = NULL;
    struct assay_id desk = *STORE_EVERY_DESK;
    size_t count = 0;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code == CLI_DONE) {
        code = context->team_option != NULL
                   ? cli_team_option_desk(context, view, &desk)
                   : cli_context_own_teams(context, view, &own, &count);
    }
    SYSTEM_ARRAY_ADD(desks, desk);
    for (size_t i = 0; i < count; i++) {
        SYSTEM_ARRAY_ADD(desks, own[i]);
    }
    free(own);
    store_view_end(view);
    return code == CLI_DONE ? cli_context_err(context, assay_buffer_err(desks))
                            : code;
}

static enum cli_exit keep(const struct cli_link *link,
                          const struct assay_id *desk)
{
    const struct store_partner entry =
        partners_contact_entry(&link->link.contact, desk, STORE_ALLIANCE);
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(link->context, &batch);

    if (code == CLI_DONE) {
        const enum assay_err err = store_partner_put(batch, &entry);

        code = cli_context_err(
            link->context, err == ASSAY_OK ? cli_link_note(link, batch) : err);
    }
    return cli_context_batch_end(link->context, batch, code);
}

static enum cli_exit join_all(struct cli_link *link,
                              const struct assay_id *desks, size_t count)
{
    const struct assay_id *keeper = &link->link.contact.proved.team;
    size_t waiting = 0;
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; code == CLI_DONE && i < count; i++) {
        if (assay_id_equal(&desks[i], keeper)) {
            continue;
        }
        if (!assay_id_equal(&desks[i], STORE_EVERY_DESK)) {
            code = cli_link_ask(link, &desks[i], STORE_ASKS_MEMBER);
            waiting += code == CLI_DONE && !link->is_granted;
        }
        code = code == CLI_DONE ? keep(link, &desks[i]) : code;
    }
    if (waiting > 0) {
        cli_note("%zu %s asked to be admitted. When the alliance's keeper has "
                 "answered, the node connects by itself. See: assay partner "
                 "list",
                 waiting, waiting == 1 ? "desk has" : "desks have");
    }
    if (code == CLI_DONE && link->context->team_option == NULL) {
        cli_note("This ledger has joined. A desk that is added to it later can "
                 "ask to be admitted under Partners in the desk app.");
    } else if (code == CLI_DONE && waiting == 0) {
        cli_note("The desk is a member.");
    }
    return code;
}

static enum cli_exit join(struct cli_link *link,
                          const struct assay_buffer *desks)
{
    if (link->link.contact.proved.alliance.data == NULL) {
        cli_report("this desk is not an alliance's keeper. Ask for the "
                   "keeper's link, or use: assay partner add LINK");
        return cli_link_refuse(link, "no-alliance");
    }
    const enum cli_exit code =
        cli_confirm_asks(link->args) ? cli_confirm_ask() : CLI_DONE;

    return code == CLI_DONE ? join_all(link, system_array_items(desks),
                                       desks->len / sizeof(struct assay_id))
                            : code;
}

static enum cli_exit run_join(struct cli_context *context,
                              const struct cli_args *args)
{
    struct cli_link link = {.context = NULL};
    struct assay_buffer desks = {0};
    enum cli_exit code = find_desks(context, &desks);

    if (code == CLI_DONE) {
        code = cli_link_follow(&link, context, args, stderr);
    }
    if (code == CLI_DONE) {
        code = join(&link, &desks);
    }
    assay_buffer_clear(&desks);
    return cli_link_end(&link, code);
}

/* Whether the members count a desk, as far as this ledger knows. */
static bool is_counted(struct store_view *view, const struct assay_id *desk,
                       const struct store_partner *joined)
{
    struct store_partner tie = *joined;
    struct assay_alliance alliance;

    tie.desk = *desk;
    return store_alliance_find(view, &tie.team, &alliance) == ASSAY_OK &&
           assay_roster_entry_of(&alliance.roster, desk) != NULL &&
           !store_separation_ends(view, &tie);
}

/* A desk may be a member only because the whole ledger has joined. */
static enum cli_exit find_joined(struct cli_context *context, const char *text,
                                 struct store_partner *entry)
{
    const struct assay_id desk = entry->desk;
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code = cli_entries_find(context, view, text, entry);
    }
    if (code == CLI_NO) {
        entry->desk = *STORE_EVERY_DESK;
        code = cli_entries_find(context, view, text, entry);
        if (code == CLI_DONE && context->team_option == NULL &&
            !is_counted(view, &desk, entry)) {
            code = CLI_NO;
        }
    }
    store_view_end(view);
    *entry = (struct store_partner){
        .desk = desk, .sort = STORE_ALLIANCE, .team = entry->team};
    return code;
}

/* A desk's own entry, even an ended one, overrules that of the whole ledger. */
static enum cli_exit leave(struct cli_context *context, const char *text,
                           const struct assay_id *desk, struct leaving *leaving)
{
    struct store_partner entry = {.desk = *desk, .sort = STORE_ALLIANCE};
    struct store_batch *batch = NULL;
    enum cli_exit code = find_joined(context, text, &entry);

    if (code != CLI_DONE) {
        return code;
    }
    if (assay_id_equal(desk, &entry.team)) {
        cli_note("The alliance's keeper can't leave. A root key holder can end "
                 "the alliance under Partners in the desk app.");
        return context->team_option != NULL ? CLI_REFUSED : CLI_NO;
    }
    if (!assay_id_equal(desk, STORE_EVERY_DESK)) {
        code = cli_separation_sign(context, &entry);
        if (code != CLI_NO) {
            leaving->has_signed = true;
            return code;
        }
        leaving->has_unsigned = true;
    }
    entry.is_ended = true;
    code = cli_context_batch(context, &batch);
    if (code == CLI_DONE) {
        code = cli_context_err(context, store_partner_put(batch, &entry));
    }
    return cli_context_batch_end(context, batch, code);
}

/* The whole ledger's entry ends last, since its desks may need it to leave. */
static enum cli_exit leave_all(struct cli_context *context, const char *text,
                               const struct assay_buffer *desks,
                               struct leaving *leaving)
{
    const struct assay_id *ids = system_array_items(desks);
    enum cli_exit result = CLI_NO;

    for (size_t i = desks->len / sizeof(*ids); i > 0; i--) {
        const enum cli_exit code = leave(context, text, &ids[i - 1], leaving);

        if (code != CLI_DONE && code != CLI_NO) {
            return code;
        }
        result = code == CLI_DONE ? CLI_DONE : result;
    }
    if (result == CLI_NO) {
        cli_report(
            "no alliance \"%s\" was joined here. See: assay partner list",
            text);
    }
    return result;
}

static void tell_effect(const struct leaving *leaving)
{
    cli_note("The alliance's members no longer count here. They keep your "
             "published checks, and learn of your later corrections by asking "
             "your public site.");
    if (leaving->has_signed) {
        cli_note("The leaving is signed. The members stop counting you as soon "
                 "as your node has told one of them. If it is off or cut off "
                 "now, it does that later, within 30 days.");
    }
    if (leaving->has_unsigned) {
        cli_note("The members go on counting a desk whose leaving is not "
                 "signed. Ask the alliance's keeper to expel it.");
    }
}

static enum cli_exit run_leave(struct cli_context *context,
                               const struct cli_args *args)
{
    struct leaving leaving = {.has_signed = false};
    struct assay_buffer desks = {0};
    enum cli_exit code = find_desks(context, &desks);

    if (code == CLI_DONE && cli_confirm_asks(args)) {
        cli_note("This leaves %s, in a public record. You and its members then "
                 "no longer count each other's verdicts.",
                 cli_args_positional(args, 0));
        code = cli_confirm_ask();
    }
    if (code == CLI_DONE) {
        code =
            leave_all(context, cli_args_positional(args, 0), &desks, &leaving);
    }
    assay_buffer_clear(&desks);
    if (code == CLI_DONE) {
        tell_effect(&leaving);
        cli_former_tell(context);
    }
    return code;
}

static const struct cli_option leave_options[] = {CLI_YES_OPTION, {0}};
static const struct cli_option join_options[] = {CLI_LINK_ASK_OPTIONS, {0}};

const struct cli_command cli_cmd_alliance_join = {
    .name = "alliance",
    .sub = "join",
    .team = CLI_TEAM_HEEDED,
    .summary = "Join an alliance, by the link of the desk that keeps it.",
    .arguments = "LINK",
    .positional_min = 1,
    .positional_max = 1,
    .options = join_options,
    .details = "An alliance is a signed list of desks, which one of them keeps "
               "in the desk app. The command asks to admit each desk of this "
               "ledger, or that of --team. A desk that is on the list counts "
               "the others, and the node connects with theirs. Later changes "
               "to the list need no command.",
    .example = "assay alliance join https://harbor.example/",
    .run = run_join,
};

const struct cli_command cli_cmd_alliance_leave = {
    .name = "alliance",
    .sub = "leave",
    .team = CLI_TEAM_HEEDED,
    .summary = "Stop counting an alliance's members.",
    .arguments = "NAME",
    .positional_min = 1,
    .positional_max = 1,
    .options = leave_options,
    .details = "All desks of this ledger leave the alliance, or only the one "
               "that --team names. The members' records stay. If an editor's "
               "key is here, the command signs a public record that the desk "
               "has left, so restoring a backup doesn't undo it. The members "
               "stop counting the desk as soon as its node has told one of "
               "them, which it tries for up to 30 days. Without an editor's "
               "key, they count the desk until the keeper expels it.",
    .example = "assay alliance leave \"Coast Alliance\"",
    .run = run_leave,
};
