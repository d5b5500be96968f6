/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_peers.h"

#include "../desk_nodes.h"
#include "../optional_ledger.h"
#include "protocol/rules/holding.h"
#include "store/teams/desk_peers.h"
#include "store/teams/known_nodes.h"
#include "store/write/batch_end.h"
#include "system/array.h"

#include <stdio.h>
#include <stdlib.h>

static bool read_address(const char *address, struct store_desk_peer *peer)
{
    const size_t len = strcspn(address, "@");

    return address[len] == '@' &&
           assay_desk_parse_node(
               (struct assay_bytes){(const uint8_t *)address, len},
               &peer->node) &&
           snprintf(peer->place, sizeof(peer->place), "%s", address + len + 1) <
               (int)sizeof(peer->place);
}

static enum assay_err put(const struct cli_context *context,
                          const struct store_desk_peer *peer)
{
    struct store_ledger *ledger = cli_optional_ledger_write(context);
    struct store_batch *batch = NULL;

    if (ledger == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_batch_begin(ledger, context->now_s, &batch);

    if (err == ASSAY_OK) {
        err = store_batch_end(batch, store_desk_peers_put(batch, peer));
    }
    store_ledger_close(ledger);
    return err;
}

enum cli_peer_memory cli_desk_peers_remember(const struct cli_context *context,
                                             const char *address)
{
    struct store_desk_peer peer = {.allows_private = true};

    if (!read_address(address, &peer) || put(context, &peer) != ASSAY_OK) {
        return CLI_PEER_NOT_NOTED;
    }
    return cli_desk_peers_have(context, &peer.node, true) ? CLI_PEER_REMEMBERED
                                                          : CLI_PEER_NOTED;
}

void cli_desk_peers_note_synced(const struct cli_context *context,
                                const char *address)
{
    struct store_ledger *ledger = cli_optional_ledger_write(context);
    struct store_desk_peer peer = {.is_for_sync = true};
    struct store_batch *batch = NULL;

    if (ledger == NULL || !read_address(address, &peer)) {
        store_ledger_close(ledger);
        return;
    }
    const bool is_own = store_known_nodes_is_own(ledger, &peer.node);
    struct store_known_node room = {.key = peer.node};
    enum assay_err err = store_batch_begin(ledger, context->now_s, &batch);

    memcpy(room.address, peer.place, sizeof(room.address));
    if (err == ASSAY_OK) {
        err = store_known_nodes_move(batch, peer.place, nullptr, room);
    }
    if (err == ASSAY_OK && is_own) {
        err = store_desk_peers_move(batch, peer.place, nullptr, &peer);
    }
    if (err == ASSAY_OK && is_own) {
        err = store_desk_peers_put(batch, &peer);
    }
    (void)!store_batch_end(batch, err);
    store_ledger_close(ledger);
}

static enum assay_err add_tie(void *sync, const struct store_tie *tie)
{
    char place[ASSAY_ADDRESS_MAX + 1];

    if (tie->sort != STORE_TIE_ALLY && assay_address_is_right(tie->address)) {
        (void)snprintf(place, sizeof(place), "%.*s", (int)tie->address.len,
                       (const char *)tie->address.data);
        cli_sync_add(sync, &tie->node, place);
    }
    return ASSAY_OK;
}

void cli_desk_peers_add_all(const struct cli_context *context, bool with_ties,
                            struct cli_sync *sync)
{
    struct store_ledger *ledger = cli_optional_ledger_open(context);
    struct store_known_nodes others = {NULL, 0};
    struct store_teams desks = {NULL, 0};
    struct assay_buffer list = {};
    struct store_view *view = NULL;

    if (ledger != NULL &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_own_teams(ledger, view, &desks) == ASSAY_OK &&
        store_known_nodes_add_kept(view, &others) == ASSAY_OK) {
        (void)!store_known_nodes_add_remembered(ledger, view, &others);
    }
    for (size_t i = 0; i < desks.count; i++) {
        cli_desk_nodes_list(ledger, view, &desks.ids[i], &list);
    }
    cli_desk_nodes_strike(&list, &(struct assay_key){{0}});
    const struct cli_desk_node *nodes = system_array_items(&list);

    for (size_t i = 0; i < list.len / sizeof(*nodes); i++) {
        cli_sync_add(sync, &nodes[i].key, nodes[i].place);
    }
    /* A laptop leaves other desks to its server. */
    if (with_ties && desks.count > 0 && sync->addresses.len == 0) {
        (void)!store_ties_walk_all(view, &desks, add_tie, sync);
    }
    for (size_t i = 0; i < others.count; i++) {
        cli_sync_add(sync, &others.list[i].key, others.list[i].address);
    }
    assay_buffer_clear(&list);
    free(others.list);
    store_teams_clear(&desks);
    store_view_end(view);
    store_ledger_close(ledger);
}

bool cli_desk_peers_have(const struct cli_context *context,
                         const struct assay_key *node, bool must_be_in_force)
{
    struct store_ledger *ledger = cli_optional_ledger_open(context);
    struct store_view *view = NULL;
    struct store_desk_peer peer;
    struct assay_id cursor = {{0}};
    bool has = false;

    if (ledger != NULL &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK) {
        while (!has &&
               store_desk_peers_next(view, &cursor, &peer) == ASSAY_OK) {
            has = assay_key_equal(&peer.node, node) &&
                  (!must_be_in_force ||
                   store_desk_peer_is_in_force(ledger, view, &peer));
        }
    }
    store_view_end(view);
    store_ledger_close(ledger);
    return has;
}
