/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A room may be given by its address alone. Only its certificate then proves
 * the ids of its node and teams, so it needs https://, or --allow-private in
 * the user's own network. The address of a team's page trusts only that team.
 */
#include "rooms.h"

#include "../optional_ledger.h"
#include "../report.h"
#include "../terminal/term.h"
#include "../write/confirm.h"
#include "formats/text/shell.h"
#include "formats/url/claim_page.h"
#include "store/teams/trust.h"
#include "store/url/split.h"

#include <stdlib.h>

static struct assay_id team_at(const json_t *teams, size_t index)
{
    struct assay_id team = {{0}};

    (void)fmt_doc_id(json_array_get(teams, index), "id", ASSAY_ID_TEAM,
                     team.hash);
    return team;
}

static enum cli_exit offer(const struct cli_args *args, const json_t *teams)
{
    struct cli_term term;

    cli_note("The room names these teams. Their verdicts will count in your "
             "ledger, and in its own room:");
    cli_term_open(&term, stderr, NULL);
    for (size_t i = 0; i < json_array_size(teams); i++) {
        const struct assay_id team = team_at(teams, i);
        const json_t *name = json_object_get(json_array_get(teams, i), "name");

        cli_put_id(&term, CLI_DIM, ASSAY_ID_TEAM, team.hash, ASSAY_ID_TEXT_MAX);
        cli_put(&term, CLI_PLAIN, " ");
        cli_put_text(&term, CLI_PLAIN, assay_bytes_of(json_string_value(name)),
                     CLI_LINE);
        cli_end(&term);
    }
    cli_term_close(&term);
    cli_note("When you sync, the room's node can also copy the published "
             "records in your ledger, but no drafts.");
    return cli_confirm_asks(args) ? cli_confirm_ask() : CLI_DONE;
}

/* A room that has a new node must not keep its old one. */
static enum assay_err replace_node(struct store_batch *batch,
                                   const struct store_known_node *node)
{
    const enum assay_err err =
        store_known_nodes_move(batch, node->address, nullptr, *node);

    return err == ASSAY_OK ? store_known_nodes_keep(batch, node) : err;
}

static enum cli_exit save(struct cli_context *context, const json_t *teams,
                          const struct store_known_node *node)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_open_or_make(context);

    if (code == CLI_DONE) {
        code = cli_context_batch(context, &batch);
    }
    for (size_t i = 0; code == CLI_DONE && i < json_array_size(teams); i++) {
        const struct assay_id team = team_at(teams, i);

        if (!store_trust_has(store_batch_view(batch), &team)) {
            code = cli_context_err(context, store_trust_add(batch, &team));
        }
    }
    if (code == CLI_DONE && node->address[0] != '\0') {
        code = cli_context_err(context, replace_node(batch, node));
    }
    return cli_context_batch_end(context, batch, code);
}

/* A room can name any node, and must not take another room's place that way.
 * The desks of one host share a node. */
static enum cli_exit check_node_is_free(const struct cli_context *context,
                                        const struct store_known_node *node)
{
    const struct store_known_nodes kept = cli_rooms_kept(context);
    const struct assay_bytes site =
        store_url_site(assay_bytes_of(node->address));
    enum cli_exit code = CLI_DONE;

    for (size_t i = 0; i < kept.count; i++) {
        const char *other = kept.list[i].address;

        if (assay_key_equal(&kept.list[i].key, &node->key) &&
            other[0] != '\0' &&
            !assay_bytes_equal(store_url_site(assay_bytes_of(other)), site)) {
            cli_report("that room names the same node as %s, which this ledger "
                       "already syncs from. To use the new address instead, "
                       "first run: assay peer remove %s",
                       other, fmt_shell_word(other).text);
            code = CLI_REFUSED;
        }
    }
    free(kept.list);
    return code;
}

enum cli_exit cli_rooms_add(struct cli_context *context,
                            const struct cli_args *args,
                            struct store_known_node *node_out)
{
    struct cli_link link = {.context = context};
    struct partners_room room = {.teams = NULL};
    struct store_known_node node = {.allows_private =
                                        cli_args_has(args, "allow-private")};
    enum cli_exit code = cli_link_read_room(&link, args, &room);
    const struct assay_bytes address = assay_bytes_of(link.link.room);

    if (code != CLI_DONE) {
        return code;
    }
    if (node_out != NULL && cli_rooms_find(context, link.link.room, node_out)) {
        json_decref(room.teams); /* The old address of a room that has moved. */
        return CLI_DONE;
    }
    if (room.has_node && assay_address_is_right(address)) {
        node.key = room.node;
        memcpy(node.address, address.data, address.len);
        code = check_node_is_free(context, &node);
    } else if (node_out != NULL) {
        cli_report("no node answers for %s. It may be a static site or a "
                   "mirror. Ask its desk for the address of its server.",
                   link.link.room);
        code = CLI_ENVIRONMENT;
    }
    if (code == CLI_DONE) {
        code = offer(args, room.teams);
    }
    if (code == CLI_DONE) {
        code = save(context, room.teams, &node);
    }
    if (code == CLI_DONE && node_out != NULL) {
        *node_out = node;
    } else if (code == CLI_DONE) {
        cli_note("To fetch their records: assay sync%s",
                 room.has_node ? "" : " NODE@HOST:PORT");
    }
    json_decref(room.teams);
    return code;
}

struct store_known_nodes cli_rooms_kept(const struct cli_context *context)
{
    struct store_known_nodes kept = {NULL, 0};
    struct store_ledger *ledger = cli_optional_ledger_open(context);
    struct store_view *view = NULL;

    if (ledger == NULL ||
        store_view_begin(ledger, STORE_NOW, &view) != ASSAY_OK ||
        store_known_nodes_add_kept(view, &kept) != ASSAY_OK) {
        kept.count = 0;
    }
    store_view_end(view);
    store_ledger_close(ledger);
    return kept;
}

static bool find_address(const struct store_known_nodes *kept,
                         struct assay_bytes room,
                         struct store_known_node *node_out)
{
    for (size_t i = 0; i < kept->count; i++) {
        if (assay_bytes_equal(assay_bytes_of(kept->list[i].address), room)) {
            *node_out = kept->list[i];
            return true;
        }
    }
    return false;
}

bool cli_rooms_find(const struct cli_context *context, const char *url,
                    struct store_known_node *node_out)
{
    struct partners_link link = {.is_local = false};

    if (partners_link_cut(&link, url) != PARTNERS_OK) {
        return false;
    }
    const struct store_known_nodes kept = cli_rooms_kept(context);
    struct assay_bytes room = assay_bytes_of(link.room);
    const bool is_found =
        find_address(&kept, room, node_out) ||
        (fmt_room_drop_language(&room) && find_address(&kept, room, node_out));

    free(kept.list);
    return is_found;
}
