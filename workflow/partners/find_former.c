/* SPDX-License-Identifier: Apache-2.0 */
/* Whose corrections the ledger has to look after. */
#include "ask_former.h"

#include "protocol/rules/holding.h"
#include "store/handle.h"
#include "store/keys/node_key.h"
#include "store/teams/hosted.h"
#include "store/teams/own_teams_cache.h"
#include "store/view_rules.h"
#include "system/array.h"

/* A member's laptop gets the proofs from its desk's server, whose operator
 * decides whether to ask. */
static bool has_server_elsewhere(struct store_view *view,
                                 const struct assay_id *desk)
{
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    struct store_key_info own;
    const bool has_key =
        store_node_key_find(store_view_ledger(view), &own) == ASSAY_OK;

    while (store_hosted_address(view).len == 0 &&
           store_view_validity(view, &validity) == ASSAY_OK &&
           assay_desk_next(store_view_logs(view), validity, desk, &node) ==
               ASSAY_OK) {
        const bool is_this_node =
            has_key && assay_key_equal(&node.key, &own.key);

        if (!is_this_node && assay_desk_address(&node.record).len > 0) {
            return true;
        }
    }
    return false;
}

static bool is_laptop(struct store_view *view, const struct store_teams *own)
{
    size_t count = 0;

    while (count < own->count && has_server_elsewhere(view, &own->ids[count])) {
        count++;
    }
    return count > 0 && count == own->count;
}

/* A refused node is no source. Nor is one that is away, unless it is dialled,
 * since it may have been removed. */
static bool is_source(const struct store_peer_state *peer)
{
    return peer->reason == STORE_PEER_CONNECTED ||
           (peer->is_dialled && !store_peer_refuses(peer->reason));
}

static bool has_room(const struct store_known_nodes *kept,
                     const struct assay_key *node)
{
    for (size_t i = 0; i < kept->count; i++) {
        if (assay_key_equal(&kept->list[i].key, node)) {
            return kept->list[i].address[0] != '\0';
        }
    }
    return false;
}

static enum assay_err find(struct store_ledger *ledger, struct store_view *view,
                           struct partners_formers *found)
{
    const struct store_peer_states *peers = &found->peers;
    enum assay_err err = store_own_teams_cached(ledger, view, &found->own);

    if (err != ASSAY_OK || is_laptop(view, &found->own)) {
        return err;
    }
    err = store_peer_states_read(ledger, &found->peers);
    if (err == ASSAY_OK) {
        err = store_known_nodes_add_kept(view, &found->kept);
    }
    for (size_t i = 0; peers->is_running && i < peers->count; i++) {
        found->has_other_source |=
            is_source(&peers->list[i]) &&
            !has_room(&found->kept, &peers->list[i].node);
    }
    return err == ASSAY_OK
               ? store_former_list(view, &found->own, peers, &found->teams)
               : err;
}

enum assay_err partners_former_find(struct store_ledger *ledger, uint64_t now_s,
                                    struct partners_formers *found)
{
    struct store_former_state state = {};
    struct assay_buffer others = {};
    struct store_view *view = nullptr;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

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
    store_peer_states_clear(&found->peers);
    free(found->kept.list);
    *found = (struct partners_formers){};
}
