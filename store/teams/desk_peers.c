/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_peers.h"

#include "../keys/node_key.h"
#include "access_entries.h"
#include "follows.h"
#include "grants.h"
#include "hosted.h"
#include "known_nodes.h"
#include "protocol/rules/holding.h"

/* The text of an entry is the node, the member, whether the place may be
 * private, and the place. Its name is the hash of the first two. An entry for
 * syncs is named by its node, and has only the place. */
#define MEMBER_AT ASSAY_KEY_SIZE
#define PRIVATE_AT (MEMBER_AT + ASSAY_KEY_SIZE)
#define PLACE_AT (PRIVATE_AT + 1)

static struct store_access entry_of(const struct store_desk_peer *peer)
{
    struct store_access synced = {.sort = STORE_ACCESS_SYNCED};
    uint8_t both[PRIVATE_AT];

    if (peer->is_for_sync) {
        memcpy(synced.name.hash, peer->node.bytes, ASSAY_KEY_SIZE);
        return synced;
    }
    memcpy(both, peer->node.bytes, ASSAY_KEY_SIZE);
    memcpy(both + MEMBER_AT, peer->member.bytes, ASSAY_KEY_SIZE);
    return store_access_named(STORE_ACCESS_DESK_PEER,
                              (struct assay_bytes){both, sizeof(both)});
}

static bool shares_desk(struct store_ledger *ledger, struct store_view *view,
                        const struct assay_key *node)
{
    const struct store_teams none = {NULL, 0};
    struct store_teams followed = {NULL, 0};
    struct store_teams own = {NULL, 0};
    struct store_key_info self;
    const bool has_self = store_node_key_find(ledger, &self) == ASSAY_OK;
    bool shares = false;
    enum assay_err err = store_own_teams(ledger, view, &own);

    if (err == ASSAY_OK) {
        err = store_followed_teams(ledger, view, &none, 0, &followed);
    }
    for (size_t i = 0; err == ASSAY_OK && !shares && i < followed.count; i++) {
        const struct assay_id *team = &followed.ids[i];

        shares = store_team_has_node(view, team, node) &&
                 (store_teams_have(&own, team) ||
                  (has_self && store_team_has_node(view, team, &self.key)));
    }
    store_teams_clear(&followed);
    store_teams_clear(&own);
    return shares;
}

enum assay_err store_desk_peers_put(struct store_batch *batch,
                                    const struct store_desk_peer *peer)
{
    uint8_t text[PLACE_AT + ASSAY_ADDRESS_MAX];
    const size_t place_len = strlen(peer->place);

    memcpy(text, peer->node.bytes, ASSAY_KEY_SIZE);
    memcpy(text + MEMBER_AT, peer->member.bytes, ASSAY_KEY_SIZE);
    text[PRIVATE_AT] = peer->allows_private;
    memcpy(text + PLACE_AT, peer->place, place_len);
    struct store_access access = entry_of(peer);

    access.team = peer->team;
    access.until_s = UINT64_MAX;
    access.text = peer->is_for_sync
                      ? assay_bytes_of(peer->place)
                      : (struct assay_bytes){text, PLACE_AT + place_len};
    return store_access_put(batch, &access);
}

enum assay_err store_desk_peers_next(struct store_view *view,
                                     struct assay_id *cursor,
                                     struct store_desk_peer *peer_out)
{
    struct store_access access = {.sort = STORE_ACCESS_DESK_PEER,
                                  .name = *cursor};
    const enum assay_err err = store_access_next(view, 0, &access);
    const struct assay_bytes text = access.text;
    struct store_access synced = {.sort = STORE_ACCESS_SYNCED, .name = *cursor};

    if (store_access_next(view, 0, &synced) == ASSAY_OK &&
        synced.text.len <= ASSAY_ADDRESS_MAX &&
        (err == ASSAY_E_NOT_FOUND ||
         memcmp(synced.name.hash, access.name.hash, ASSAY_ID_SIZE) < 0)) {
        *cursor = synced.name;
        *peer_out = (struct store_desk_peer){.is_for_sync = true};
        memcpy(peer_out->node.bytes, synced.name.hash, ASSAY_KEY_SIZE);
        memcpy(peer_out->place, synced.text.data, synced.text.len);
        return ASSAY_OK;
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (text.len < PLACE_AT || text.len > PLACE_AT + ASSAY_ADDRESS_MAX) {
        return ASSAY_E_CORRUPT;
    }
    *cursor = access.name;
    *peer_out = (struct store_desk_peer){
        .allows_private = text.data[PRIVATE_AT] != 0, .team = access.team};
    memcpy(peer_out->node.bytes, text.data, ASSAY_KEY_SIZE);
    memcpy(peer_out->member.bytes, text.data + MEMBER_AT, ASSAY_KEY_SIZE);
    memcpy(peer_out->place, text.data + PLACE_AT, text.len - PLACE_AT);
    return ASSAY_OK;
}

enum assay_err store_desk_peers_remove(struct store_batch *batch,
                                       const struct store_desk_peer *peer)
{
    const struct store_access access = entry_of(peer);

    return assay_allow_not_found(store_access_remove(batch, &access));
}

enum assay_err store_desk_peers_move(struct store_batch *batch,
                                     const char *place,
                                     const struct assay_key *only_node,
                                     const struct store_desk_peer *to)
{
    struct assay_id cursor = {{0}};
    struct store_desk_peer peer;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_desk_peers_next(store_batch_view(batch), &cursor, &peer);
        if (err != ASSAY_OK || strcmp(peer.place, place) != 0 ||
            (only_node != nullptr && !assay_key_equal(&peer.node, only_node))) {
            continue;
        }
        err = store_desk_peers_remove(batch, &peer);
        peer.node = to->node;
        memcpy(peer.place, to->place, sizeof(peer.place));
        err = err == ASSAY_OK ? store_desk_peers_put(batch, &peer) : err;
    }
    return assay_allow_not_found(err);
}

enum assay_err store_desk_peers_forget(struct store_batch *batch,
                                       const struct assay_key *node)
{
    struct assay_id cursor = {{0}};
    struct store_desk_peer peer;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_desk_peers_next(store_batch_view(batch), &cursor, &peer);
        if (err == ASSAY_OK && assay_key_equal(&peer.node, node)) {
            err = store_desk_peers_remove(batch, &peer);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_desk_peers_forget_request(struct store_batch *batch,
                                               const struct assay_id *team,
                                               const struct assay_key *key)
{
    struct assay_id cursor = {{0}};
    struct store_desk_peer peer;
    enum assay_err err = ASSAY_OK;

    if (store_team_newest_grant(store_batch_view(batch), team, key) != NULL) {
        return ASSAY_OK;
    }
    while (err == ASSAY_OK) {
        err = store_desk_peers_next(store_batch_view(batch), &cursor, &peer);
        if (err == ASSAY_OK && assay_id_equal(&peer.team, team) &&
            assay_key_equal(&peer.member, key)) {
            err = store_desk_peers_remove(batch, &peer);
        }
    }
    return assay_allow_not_found(err);
}

bool store_desk_peer_is_invited(const struct store_desk_peer *peer)
{
    return !assay_key_equal(&peer->member, &(struct assay_key){{0}});
}

bool store_desk_peer_is_in_force(struct store_ledger *ledger,
                                 struct store_view *view,
                                 const struct store_desk_peer *peer)
{
    if (store_desk_peer_is_invited(peer)) {
        return store_team_newest_grant(view, &peer->team, &peer->member) !=
               NULL;
    }
    return (store_hosted_has(view, &peer->team) &&
            !store_known_nodes_was_removed(view, &peer->team, &peer->node)) ||
           shares_desk(ledger, view, &peer->node);
}
