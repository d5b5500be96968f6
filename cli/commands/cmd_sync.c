/* SPDX-License-Identifier: Apache-2.0 */
/* assay sync: bring the ledger in step with a node's. */
#include <stdio.h>

#include "../absent.h"
#include "../inbox/after_sync.h"
#include "../partners/desk_peers.h"
#include "../partners/former.h"
#include "../partners/rooms.h"
#include "../peer_list.h"
#include "../report.h"
#include "../sync.h"
#include "../terminal/term.h"
#include "formats/text/shell.h"
#include "present/json/sync.h"
#include "store/url/split.h"
#include "system/array.h"

/* One sync with a node, or with all. */
struct outcome {
    struct cli_sync sync;
    struct cli_node_names names;
    bool has_node;
    bool has_peers;
    bool lacks_more; /* Something is missing that no comparison shows. */
};

/* Begins a note with a node's desks, and its id. */
static void begin_note(struct cli_term *term, const struct outcome *outcome,
                       const struct assay_key *node)
{
    struct assay_bytes name;
    size_t cursor = 0;
    size_t count = 0;

    (void)fflush(stdout);
    cli_term_open(term, stderr, NULL);
    while (cli_node_names_next(&outcome->names, node, &cursor, &name)) {
        cli_put(term, CLI_PLAIN, count++ > 0 ? ", " : "");
        cli_put_text(term, CLI_PLAIN, name, CLI_LINE);
    }
    cli_put(term, CLI_PLAIN, count > 0 ? " (" : "");
    cli_put_id(term, CLI_PLAIN, ASSAY_ID_NODE, node->bytes, 0);
    cli_put(term, CLI_PLAIN, count > 0 ? ")" : "");
}

static void end_note(struct cli_term *term)
{
    cli_end(term);
    cli_term_close(term);
}

static void note_unfollowed(const struct outcome *outcome,
                            const struct assay_control_progress *progress)
{
    char team[ASSAY_ID_TEXT_MAX];
    struct cli_term term;

    if (progress->shares_no_team && progress->is_synced) {
        begin_note(&term, outcome, &progress->node);
        cli_put(&term, CLI_WARN, " has no team in common with you");
        cli_put(&term, CLI_PLAIN, ".");
        end_note(&term);
        cli_note("To work with its desk, give that desk's link: assay partner "
                 "add LINK");
    }
    if (!progress->has_unfollowed) {
        return;
    }
    assay_id_format(ASSAY_ID_TEAM, progress->unfollowed.hash, team);
    begin_note(&term, outcome, &progress->node);
    cli_put(&term, CLI_WARN, " takes none of your checks");
    cli_put(&term, CLI_PLAIN, ".");
    end_note(&term);
    if (progress->is_synced) {
        cli_note("If it is another desk's, give that desk's link: assay "
                 "partner add LINK\nIf it is to be your server, run \"assay "
                 "host invite\" there, and here: assay desk add LINK");
    } else {
        cli_note("Run this on that node's machine, and then sync again:\n  "
                 "assay trust add %s",
                 team);
    }
}

static bool was_reached(const struct outcome *outcome,
                        const struct assay_key *node)
{
    const struct assay_buffer *list = &outcome->sync.results;
    const struct cli_sync_result *results = system_array_items(list);

    for (size_t i = 0; i < list->len / sizeof(*results); i++) {
        if (results[i].has_node &&
            assay_key_equal(&results[i].progress.node, node)) {
            return true;
        }
    }
    return false;
}

/* The node dials these by itself. */
static void strike_peer(void *context, const struct assay_control_peer *peer)
{
    struct outcome *outcome = context;

    if (peer->has_key && peer->state != ASSAY_CONTROL_PEER_REFUSED) {
        outcome->has_peers = true;
        cli_sync_strike(&outcome->sync, &peer->node);
    }
}

static void note_waiting(void *context, const struct assay_control_peer *peer)
{
    *(bool *)context |= assay_bytes_equal(
        peer->reason, assay_bytes_of(ASSAY_CONTROL_RECORDS_WAIT));
}

static void note_absent(void *context, const struct assay_control_peer *peer)
{
    struct outcome *outcome = context;
    struct cli_term term;

    const bool is_absent =
        peer->is_static && (peer->state == ASSAY_CONTROL_PEER_AWAY ||
                            peer->state == ASSAY_CONTROL_PEER_DIALLING);

    if (!is_absent || was_reached(outcome, &peer->node) ||
        cli_node_names_has_parted(&outcome->names, &peer->node)) {
        return;
    }
    begin_note(&term, outcome, &peer->node);
    cli_put(&term, CLI_WARN, " could not be reached");
    if (peer->heard_s > 0) {
        cli_put(&term, CLI_PLAIN, ", and was last heard on ");
        cli_put_time(&term, CLI_PLAIN, peer->heard_s);
    }
    cli_put(&term, CLI_PLAIN, ". For the reason: assay peers");
    end_note(&term);
}

/* Peers that are absent change no exit code. */
static void tell(struct cli_context *context, const struct cli_args *args,
                 struct outcome *outcome, bool is_for_all)
{
    const struct assay_buffer *list = &outcome->sync.results;
    const struct cli_sync_result *results = system_array_items(list);
    char line[PRESENT_SYNC_LINE_SIZE];
    struct cli_client *client = NULL;
    bool do_records_wait = false;

    if (cli_client_open(context, args, true, &client) == CLI_DONE) {
        (void)cli_peers_each(client, note_waiting, &do_records_wait);
    }
    cli_node_names_read(context, &outcome->names);
    for (size_t i = 0; i < list->len / sizeof(*results); i++) {
        if (results[i].has_node) {
            present_sync_line(&results[i].progress, context->json,
                              outcome->lacks_more || do_records_wait, line);
            (void)puts(line);
            note_unfollowed(outcome, &results[i].progress);
        }
        if (results[i].has_node && results[i].code != CLI_DONE &&
            cli_node_names_has_parted(&outcome->names,
                                      &results[i].progress.node)) {
            cli_report("that node's desk has ended the partnership. See: assay "
                       "partner list");
        } else {
            cli_sync_report(&outcome->sync, &results[i]);
        }
    }
    if (do_records_wait) {
        cli_note("Other teams' records still wait. See: assay peers");
    }
    if (client != NULL && is_for_all) {
        (void)cli_peers_each(client, note_absent, outcome);
    }
    if (client != NULL) {
        (void)cli_absent_tell(context, client, !is_for_all);
    }
    cli_node_names_clear(&outcome->names);
    cli_client_close(client);
}

/* address is NULL for the node's peers, and for all that the ledger remembers.
 */
static enum cli_exit sync_with(struct cli_context *context,
                               const struct cli_args *args, const char *address,
                               struct outcome *outcome)
{
    struct cli_sync *sync = &outcome->sync;
    struct cli_client *client = NULL;

    outcome->has_node =
        cli_client_open(context, args, true, &client) == CLI_DONE;
    if (address != NULL) {
        cli_sync_add_text(sync, address);
    } else {
        cli_desk_peers_add_all(context, !outcome->has_node, sync);
    }
    const bool needs_node = sync->addresses.len == 0;

    if (client != NULL && address == NULL) {
        (void)cli_peers_each(client, strike_peer, outcome);
    }
    cli_client_close(client);
    sync->asks_peers = outcome->has_peers || needs_node;
    return cli_sync_run(context, args, sync);
}

/* A server that lacks only its "trust add" is worth remembering, too. */
static bool has_compared(const struct cli_sync *sync)
{
    const struct cli_sync_result *result = system_array_items(&sync->results);

    return sync->results.len > 0 && result->has_node &&
           (result->progress.is_synced || result->progress.has_unfollowed);
}

/* With nobody to sync with, the rooms' answers are all that there is. */
static enum cli_exit end_alone(struct cli_context *context,
                               const struct cli_args *args,
                               enum cli_former_outcome asked)
{
    struct cli_client *client = NULL;

    if (asked != CLI_FORMER_NONE_ASKED) {
        return asked == CLI_FORMER_BEHIND ? CLI_ENVIRONMENT : CLI_DONE;
    }
    /* This time it says why no node answers. */
    const enum cli_exit code = cli_client_open(context, args, false, &client);

    cli_client_close(client);
    return code;
}

static enum cli_exit sync_and_tell(struct cli_context *context,
                                   const struct cli_args *args,
                                   const char *address, bool is_first)
{
    struct outcome outcome = {.sync.is_patient = true};
    enum cli_exit code = sync_with(context, args, address, &outcome);
    enum cli_former_outcome asked = CLI_FORMER_NONE_ASKED;

    if (address != NULL && has_compared(&outcome.sync)) {
        cli_desk_peers_note_synced(context, address);
    }
    if (code != CLI_USAGE && code != CLI_INTERRUPTED) {
        asked = cli_former_ask(context);
    }
    outcome.lacks_more = asked == CLI_FORMER_BEHIND;
    if (!outcome.has_node && outcome.sync.addresses.len == 0) {
        code = end_alone(context, args, asked);
    }
    if (is_first || !context->json) {
        tell(context, args, &outcome, address == NULL);
    }
    cli_sync_clear(&outcome.sync);
    return code;
}

/* Work that is signed again goes out in a second round. Its result is not
 * printed as JSON, which has one line for each node. */
static enum cli_exit sync_and_renew(struct cli_context *context,
                                    const struct cli_args *args,
                                    const char *address)
{
    const enum cli_exit code = sync_and_tell(context, args, address, true);

    return code != CLI_USAGE && cli_after_sync(context)
               ? sync_and_tell(context, args, address, false)
               : code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct store_known_node node;
    struct cli_sync_address address;
    char id[ASSAY_ID_TEXT_MAX];

    if (text == NULL || !store_url_begins(assay_bytes_of(text), 0)) {
        return sync_and_renew(context, args, text);
    }
    if (cli_rooms_find(context, text, &node)) {
        cli_note("You read this room already. To trust teams that are new "
                 "there: assay trust add %s",
                 fmt_shell_word(text).text);
    } else {
        const enum cli_exit code = cli_rooms_add(context, args, &node);

        if (code != CLI_DONE) {
            return code;
        }
        store_ledger_close(context->ledger);
        context->ledger = NULL;
    }
    assay_id_format(ASSAY_ID_NODE, node.key.bytes, id);
    (void)snprintf(address.text, sizeof(address.text), "%s@%s", id,
                   node.address);
    return sync_and_renew(context, args, address.text);
}

static const struct cli_option options[] = {
    CLI_ROOMS_OPTIONS, CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_sync = {
    .name = "sync",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Exchange new records with another node now.",
    .arguments = "[URL|NODE@HOST:PORT]",
    .positional_max = 1,
    .options = options,
    .details =
        "To sync from a reading room, give its address. The first time, this "
        "offers to trust the room's teams, remembers the room, and creates a "
        "ledger if there is none. Any other node is named as NODE@HOST:PORT or "
        "NODE@https://HOST/, and is remembered if it is part of your desk.\n\n"
        "Without an address, the command syncs with all remembered rooms and "
        "desk nodes side by side, and for a desk without a server with its "
        "partners. A running node also syncs with its peers, "
        "waits three seconds for the absent ones, and names the colleagues and "
        "partners that are not connected. "
        "The exit code is 1 if the ledgers still differ, and 4 if a node that "
        "you have named, or the only room to ask, cannot be reached.\n\nIf "
        "stricter "
        "terms have made work of a key in this ledger invalid, the command "
        "signs that work again, as drafts, and sends it. It also asks the "
        "rooms for the corrections of other desks whose records no longer "
        "come.",
    .example = "assay sync node1qxy...@desk.example.org:7117",
    .run = run,
};
