/* SPDX-License-Identifier: Apache-2.0 */
/* assay host adopt: takes a desk over from another server. */
#include "../partners/link.h"
#include "../partners/own_node.h"
#include "../report.h"
#include "../subfolder.h"
#include "../terminal/progress.h"
#include "../write/confirm.h"
#include "store/desk/move.h"
#include "store/teams/invitation.h"
#include "store/teams/peer_state.h"
#include "web/room/desk_room.h"
#include "workflow/partners/request.h"

#include <poll.h>

#define LOOK_MS 100

/* Looks without progress before a person hears what may be wrong. */
#define STALL_LOOKS (60000 / LOOK_MS)
#define AWAY_LOOKS (10000 / LOOK_MS)

struct adoption {
    struct cli_context *context;
    struct assay_id team;
    struct assay_key node;
    char address[ASSAY_ADDRESS_MAX + 1];
};

/* How the desk stands in this ledger. */
struct standing {
    bool is_hosted;
    bool is_arriving;
    struct assay_key source;
    struct store_inventory_counts counts;
};

static enum cli_exit look(const struct adoption *adoption,
                          struct standing *standing_out)
{
    struct store_hosting hosting = {.state = STORE_HOSTING_MOVED};
    struct store_move move = {.counts.records = 0};
    struct store_view *view = NULL;
    enum assay_err err =
        store_view_begin(adoption->context->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_hosting_find(view, &adoption->team, &hosting);
    }
    if (err == ASSAY_OK) {
        err = store_move_find(view, &adoption->team, &move);
    }
    store_view_end(view);
    *standing_out = (struct standing){
        .is_hosted = hosting.state != STORE_HOSTING_MOVED,
        .is_arriving = hosting.state == STORE_HOSTING_ARRIVING,
        .source = hosting.node,
        .counts = move.counts};
    return cli_context_err(adoption->context,
                           err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err);
}

static struct store_peer_state state_of(const struct adoption *adoption,
                                        const struct assay_key *node)
{
    struct store_peer_states states = {.is_running = false};
    struct store_peer_state state = {.reason = STORE_PEER_NEVER_TRIED};

    if (store_peer_states_read(adoption->context->ledger, &states) ==
        ASSAY_OK) {
        state = store_peer_states_get(&states, node);
    }
    store_peer_states_clear(&states);
    return state;
}

/* Old links will lead to this server's address. */
static enum cli_exit find_self(struct adoption *adoption)
{
    struct cli_context *context = adoption->context;
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_open(context, STORE_WRITE);

    if (code == CLI_DONE) {
        code = cli_context_view(context, STORE_NOW, &view);
    }
    if (code != CLI_DONE) {
        return code;
    }
    const struct assay_bytes address = store_hosted_address(view);

    if (assay_address_is_right(address)) {
        memcpy(adoption->address, address.data, address.len);
    }
    store_view_end(view);
    if (adoption->address[0] == '\0') {
        cli_report("this server has no public address yet. To give it one: "
                   "assay host setup DOMAIN");
        return CLI_ENVIRONMENT;
    }
    code = cli_subfolder_refuse_own(context);
    return code == CLI_DONE ? cli_own_node_find(context, &adoption->node)
                            : code;
}

static enum cli_exit host(const struct adoption *adoption,
                          const struct cli_link *link,
                          const struct assay_key *source)
{
    const struct partners_contact *contact = &link->link.contact;
    const struct store_hosting hosting = {.team = adoption->team,
                                          .state = STORE_HOSTING_ARRIVING,
                                          .node = *source,
                                          .address =
                                              assay_bytes_of(contact->address)};
    struct cli_context *context = adoption->context;
    struct store_batch *batch = NULL;
    const enum cli_exit code = cli_context_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    enum assay_err err = store_invitation_host(context->ledger, batch, hosting);

    if (err == ASSAY_OK) {
        err = store_move_put(batch, &(struct store_move){.team = hosting.team});
    }
    if (err == ASSAY_OK) {
        err = cli_link_note(link, batch);
    }
    return cli_context_batch_end(context, batch, cli_context_err(context, err));
}

/* The desk is hosted before it is asked, so that no confirmation finds this
 * node unprepared. */
static enum cli_exit ask(const struct adoption *adoption, struct cli_link *link,
                         bool is_hosted)
{
    char id[ASSAY_ID_TEXT_MAX];
    const char *mark = id + strlen("node1");
    enum cli_exit code = !is_hosted && cli_confirm_asks(link->args)
                             ? cli_confirm_ask()
                             : CLI_DONE;

    if (code == CLI_DONE) {
        code = host(adoption, link, &link->link.contact.proved.node);
    }
    if (code == CLI_DONE) {
        code = cli_link_send(
            link, partners_request_new_move(&adoption->team, &adoption->node,
                                            assay_bytes_of(adoption->address)));
    }
    if (code == CLI_DONE) {
        assay_id_format(ASSAY_ID_NODE, adoption->node.bytes, id);
        cli_note("An editor now confirms the move under Settings, at the old "
                 "address. Read them this fingerprint:");
        (void)fprintf(stderr, "\n  %.4s %.4s %.4s %.4s\n\n", mark, mark + 4,
                      mark + 8, mark + 12);
        cli_note("Waiting. Ctrl-C ends this command, but not the move.");
    }
    return code;
}

/* The contact proves that the desk has named this node, so nobody has to
 * confirm again. */
static enum cli_exit take_again(const struct adoption *adoption,
                                const struct cli_link *link)
{
    cli_note("The desk has moved here before, but this ledger lacks it. The "
             "old server still has everything from before the move, but only "
             "published work from after it.");
    const enum cli_exit code =
        cli_confirm_asks(link->args) ? cli_confirm_ask() : CLI_DONE;

    return code == CLI_DONE ? host(adoption, link, &link->link.former_node)
                            : code;
}

static enum cli_exit begin(const struct adoption *adoption,
                           struct cli_link *link)
{
    const struct assay_key *source = &link->link.contact.proved.node;
    const bool is_here = assay_key_equal(source, &adoption->node);
    struct standing standing;
    const enum cli_exit code = look(adoption, &standing);

    /* After the move, the old link leads to this server. */
    if (code != CLI_DONE || (is_here && standing.is_hosted) ||
        (standing.is_arriving && standing.counts.records > 0 &&
         assay_key_equal(source, &standing.source))) {
        return code;
    }
    if (is_here && link->link.has_former_node) {
        return take_again(adoption, link);
    }
    if (is_here || (standing.is_hosted && !standing.is_arriving)) {
        cli_report("this desk works on this server already. See: assay host "
                   "list");
        return cli_link_refuse(link, "own-desk");
    }
    return ask(adoption, link, standing.is_hosted);
}

/* Until an editor has confirmed, the old node refuses this one. */
static const char *trouble_of(const struct standing *standing,
                              const struct store_peer_state *source,
                              unsigned looks)
{
    if (source->reason == STORE_PEER_NOT_RUNNING) {
        return "This server's node is not running. The move continues when the "
               "node starts.";
    }
    if (source->reason == STORE_PEER_CONNECTED) {
        return standing->counts.records > 0 && looks >= STALL_LOOKS
                   ? "No data has arrived for a minute. Check this server's "
                     "free disk space and its [captures] settings, and run "
                     "assay check on the old server."
                   : NULL;
    }
    return looks < AWAY_LOOKS || (source->reason == STORE_PEER_REFUSED &&
                                  standing->counts.records == 0)
               ? NULL
               : "The old server is not connected, and is tried again. See: "
                 "assay peers";
}

static void show(struct cli_progress *progress,
                 const struct store_inventory_counts *counts)
{
    const uint64_t all = counts->records + counts->files;

    cli_progress_show(progress,
                      all - counts->records_lacking - counts->files_lacking,
                      all, "records and files copied");
}

static enum cli_exit wait_for_desk(const struct adoption *adoption)
{
    struct standing now = {.is_hosted = false};
    struct store_inventory_counts before = now.counts;
    struct cli_progress progress;
    const char *said = NULL;
    unsigned looks = 0;
    enum cli_exit code;

    cli_progress_begin(&progress);
    while ((code = look(adoption, &now)) == CLI_DONE && now.is_arriving) {
        const struct store_peer_state source = state_of(adoption, &now.source);
        const char *trouble = trouble_of(&now, &source, looks++);

        if (memcmp(&before, &now.counts, sizeof(before)) != 0) {
            if (before.records == 0) {
                cli_progress_end(&progress);
                cli_note("The move is confirmed. The desk keeps working while "
                         "it is copied.");
            }
            before = now.counts;
            looks = 0;
            show(&progress, &now.counts);
        } else if (trouble != NULL && trouble != said) {
            cli_progress_end(&progress);
            cli_note("%s", trouble);
            said = trouble;
        }
        (void)poll(NULL, 0, LOOK_MS);
    }
    cli_progress_end(&progress);
    if (code == CLI_DONE && !now.is_hosted) {
        cli_report("the desk was removed from this server meanwhile.");
        return CLI_NO;
    }
    return code;
}

static enum cli_exit say_arrived(const struct adoption *adoption)
{
    struct cli_context *context = adoption->context;
    struct store_view *view = NULL;
    char room[ASSAY_URL_MAX + 1];
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code =
            cli_context_err(context, web_desk_room_link(context->ledger, view,
                                                        &adoption->team, room));
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        cli_note("The desk is here, and its old links lead to its new room:");
        (void)fprintf(stderr, "  %s\n", room);
        cli_note("Its members go on with their key files at:");
        (void)fprintf(stderr, "  %sdesk/#moved\n", adoption->address);
    }
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct adoption adoption = {.context = context};
    struct cli_link link = {.link.heir = &adoption.node};
    enum cli_exit code = find_self(&adoption);

    if (code == CLI_DONE) {
        code = cli_link_follow(&link, context, args, stderr);
    }
    if (code == CLI_DONE) {
        adoption.team = link.link.contact.proved.team;
        code = begin(&adoption, &link);
    }
    if (code == CLI_DONE) {
        code = wait_for_desk(&adoption);
    }
    if (code == CLI_DONE) {
        code = say_arrived(&adoption);
    }
    return cli_link_end(&link, code);
}

static const struct cli_option options[] = {CLI_LINK_ASK_OPTIONS, {0}};

const struct cli_command cli_cmd_host_adopt = {
    .name = "host",
    .sub = "adopt",
    .summary = "Move a desk from another server to this one.",
    .arguments = "LINK",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "LINK is the address of the desk's reading room. One of its "
               "editors confirms the move in the desk app. The nodes then copy "
               "its records, drafts, files and decisions while it keeps "
               "working, and switch when nothing is missing. Old links lead "
               "here.\n\nThe command waits for the end. You can interrupt it, "
               "and run it again. If this server was restored from a backup "
               "older than the move, give the old link once more.",
    .example = "assay host adopt https://inland.example/",
    .run = run,
};
