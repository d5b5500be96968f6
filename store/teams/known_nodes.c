/* SPDX-License-Identifier: Apache-2.0 */
#include "known_nodes.h"

#include "../local.h"
#include "../log.h"
#include "access_entries.h"
#include "contact_nodes.h"
#include "desk_peers.h"
#include "grants.h"
#include "hosted.h"
#include "moves.h"
#include "own_teams_cache.h"
#include "protocol/gossip_limits.h"
#include "protocol/rules/holding.h"
#include "restored.h"
#include "system/array.h"

struct search {
    struct store_view *view;
    struct store_known_nodes *nodes;
    bool is_for_ally;
    bool has_left; /* Its nodes would refuse us, so none gets an address. */
    uint32_t alliances;          /* Of the nodes that are added. */
    struct assay_buffer keepers; /* Of ids: the alliances that list a desk. */
};

bool store_known_nodes_is_private(struct store_view *view,
                                  const struct assay_id *team)
{
    struct store_access access = {.sort = STORE_ACCESS_PRIVATE, .name = *team};

    return store_access_find(view, 0, &access) == ASSAY_OK;
}

/* Any team can give any node an address, so none replaces another. */
static enum assay_err add(const struct search *search,
                          const struct assay_key *key,
                          struct assay_bytes address, bool allows_private)
{
    struct store_known_nodes *nodes = search->nodes;
    bool is_there = false;
    struct store_known_node made = {.key = *key,
                                    .is_only_ally = search->is_for_ally,
                                    .alliances = search->alliances};

    if (address.data != NULL && !search->has_left &&
        assay_address_is_right(address)) {
        memcpy(made.address, address.data, address.len);
        made.allows_private = allows_private;
    }
    for (size_t i = 0; i < nodes->count; i++) {
        struct store_known_node *node = &nodes->list[i];

        if (!assay_key_equal(&node->key, key)) {
            continue;
        }
        node->is_only_ally &= made.is_only_ally;
        node->alliances |= made.alliances;
        made.is_only_ally = node->is_only_ally;
        made.alliances = node->alliances;
        if (node->address[0] == '\0') {
            *node = made;
        }
        if (made.address[0] == '\0' ||
            strcmp(node->address, made.address) == 0) {
            node->allows_private |= made.allows_private;
            is_there = true;
        }
    }
    return is_there ? ASSAY_OK
                    : SYSTEM_ARRAY_PUSH(nodes->list, nodes->count, &made);
}

static enum assay_err add_desk_nodes(const struct search *search,
                                     const struct assay_id *team,
                                     bool needs_address, bool allows_private)
{
    const size_t before = search->nodes->count;
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    enum assay_err err = store_view_validity(search->view, &validity);

    while (err == ASSAY_OK &&
           search->nodes->count - before < STORE_TEAM_NODES_MAX) {
        err = assay_desk_next(store_view_logs(search->view), validity, team,
                              &node);
        if (err != ASSAY_OK) {
            break;
        }
        const struct assay_bytes address = assay_desk_address(&node.record);

        if (address.data != NULL || !needs_address) {
            err = add(search, &node.key, address, allows_private);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_contact_nodes(const struct search *search,
                                        const struct assay_id *team,
                                        bool allows_private)
{
    struct assay_id cursor = {{0}};
    struct store_contact_node node;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < STORE_TEAM_NODES_MAX; i++) {
        err = store_contact_nodes_next(search->view, team, &cursor, &node);
        if (err == ASSAY_OK) {
            err = add(search, &node.node, node.address, allows_private);
        }
    }
    return assay_allow_not_found(err);
}

bool store_known_nodes_was_removed(struct store_view *view,
                                   const struct assay_id *team,
                                   const struct assay_key *key)
{
    const struct assay_log_view *logs = store_view_logs(view);
    struct assay_validity *validity = NULL;
    bool has = true;
    struct assay_id desk;

    return store_view_validity(view, &validity) == ASSAY_OK &&
           assay_desk_has_node(logs, validity, team, key, &has) == ASSAY_OK &&
           !has &&
           assay_desk_find_naming(logs, validity, team, key, false, &desk) ==
               ASSAY_OK;
}

bool store_known_nodes_is_own(struct store_ledger *ledger,
                              const struct assay_key *key)
{
    struct assay_validity *validity = NULL;
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    bool has = false;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_own_teams_cached(ledger, view, &own);
    }
    if (err == ASSAY_OK) {
        err = store_view_validity(view, &validity);
    }
    for (size_t i = 0; err == ASSAY_OK && !has && i < own.count; i++) {
        err = assay_desk_has_node(store_view_logs(view), validity, &own.ids[i],
                                  key, &has);
    }
    store_teams_clear(&own);
    store_view_end(view);
    return err == ASSAY_OK && has;
}

/* The bit of a tie's alliance; 0 if its roster lists no desk of ours yet. Any
 * beyond the last bit share that. */
static uint32_t alliance_of(const struct search *search,
                            const struct store_tie *tie)
{
    const struct assay_id *keepers = system_array_items(&search->keepers);
    const size_t last = ASSAY_ALLIANCES_MAX - 1;

    for (size_t i = 0; i < search->keepers.len / sizeof(*keepers); i++) {
        if (tie->sort != STORE_TIE_PARTNER &&
            assay_id_equal(&keepers[i], &tie->keeper)) {
            return UINT32_C(1) << (i < last ? i : last);
        }
    }
    return 0;
}

static enum assay_err note_keeper(void *context, const struct store_tie *tie)
{
    struct search *search = context;

    if (tie->sort == STORE_TIE_ALLY && alliance_of(search, tie) == 0) {
        SYSTEM_ARRAY_ADD(&search->keepers, tie->keeper);
    }
    return assay_buffer_err(&search->keepers);
}

/* A desk that waits to be admitted has only the keeper. Afterwards the keeper
 * is an ally like any other, or all members would connect to it. */
static enum assay_err add_tie(void *context, const struct store_tie *tie)
{
    const struct search *all = context;
    const uint32_t alliance = alliance_of(all, tie);
    const struct search *search = &(struct search){
        .view = all->view,
        .nodes = all->nodes,
        .is_for_ally = tie->sort == STORE_TIE_ALLY || alliance != 0,
        .has_left = tie->has_left,
        .alliances = alliance};
    const bool allows_private =
        store_known_nodes_is_private(search->view, &tie->team) ||
        store_known_nodes_is_private(search->view, &tie->keeper);
    enum assay_err err = ASSAY_OK;

    if (!assay_key_equal(&tie->node, &(struct assay_key){{0}}) &&
        !store_known_nodes_was_removed(search->view, &tie->team, &tie->node)) {
        err = add(search, &tie->node, tie->address, allows_private);
    }
    if (err == ASSAY_OK) {
        err = add_contact_nodes(search, &tie->team, allows_private);
    }
    return err == ASSAY_OK
               ? add_desk_nodes(search, &tie->team, false, allows_private)
               : err;
}

/* A member's laptop has no address, and needs the operator's `allow`. */
static enum assay_err add_own(const struct search *search,
                              const struct assay_id *team)
{
    return add_desk_nodes(search, team, true,
                          store_known_nodes_is_private(search->view, team));
}

/* A backup lacks the entries that have let later members' laptops in. */
static enum assay_err add_joined_since(const struct search *search,
                                       const struct assay_id *team)
{
    const struct store_restored_shift shift =
        store_restored_shift(search->view);
    struct assay_desk_node node = {.cursor = 0};
    struct store_log log;
    enum assay_err err = shift.by > 0 && store_hosted_has(search->view, team)
                             ? ASSAY_OK
                             : ASSAY_E_NOT_FOUND;

    while (err == ASSAY_OK &&
           (err = store_team_next_node(search->view, team, &node)) ==
               ASSAY_OK &&
           (err = store_log_find(search->view, &node.by->grant, &log)) ==
               ASSAY_OK) {
        if (!log.is_root && log.log_lsn > shift.after_lsn) {
            err = add(search, &node.key, ASSAY_BYTES_NONE, false);
        }
    }
    return assay_allow_not_found(err);
}

/* Those that were restored, and have agreed to hear where the desk is. */
static enum assay_err add_earlier_hosts(const struct search *search,
                                        const struct assay_id *team)
{
    struct store_signed_move server;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_moves_next_left(search->view, team, &lsn, &server)) ==
               ASSAY_OK) {
        if (store_restored_asking(search->view, &server.node) ==
            STORE_INTRODUCED) {
            err = add(search, &server.node, server.address,
                      store_known_nodes_is_private(search->view, team));
        }
    }
    return assay_allow_not_found(err);
}

/* The two nodes of a move stay in touch after it, for the peers that know only
 * the old one. The new one dials. */
static enum assay_err add_moves(const struct search *search)
{
    struct store_hosting hosting = {.is_guest = false};
    enum assay_err err;

    while ((err = store_hosting_next(search->view, &hosting)) == ASSAY_OK) {
        if (hosting.address.len > 0) {
            err =
                add(search, &hosting.node,
                    hosting.state == STORE_HOSTING_MOVED ? ASSAY_BYTES_NONE
                                                         : hosting.address,
                    store_known_nodes_is_private(search->view, &hosting.team));
        }
        if (err == ASSAY_OK && hosting.address.len > 0) {
            err = add_earlier_hosts(search, &hosting.team);
        }
        if (err != ASSAY_OK) {
            return err;
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Until their records are here, and name them. */
static enum assay_err add_introduced(const struct search *search)
{
    struct store_restored_node node = {.asking = STORE_NOT_TRIED};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_restored_next(search->view, &node)) == ASSAY_OK) {
        if (node.asking == STORE_INTRODUCED) {
            err = add(search, &node.key, ASSAY_BYTES_NONE, false);
        }
    }
    return assay_allow_not_found(err);
}

/* It gets an entry of its own, so that what else names the node stays apart. */
static enum assay_err add_desk_peer(struct store_known_nodes *nodes,
                                    const struct store_desk_peer *peer)
{
    struct store_known_node made = {.key = peer->node,
                                    .allows_private = peer->allows_private,
                                    .is_remembered = true};
    bool is_there = false;

    memcpy(made.address, peer->place, sizeof(made.address));
    for (size_t i = 0; i < nodes->count; i++) {
        struct store_known_node *node = &nodes->list[i];

        if (assay_key_equal(&node->key, &made.key)) {
            node->is_only_ally = false;
            is_there |= made.address[0] == '\0' ||
                        (strcmp(node->address, made.address) == 0 &&
                         node->allows_private >= made.allows_private);
        }
    }
    return is_there ? ASSAY_OK
                    : SYSTEM_ARRAY_PUSH(nodes->list, nodes->count, &made);
}

/* Whether one of a desk's nodes can be dialled. If none can, even a removed one
 * is worth it, since it may have been added again. */
static bool has_way_to(struct store_view *view, const struct assay_id *team)
{
    bool has = store_team_last_address(view, team, nullptr).len > 0;
    struct assay_id cursor = {{0}};
    struct store_desk_peer peer;

    while (!has && store_desk_peers_next(view, &cursor, &peer) == ASSAY_OK) {
        has = peer.place[0] != '\0' &&
              store_team_has_node(view, team, &peer.node);
    }
    return has;
}

static struct store_access entry_of(enum store_access_kind sort,
                                    const struct assay_key *key)
{
    struct store_access access = {.sort = sort, .until_s = UINT64_MAX};

    memcpy(access.name.hash, key->bytes, ASSAY_ID_SIZE);
    return access;
}

enum assay_err store_known_nodes_add(struct store_view *view,
                                     const struct store_tie *tie,
                                     struct store_known_nodes *nodes)
{
    return add_tie(&(struct search){.view = view, .nodes = nodes}, tie);
}

enum assay_err store_known_nodes_keep(struct store_batch *batch,
                                      const struct store_known_node *node)
{
    struct store_access access = entry_of(STORE_ACCESS_NODE, &node->key);
    enum assay_err err = store_access_find(store_batch_view(batch), 0, &access);

    if (err == ASSAY_OK && node->address[0] == '\0') {
        return ASSAY_OK;
    }
    err = assay_allow_not_found(err);
    if (err == ASSAY_OK && node->allows_private) {
        err = store_known_nodes_allow_private(batch, &access.name);
    }
    access.text = assay_bytes_of(node->address);
    return err == ASSAY_OK ? store_access_put(batch, &access) : err;
}

enum assay_err store_known_nodes_forget(struct store_batch *batch,
                                        const struct assay_key *key)
{
    struct store_access access = entry_of(STORE_ACCESS_NODE, key);
    const struct store_access private = entry_of(STORE_ACCESS_PRIVATE, key);
    enum assay_err err = store_access_find(store_batch_view(batch), 0, &access);

    if (err == ASSAY_OK) {
        err = store_access_remove(batch, &access);
    }
    return err == ASSAY_OK ? store_access_remove(batch, &private) : err;
}

enum assay_err store_known_nodes_move(struct store_batch *batch,
                                      const char *address,
                                      const struct assay_key *only_node,
                                      struct store_known_node to)
{
    struct store_known_nodes kept = {NULL, 0};
    enum assay_err err =
        store_known_nodes_add_kept(store_batch_view(batch), &kept);

    for (size_t i = 0; err == ASSAY_OK && i < kept.count; i++) {
        const struct store_known_node *node = &kept.list[i];

        if (strcmp(node->address, address) == 0 &&
            (only_node == nullptr || assay_key_equal(&node->key, only_node))) {
            to.allows_private = node->allows_private;
            err = store_known_nodes_forget(batch, &node->key);
            err = err == ASSAY_OK ? store_known_nodes_keep(batch, &to) : err;
        }
    }
    free(kept.list);
    return err;
}

enum assay_err store_known_nodes_add_kept(struct store_view *view,
                                          struct store_known_nodes *nodes)
{
    struct store_access access = {.sort = STORE_ACCESS_NODE};
    struct assay_key key;
    enum assay_err err = store_access_next(view, 0, &access);

    while (err == ASSAY_OK) {
        memcpy(key.bytes, access.name.hash, ASSAY_KEY_SIZE);
        err =
            add(&(struct search){.view = view, .nodes = nodes}, &key,
                access.text, store_known_nodes_is_private(view, &access.name));
        if (err == ASSAY_OK) {
            err = store_access_next(view, 0, &access);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_known_nodes_add_remembered(struct store_ledger *ledger,
                                                struct store_view *view,
                                                struct store_known_nodes *nodes)
{
    struct assay_id cursor = {{0}};
    struct store_desk_peer peer;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_desk_peers_next(view, &cursor, &peer);
        if (err != ASSAY_OK || peer.is_for_sync ||
            !store_desk_peer_is_in_force(ledger, view, &peer)) {
            continue;
        }
        if (store_known_nodes_was_removed(view, &peer.team, &peer.node) &&
            has_way_to(view, &peer.team)) {
            peer.place[0] = '\0';
        }
        err = add_desk_peer(nodes, &peer);
    }
    return assay_allow_not_found(err);
}

enum assay_err store_known_nodes_find(struct store_ledger *ledger,
                                      struct store_view *view,
                                      struct store_known_nodes *nodes_out)
{
    struct store_known_nodes nodes = {NULL, 0};
    struct search search = {.view = view, .nodes = &nodes};
    struct store_teams own = {NULL, 0};
    enum assay_err err = store_own_teams(ledger, view, &own);

    if (err == ASSAY_OK) {
        err = add_moves(&search);
    }
    if (err == ASSAY_OK) {
        err = add_introduced(&search);
    }
    for (size_t i = 0; err == ASSAY_OK && i < own.count; i++) {
        err = add_own(&search, &own.ids[i]);
        err = err == ASSAY_OK ? add_joined_since(&search, &own.ids[i]) : err;
    }
    if (err == ASSAY_OK) {
        err = store_ties_walk_all(view, &own, note_keeper, &search);
    }
    if (err == ASSAY_OK) {
        err = store_ties_walk_all(view, &own, add_tie, &search);
    }
    if (err == ASSAY_OK) {
        err = store_known_nodes_add_kept(view, &nodes);
    }
    if (err == ASSAY_OK) {
        err = store_known_nodes_add_remembered(ledger, view, &nodes);
    }
    store_teams_clear(&own);
    assay_buffer_clear(&search.keepers);
    if (err != ASSAY_OK) {
        free(nodes.list);
        return err;
    }
    *nodes_out = nodes;
    return ASSAY_OK;
}

enum assay_err store_known_nodes_allow_private(struct store_batch *batch,
                                               const struct assay_id *team)
{
    const struct store_access access = {.sort = STORE_ACCESS_PRIVATE,
                                        .name = *team,
                                        .team = *team,
                                        .until_s = UINT64_MAX};

    return store_access_put(batch, &access);
}

enum assay_err store_known_nodes_digest(struct store_view *view,
                                        uint8_t digest_out[ASSAY_HASH_SIZE])
{
    static const enum store_local_tag tags[] = {
        STORE_LOCAL_TRUST, STORE_LOCAL_ACCESS, STORE_LOCAL_PARTNERS,
        STORE_LOCAL_RESTORED};
    enum assay_err err = ASSAY_OK;

    memset(digest_out, 0, ASSAY_HASH_SIZE);
    for (size_t i = 0; err == ASSAY_OK && i < sizeof(tags) / sizeof(tags[0]);
         i++) {
        err = store_local_hash(view, tags[i], digest_out);
    }
    return err;
}
