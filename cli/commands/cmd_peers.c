/* SPDX-License-Identifier: Apache-2.0 */
/* assay peers: whom the node of this ledger speaks with. */
#include <stdio.h>
#include <stdlib.h>

#include "../absent.h"
#include "../client.h"
#include "../optional_ledger.h"
#include "../partners/rooms.h"
#include "../peer_list.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "store/teams/peer_state.h"

#define VERSION_SIZE 32

/* Whether the node is asked about its peers for people or for programs. */
struct listing {
    const struct cli_context *context;
    struct fmt_doc doc;
    json_t *list; /* NULL: for people. */
    json_t *refused;
    size_t count;
    struct cli_node_names names;
};

static const char *state_name(uint64_t state)
{
    switch (state) {
    case ASSAY_CONTROL_PEER_AWAY:
        return "away";
    case ASSAY_CONTROL_PEER_DIALLING:
        return "dialling";
    case ASSAY_CONTROL_PEER_OPEN:
        return "open";
    case ASSAY_CONTROL_PEER_ACTIVE:
        return "neighbour";
    case ASSAY_CONTROL_PEER_CLOSING:
        return "closing";
    default:
        return "other";
    }
}

/* The version in "assayd 0.7.0"; false for other programs. A stranger chooses
 * the text, so only digits and dots are taken from it. */
static bool version_of(struct assay_bytes agent, char version_out[VERSION_SIZE])
{
    char text[VERSION_SIZE];

    (void)snprintf(text, sizeof(text), "%.*s", (int)agent.len,
                   agent.len > 0 ? (const char *)agent.data : "");
    return sscanf(text, "assayd %31[0-9.]", version_out) == 1;
}

static struct assay_bytes or_none(struct assay_bytes text)
{
    return text.len > 0 ? text : ASSAY_BYTES_NONE;
}

static void add_json(struct listing *listing,
                     const struct assay_control_peer *peer)
{
    struct fmt_doc *doc = &listing->doc;
    json_t *object = fmt_doc_object(doc);
    char version[VERSION_SIZE];

    fmt_doc_put_word(doc, object, "state", state_name(peer->state));
    fmt_doc_put_id(doc, object, "node", ASSAY_ID_NODE,
                   peer->has_key ? peer->node.bytes : NULL);
    fmt_doc_put_text(doc, object, "at", peer->at);
    fmt_doc_put_bool(doc, object, "is_dialled", peer->is_dialled);
    fmt_doc_put_bool(doc, object, "is_kept", peer->is_static);
    fmt_doc_put_bool(doc, object, "is_synced", peer->is_synced);
    fmt_doc_put_number(doc, object, "connected_s", peer->connected_s);
    fmt_doc_put_number(doc, object, "records_in", peer->records_in);
    fmt_doc_put_number(doc, object, "records_out", peer->records_out);
    fmt_doc_put_number(doc, object, "bytes_in", peer->bytes_in);
    fmt_doc_put_number(doc, object, "bytes_out", peer->bytes_out);
    fmt_doc_put_number(doc, object, "score", peer->score);
    fmt_doc_put_text(doc, object, "agent", peer->agent);
    fmt_doc_put_word(doc, object, "version",
                     version_of(peer->agent, version) ? version : NULL);
    if (peer->heard_s > 0) {
        fmt_doc_put_time(doc, object, "heard", peer->heard_s);
    } else {
        fmt_doc_put_null(doc, object, "heard");
    }
    fmt_doc_put_text(doc, object, "reason", or_none(peer->reason));
    fmt_doc_put_text(doc, object, "why", or_none(peer->why));
    fmt_doc_put_bool(doc, object, "shares_no_team", peer->shares_no_team);
    fmt_doc_put_bool(doc, object, "takes_no_checks", peer->has_unfollowed);
    fmt_doc_add(doc, listing->list, object);
}

static void print_absence(const struct assay_control_peer *peer)
{
    char heard[FMT_TIME_MAX];

    if (peer->why.len > 0) {
        cli_term_entry(stdout, "  reason:", store_peer_text_plain(peer->why));
    }
    if (peer->heard_s > 0) {
        fmt_time_words(peer->heard_s, heard);
        (void)printf("  last heard %s\n", heard);
    } else {
        (void)printf("  never heard\n");
    }
}

/* A web server in front passes on no port. */
static struct assay_bytes without_port_0(struct assay_bytes at)
{
    if (at.len > 2 && memcmp(at.data + at.len - 2, ":0", 2) == 0) {
        at.len -= 2;
    }
    return at;
}

static void print_desks(const struct listing *listing,
                        const struct assay_key *node)
{
    struct assay_bytes name;
    size_t cursor = 0;

    while (cli_node_names_next(&listing->names, node, &cursor, &name)) {
        (void)printf("  desk: ");
        cli_term_line(stdout, name);
    }
}

static bool is_waiting(const struct assay_control_peer *peer)
{
    return assay_bytes_equal(peer->reason,
                             assay_bytes_of(ASSAY_CONTROL_RECORDS_WAIT));
}

static const char *step_words(const struct assay_control_peer *peer)
{
    if (peer->is_comparing) {
        return ", still comparing";
    }
    if (is_waiting(peer)) {
        return ", but other teams' records wait";
    }
    return peer->is_synced && !peer->shares_no_team ? ", in step" : "";
}

static void print_peer(const struct assay_control_peer *peer)
{
    const bool is_away = peer->state == ASSAY_CONTROL_PEER_AWAY;
    char node[ASSAY_ID_TEXT_MAX] = "an unknown node";
    char version[VERSION_SIZE];
    char in[FMT_NUMBER_MAX];
    char out[FMT_NUMBER_MAX];

    if (peer->has_key) {
        assay_id_format(ASSAY_ID_NODE, peer->node.bytes, node);
    }
    fmt_number(peer->records_in, in);
    fmt_number(peer->records_out, out);
    (void)printf("%s\n  %s%s%s, ", node,
                 is_away ? "not connected" : state_name(peer->state),
                 peer->is_static ? ", permanent" : "", step_words(peer));
    if (!is_away) {
        (void)printf("%s records in, %s out, ", in, out);
    }
    cli_term_line(stdout, without_port_0(peer->at));
    if (version_of(peer->agent, version)) {
        (void)printf("  version %s\n", version);
    }
    if (peer->reason.len > 0 && !is_waiting(peer)) {
        print_absence(peer);
    }
    if (peer->shares_no_team) {
        (void)printf("  no team in common, so no records pass. See: assay "
                     "help partner add\n");
    }
    if (peer->has_unfollowed) {
        (void)printf("  takes none of your checks. For another desk's node: "
                     "assay partner add LINK\n  For your own server, with its "
                     "link from \"host invite\": assay desk add LINK\n");
    }
}

static bool was_removed(const struct cli_context *context,
                        const struct assay_key *node)
{
    struct store_ledger *ledger = cli_optional_ledger_open(context);
    struct store_teams desks = {NULL, 0};
    struct store_view *view = NULL;
    bool was = false;

    if (ledger != NULL &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_own_teams(ledger, view, &desks) == ASSAY_OK) {
        for (size_t i = 0; i < desks.count; i++) {
            was |= store_known_nodes_was_removed(view, &desks.ids[i], node);
        }
    }
    store_teams_clear(&desks);
    store_view_end(view);
    store_ledger_close(ledger);
    return was;
}

static void show_refused(struct listing *listing,
                         const struct assay_control_peer *peer)
{
    struct fmt_doc *doc = &listing->doc;
    char node[ASSAY_ID_TEXT_MAX];
    char heard[FMT_TIME_MAX];

    if (listing->list != NULL) {
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put_id(doc, object, "node", ASSAY_ID_NODE, peer->node.bytes);
        fmt_doc_put_text(doc, object, "at", peer->at);
        fmt_doc_put_time(doc, object, "heard", peer->heard_s);
        fmt_doc_add(doc, listing->refused, object);
        return;
    }
    assay_id_format(ASSAY_ID_NODE, peer->node.bytes, node);
    fmt_time_words(peer->heard_s, heard);
    (void)fflush(stdout);
    if (was_removed(listing->context, &peer->node)) {
        cli_note("%s was removed from your desk, and was refused on %s.", node,
                 heard);
        return;
    }
    cli_note("A node at %.*s was refused on %s. To let it connect: assay peer "
             "add %s",
             (int)without_port_0(peer->at).len, (const char *)peer->at.data,
             heard, node);
}

/* These are in the ledger, so they can be shown without a node. */
static void note_kept(const struct cli_context *context)
{
    const struct store_known_nodes kept = cli_rooms_kept(context);
    char node[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < kept.count; i++) {
        if (kept.list[i].address[0] != '\0') {
            cli_note("This ledger reads %s", kept.list[i].address);
        } else {
            assay_id_format(ASSAY_ID_NODE, kept.list[i].key.bytes, node);
            cli_note("May connect: %s", node);
        }
    }
    free(kept.list);
}

static void show(void *context, const struct assay_control_peer *peer)
{
    struct listing *listing = context;

    if (peer->state == ASSAY_CONTROL_PEER_REFUSED) {
        show_refused(listing, peer);
        return;
    }
    listing->count++;
    if (listing->list != NULL) {
        add_json(listing, peer);
    } else {
        struct assay_control_peer shown = *peer;

        if (cli_node_names_has_parted(&listing->names, &peer->node)) {
            shown.why = assay_bytes_of("its desk has ended the partnership");
        }
        print_peer(&shown);
        print_desks(listing, &peer->node);
    }
}

static enum cli_exit list(const struct cli_context *context,
                          struct cli_client *client, struct listing *listing)
{
    enum cli_exit code = cli_peers_await(client, NULL);

    if (code == CLI_DONE && !context->json) {
        cli_node_names_read(context, &listing->names);
    }
    if (code == CLI_DONE) {
        code = cli_peers_each(client, show, listing);
    }
    cli_node_names_clear(&listing->names);
    return code;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct listing listing = {.context = context};
    struct cli_client *client = NULL;
    enum cli_exit code = cli_client_open(context, args, false, &client);

    if (!context->json) {
        note_kept(context);
    }
    if (code != CLI_DONE) {
        return code;
    }
    if (context->json) {
        listing.list = fmt_doc_list(&listing.doc);
        listing.refused = fmt_doc_list(&listing.doc);
    }
    code = list(context, client, &listing);
    const bool has_absent = code == CLI_DONE && !context->json &&
                            cli_absent_tell(context, client, false) > 0;

    cli_client_close(client);
    if (context->json && code == CLI_DONE) {
        json_t *document = fmt_doc_begin(&listing.doc, "assay-peers/1");

        fmt_doc_put(&listing.doc, document, "peers", listing.list);
        fmt_doc_put(&listing.doc, document, "refused_nodes", listing.refused);
        code = cli_doc_print(&listing.doc, document);
    } else if (context->json) {
        json_decref(listing.list);
        json_decref(listing.refused);
    } else if (code == CLI_DONE && listing.count == 0 && !has_absent) {
        cli_note("No peers are connected or configured. To add one: assay peer "
                 "add NODE@HOST:PORT");
    }
    return code == CLI_DONE && listing.count == 0 ? CLI_NO : code;
}

static const struct cli_option options[] = {CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_peers = {
    .name = "peers",
    .expects_damage = true,
    .team = CLI_TEAM_NEEDLESS,
    .summary = "List connected and configured peers.",
    .arguments = "",
    .options = options,
    .details =
        "A peer is \"in step\" if it has all records that this ledger has for "
        "it, and no record or correction of another team is still to come. "
        "These may wait for the next day's named-quota. If the ledger has "
        "grown, the node first compares again, "
        "which the command awaits for two seconds at most.",
    .example = "assay peers",
    .run = run,
};
