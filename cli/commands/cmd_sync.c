/* SPDX-License-Identifier: Apache-2.0 */
/* assay sync: bring the ledger in step with a node's. */
#include <stdio.h>
#include <stdlib.h>

#include "../absent.h"
#include "../client.h"
#include "../inbox/after_sync.h"
#include "../partners/desk_peers.h"
#include "../partners/former.h"
#include "../partners/rooms.h"
#include "../peer_list.h"
#include "../render/json.h"
#include "../report.h"
#include "../run_assayd.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "formats/text/shell.h"
#include "formats/url/split.h"
#include "system/array.h"

/* What takes longer is explained to a person. */
#define PATIENCE_MS 2000

/* NODE@URL */
#define ADDRESS_SIZE (ASSAY_ID_TEXT_MAX + 1 + ASSAY_ADDRESS_MAX + 1)

/* What the node has said of its peers so far. */
struct outcome {
    struct cli_node_names names;
    struct assay_buffer reached; /* Of struct assay_key. */
    struct assay_control_progress worst;
    bool has_waiting_records;
};

static enum cli_exit print_json(const struct assay_control_progress *progress)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-sync/1");

    fmt_doc_put_id(&doc, document, "node", ASSAY_ID_NODE, progress->node.bytes);
    fmt_doc_put_bool(&doc, document, "is_synced", progress->is_synced);
    fmt_doc_put_number(&doc, document, "records_in", progress->records_in);
    fmt_doc_put_number(&doc, document, "records_out", progress->records_out);
    fmt_doc_put_number(&doc, document, "bytes_in", progress->bytes_in);
    fmt_doc_put_number(&doc, document, "bytes_out", progress->bytes_out);
    fmt_doc_put_bool(&doc, document, "shares_no_team",
                     progress->shares_no_team);
    fmt_doc_put_bool(&doc, document, "skips_own_team",
                     progress->has_unfollowed);
    return cli_doc_print_line(&doc, document);
}

static void print_plain(const struct assay_control_progress *progress)
{
    char node[ASSAY_ID_TEXT_MAX];
    char in[FMT_NUMBER_MAX];
    char out[FMT_NUMBER_MAX];

    fmt_id_short(ASSAY_ID_NODE, progress->node.bytes, 0, node);
    fmt_number(progress->records_in, in);
    fmt_number(progress->records_out, out);
    (void)printf("%s %s: %s new records received, %s sent.\n",
                 progress->is_synced ? "In step with" : "Not in step with",
                 node, in, out);
}

/* Where nobody is followed, being in step means nothing, and looks as if the
 * other side had nothing. */
static enum cli_exit tell_if_alone(struct cli_client *client,
                                   const struct outcome *outcome)
{
    const struct assay_control_progress *worst = &outcome->worst;
    char team[ASSAY_ID_TEXT_MAX];
    struct assay_control request = {.type = ASSAY_CONTROL_ASK_STATUS};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    enum cli_exit code = cli_client_ask(client, &request);

    while (cli_client_more(client, &answer, &code)) {
        if (answer.type == ASSAY_CONTROL_STATUS &&
            !answer.as.status.follows_all && answer.as.status.teams == 0) {
            cli_note(ASSAY_CONTROL_FOLLOWS_NOBODY);
        } else if (answer.type == ASSAY_CONTROL_STATUS &&
                   worst->shares_no_team) {
            cli_note(ASSAY_CONTROL_SHARES_NO_TEAM);
        } else if (answer.type == ASSAY_CONTROL_STATUS &&
                   worst->has_unfollowed) {
            assay_id_format(ASSAY_ID_TEAM, worst->unfollowed.hash, team);
            (void)fprintf(stderr, ASSAY_CONTROL_UNFOLLOWED "\n", team);
        }
    }
    return code;
}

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

static void note_progress(struct outcome *outcome,
                          const struct assay_control_progress *progress)
{
    struct cli_term term;

    SYSTEM_ARRAY_ADD(&outcome->reached, progress->node);
    if (progress->has_unfollowed) {
        begin_note(&term, outcome, &progress->node);
        cli_put(&term, CLI_WARN, " takes none of your checks");
        if (outcome->names.own_count > 1) {
            cli_put(&term, CLI_PLAIN, " from the desk ");
            cli_put_id(&term, CLI_PLAIN, ASSAY_ID_TEAM,
                       progress->unfollowed.hash, 0);
        }
        cli_put(&term, CLI_PLAIN, ".");
        end_note(&term);
    }
    if (!outcome->worst.shares_no_team &&
        (progress->shares_no_team || progress->has_unfollowed)) {
        outcome->worst = *progress;
    }
}

static bool was_reached(const struct outcome *outcome,
                        const struct assay_key *node)
{
    const struct assay_key *reached = system_array_items(&outcome->reached);

    for (size_t i = 0; i < outcome->reached.len / sizeof(*reached); i++) {
        if (assay_key_equal(&reached[i], node)) {
            return true;
        }
    }
    return false;
}

static void note_absent(void *context, const struct assay_control_peer *peer)
{
    struct outcome *outcome = context;
    struct cli_term term;

    outcome->has_waiting_records |= assay_bytes_equal(
        peer->reason, assay_bytes_of(ASSAY_CONTROL_RECORDS_WAIT));
    const bool is_absent =
        peer->is_static && (peer->state == ASSAY_CONTROL_PEER_AWAY ||
                            peer->state == ASSAY_CONTROL_PEER_DIALLING);

    if (!is_absent || was_reached(outcome, &peer->node)) {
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

/* What the node says of each peer; the last word is its DONE or FAILED. */
static enum cli_exit ask_node(struct cli_context *context,
                              struct cli_client *client, const char *address,
                              struct outcome *outcome)
{
    struct assay_control request = {.type = ASSAY_CONTROL_SYNC,
                                    .as.address = assay_bytes_of(address)};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    enum cli_exit code = cli_client_ask(client, &request);

    if (code == CLI_DONE && cli_is_terminal(stderr) &&
        cli_client_is_silent(client, PATIENCE_MS)) {
        cli_note("Still waiting for the other node. Ctrl-C ends this command, "
                 "but the sync goes on.");
    }
    while (cli_client_more(client, &answer, &code)) {
        if (answer.type != ASSAY_CONTROL_PROGRESS) {
            continue;
        }
        if (context->json) {
            code = print_json(&answer.as.progress);
        } else {
            print_plain(&answer.as.progress);
        }
        note_progress(outcome, &answer.as.progress);
    }
    return code;
}

/* Peers that are absent change no exit code. */
static enum cli_exit sync_through_node(struct cli_context *context,
                                       struct cli_client *client,
                                       const char *address)
{
    struct outcome outcome = {.worst.shares_no_team = false};

    cli_node_names_read(context, &outcome.names);
    enum cli_exit code = ask_node(context, client, address, &outcome);

    if (address == NULL && (code == CLI_DONE || code == CLI_NO)) {
        (void)cli_peers_each(client, note_absent, &outcome);
    }
    if (outcome.has_waiting_records) {
        (void)fflush(stdout);
        cli_note("Other teams' records still wait. See: assay peers");
    }
    if (code == CLI_DONE || code == CLI_NO) {
        (void)cli_absent_tell(context, client, address != NULL);
    }
    if (code == CLI_DONE) {
        code = tell_if_alone(client, &outcome);
    }
    cli_node_names_clear(&outcome.names);
    assay_buffer_clear(&outcome.reached);
    return code;
}

static void write_address(const struct store_known_node *node,
                          char address_out[ADDRESS_SIZE])
{
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_NODE, node->key.bytes, id);
    (void)snprintf(address_out, ADDRESS_SIZE, "%s@%s", id, node->address);
}

/* One room that is away doesn't keep the others' records out. */
static enum cli_exit sync_rooms(const struct cli_context *context,
                                size_t *count_out)
{
    const struct store_known_nodes kept = cli_rooms_to_sync(context);
    char address[ADDRESS_SIZE];
    enum cli_exit worst = CLI_DONE;

    *count_out = 0;
    for (size_t i = 0; i < kept.count; i++) {
        if (kept.list[i].address[0] == '\0') {
            continue;
        }
        write_address(&kept.list[i], address);
        const enum cli_exit code = cli_sync_run_and_print(context, address);

        worst = code > worst ? code : worst;
        ++*count_out;
    }
    free(kept.list);
    return worst;
}

/* address is NULL for all peers, or for all rooms if no node runs. */
static enum cli_exit sync_with(struct cli_context *context,
                               const struct cli_args *args, const char *address)
{
    struct cli_client *client = NULL;
    size_t room_count = 0;
    enum cli_exit code = cli_client_open(context, args, true, &client);

    if (code != CLI_DONE && address != NULL) {
        return cli_sync_run_and_print(context, address);
    }
    if (code != CLI_DONE) {
        code = sync_rooms(context, &room_count);
        if (room_count > 0) {
            return code;
        }
        /* This time it says why no node answers. */
        code = cli_client_open(context, args, false, &client);
    }
    if (code == CLI_DONE) {
        code = sync_through_node(context, client, address);
    }
    cli_client_close(client);
    return code;
}

/* Work that is signed again goes out in a second round. Its result is not
 * printed as JSON, which has one line for each node. */
static enum cli_exit sync_and_renew(struct cli_context *context,
                                    const struct cli_args *args,
                                    const char *address)
{
    enum cli_exit code = sync_with(context, args, address);

    if (code == CLI_DONE && address != NULL) {
        cli_desk_peers_note_synced(context, address);
    }
    if (code != CLI_USAGE && code != CLI_INTERRUPTED) {
        cli_former_ask(context);
    }
    if (code != CLI_USAGE && cli_after_sync(context)) {
        if (context->json && fflush(stdout) == 0) {
            (void)!freopen("/dev/null", "w", stdout);
        }
        code = sync_with(context, args, address);
    }
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct store_known_node node;
    char address[ADDRESS_SIZE];

    if (text == NULL || !fmt_url_begins(assay_bytes_of(text), 0)) {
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
    write_address(&node, address);
    return sync_and_renew(context, args, address);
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
        "NODE@https://HOST/.\n\nIf a node is running for this ledger, the node "
        "does the work; without an address, it syncs with all its peers, dials "
        "the absent ones again, waits three seconds for them, and names the "
        "colleagues and partners that are not connected. If no "
        "node is running, leaving out the address syncs with the remembered "
        "rooms and desk nodes. The exit code is 1 if the ledgers still differ, "
        "and 4 if the node that you name cannot be reached.\n\nIf stricter "
        "terms have made work of a key in this ledger invalid, the command "
        "signs that work again, as drafts, and sends it. It also asks the "
        "sites of former partners for corrections of the checks that are still "
        "in use here.",
    .example = "assay sync node1qxy...@desk.example.org:7117",
    .run = run,
};
