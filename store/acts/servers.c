/* SPDX-License-Identifier: Apache-2.0 */
#include "servers.h"

#include "../handle.h"
#include "../keys/node_key.h"
#include "../teams/grants.h"
#include "../teams/hosted.h"
#include "admit.h"
#include "protocol/kinds/roster.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

/* How surely a node is its desk's server. */
enum rank { BY_MEMBER, BY_ROOT, HOSTING, WITH_ADDRESS };

static enum rank rank_of(struct store_view *view,
                         const struct assay_desk_node *node)
{
    struct assay_key member;

    if (assay_desk_address(&node->record).len > 0) {
        return WITH_ADDRESS;
    }
    return node->by->is_root &&
                   !store_admission_carried_for(view, node, &member)
               ? BY_ROOT
               : BY_MEMBER;
}

static bool is_own(const struct assay_desk_node *node,
                   const struct assay_key *own)
{
    return own != nullptr && assay_key_equal(&node->key, own);
}

static enum assay_err find_own_rank(struct store_view *view,
                                    const struct assay_id *team,
                                    const struct assay_key *own,
                                    enum rank *rank_out)
{
    /* Inviting a colleague makes no server of a laptop. */
    struct assay_id for_invitations = {};
    const bool only_invites =
        store_hosted_only_invites(view, team, &for_invitations);
    struct assay_desk_node node = {};
    enum assay_err err;

    *rank_out =
        store_hosted_has(view, team) && !only_invites ? HOSTING : BY_MEMBER;
    while ((err = store_team_next_node(view, team, &node)) == ASSAY_OK) {
        if (is_own(&node, own) &&
            !assay_id_equal(&node.record.id, &for_invitations) &&
            rank_of(view, &node) > *rank_out) {
            *rank_out = rank_of(view, &node);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_servers_list(struct store_view *view,
                                  const struct assay_id *team,
                                  const struct assay_key *own,
                                  struct assay_buffer *servers)
{
    struct assay_desk_node node = {};
    enum rank own_rank;
    enum assay_err err = find_own_rank(view, team, own, &own_rank);

    /* Of several servers with an address, each stands in for the others. */
    while (err == ASSAY_OK && own_rank != WITH_ADDRESS &&
           (err = store_team_next_node(view, team, &node)) == ASSAY_OK) {
        const enum rank rank = rank_of(view, &node);
        const struct store_server server = {node.key, rank == WITH_ADDRESS,
                                            rank == own_rank};

        if (rank >= own_rank && !is_own(&node, own)) {
            SYSTEM_ARRAY_ADD(servers, server);
        }
    }
    err = assay_allow_not_found(err);
    return err == ASSAY_OK ? assay_buffer_err(servers) : err;
}

enum assay_err store_servers_read(struct store_view *view,
                                  const struct assay_id *team,
                                  struct store_servers *servers)
{
    struct store_ledger *ledger = store_view_ledger(view);
    struct store_key_info own;
    const bool has_key = store_node_key_find(ledger, &own) == ASSAY_OK;
    const enum assay_err err = store_servers_list(
        view, team, has_key ? &own.key : nullptr, &servers->list);

    return err == ASSAY_OK ? store_peer_states_read(ledger, &servers->peers)
                           : err;
}

void store_servers_clear(struct store_servers *servers)
{
    assay_buffer_clear(&servers->list);
    store_peer_states_clear(&servers->peers);
}

bool store_servers_dials(const struct store_servers *servers,
                         const struct store_server *server)
{
    return server->is_announced ||
           store_peer_states_get(&servers->peers, &server->key).is_dialled;
}

bool store_servers_are_away(const struct store_servers *servers)
{
    const struct store_server *list = system_array_items(&servers->list);
    bool has_server = false;
    bool is_connected = false;

    for (size_t i = 0; i < servers->list.len / sizeof(*list); i++) {
        if (store_servers_dials(servers, &list[i])) {
            has_server = true;
            is_connected |=
                store_peer_states_get(&servers->peers, &list[i].key).reason ==
                STORE_PEER_CONNECTED;
        }
    }
    return servers->peers.is_running && has_server && !is_connected;
}
