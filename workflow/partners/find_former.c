/* SPDX-License-Identifier: Apache-2.0 */
/* Whose corrections the ledger has to look after. */
#include "ask_former.h"

#include "protocol/rules/holding.h"
#include "store/handle.h"
#include "store/keys/node_key.h"
#include "store/teams/hosted.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/suppliers.h"
#include "store/view_rules.h"
#include "system/array.h"

#include <stdio.h>

/* The address of a desk's server, if that is another node; or none. */
static struct assay_bytes server_elsewhere(struct store_view *view,
                                           const struct assay_id *desk)
{
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    struct assay_bytes address = ASSAY_BYTES_NONE;
    struct store_key_info own;
    const bool has_key =
        store_node_key_find(store_view_ledger(view), &own) == ASSAY_OK;

    while (store_view_validity(view, &validity) == ASSAY_OK &&
           assay_desk_next(store_view_logs(view), validity, desk, &node) ==
               ASSAY_OK) {
        const bool is_this_node =
            has_key && assay_key_equal(&node.key, &own.key);

        if (!is_this_node && assay_desk_address(&node.record).len > 0) {
            address = assay_desk_address(&node.record);
        }
    }
    return address;
}

/* A laptop gets the proofs from its desks' server, whose operator decides
 * whether to ask. */
static void find_server(struct store_view *view, struct partners_formers *found)
{
    struct partners_path server = {.allows_private = true};
    char id[ASSAY_ID_TEXT_MAX];

    for (size_t i = 0; i < found->own.count; i++) {
        const struct assay_id *desk = &found->own.ids[i];
        const struct assay_bytes address = server_elsewhere(view, desk);

        if (address.len == 0 || store_hosted_address(view).len > 0) {
            return;
        }
        assay_id_format(ASSAY_ID_TEAM, desk->hash, id);
        (void)snprintf(server.room, sizeof(server.room),
                       "%.*s" STORE_DESKS_FOLDER "%s/", (int)address.len,
                       (const char *)address.data, id);
    }
    found->server = server;
}

static bool is_comparing(const struct partners_formers *found,
                         const struct store_peer_states *peers,
                         const struct store_known_node *node)
{
    const struct store_supplier *all = system_array_items(&found->suppliers);
    const enum store_peer_reason reason =
        store_peer_states_get(peers, &node->key).reason;

    for (size_t i = 0; i < found->suppliers.len / sizeof(*all); i++) {
        if (assay_key_equal(&all[i].node, &node->key)) {
            return false;
        }
    }
    return node->address[0] != '\0' &&
           (reason == STORE_PEER_NEVER_TRIED || reason == STORE_PEER_CONNECTED);
}

static enum assay_err find(struct store_ledger *ledger, struct store_view *view,
                           struct partners_formers *found)
{
    struct store_peer_states peers = {};
    enum assay_err err = store_own_teams_cached(ledger, view, &found->own);

    if (err == ASSAY_OK) {
        find_server(view, found);
        err = store_peer_states_read(ledger, &peers);
    }
    if (err == ASSAY_OK) {
        err = store_known_nodes_add_kept(view, &found->kept);
    }
    for (size_t i = 0; i < found->kept.count; i++) {
        found->is_comparing |=
            is_comparing(found, &peers, &found->kept.list[i]);
    }
    if (err == ASSAY_OK) {
        err = store_former_list(view, &found->own, &peers, &found->teams);
    }
    store_peer_states_clear(&peers);
    return err;
}

enum assay_err partners_former_find(struct store_ledger *ledger, uint64_t now_s,
                                    struct partners_formers *found)
{
    struct store_former_state state = {};
    struct assay_buffer others = {};
    struct store_view *view = nullptr;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    store_suppliers_load(ledger, now_s, &found->suppliers);
    if (err == ASSAY_OK) {
        err = find(ledger, view, found);
    }
    while (err == ASSAY_OK &&
           (err = store_former_state_next(view, &state)) == ASSAY_OK) {
        if (store_former_in(&found->teams, &state.team) == nullptr) {
            SYSTEM_ARRAY_ADD(&others, state.team);
        }
    }
    store_view_end(view);
    const struct assay_id *teams = system_array_items(&others);

    err = assay_allow_not_found(err);
    for (size_t i = 0; err == ASSAY_OK && i < others.len / sizeof(*teams);
         i++) {
        err = store_former_state_remove(ledger, now_s, &teams[i]);
    }
    assay_buffer_clear(&others);
    return err;
}

void partners_formers_clear(struct partners_formers *found)
{
    assay_buffer_clear(&found->teams);
    store_teams_clear(&found->own);
    assay_buffer_clear(&found->suppliers);
    free(found->kept.list);
    *found = (struct partners_formers){};
}
