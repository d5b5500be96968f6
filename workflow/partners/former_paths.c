/* SPDX-License-Identifier: Apache-2.0 */
#include "former_paths.h"

#include "store/teams/separations.h"
#include "system/array.h"

#include <stdio.h>

static void add(struct assay_buffer *list, const struct partners_path *path)
{
    const struct partners_path *all = system_array_items(list);

    for (size_t i = 0; i < list->len / sizeof(*all); i++) {
        if (strcmp(all[i].room, path->room) == 0) {
            return;
        }
    }
    if (path->room[0] != '\0') {
        SYSTEM_ARRAY_ADD(list, *path);
    }
}

static struct partners_path remembered(const struct store_former_state *state)
{
    struct partners_path path = {.is_second_hand = state->is_second_hand,
                                 .allows_private = state->allows_private};

    memcpy(path.room, state->room, sizeof(path.room));
    return path;
}

/* Without a room, if the team must not be asked. */
static struct partners_path path_to(struct store_view *view,
                                    const struct partners_paths *paths,
                                    const struct assay_id *team)
{
    const struct store_former *listed =
        store_former_in(&paths->found->teams, team);
    const struct store_former tied = {
        .team = *team,
        .allows_private = store_known_nodes_is_private(view, team)};
    const struct store_former *former = listed != nullptr ? listed : &tied;
    struct store_former_state state = {.team = *team};
    struct partners_path path = {.allows_private = former->allows_private};

    if (store_former_state_get(view, &state) != ASSAY_OK || !state.is_unasked) {
        store_former_room(view, former, path.room);
    }
    if (listed != paths->former && !state.is_unasked && state.room[0] != '\0') {
        path = remembered(&state);
    }
    path.is_second_hand = listed != paths->former;
    return path;
}

static bool has_parted(struct store_view *view,
                       const struct store_former *former)
{
    struct store_former_state state = {.team = former->team};

    return former->was_tied || former->refuses ||
           (!former->is_chosen &&
            store_former_state_get(view, &state) == ASSAY_OK &&
            state.was_trusted);
}

static bool have_separated(struct store_view *view, const struct assay_id *one,
                           const struct assay_id *other)
{
    return store_separation_has_parted(view, one, other) ||
           store_separation_has_parted(view, other, one);
}

/* The keeper comes first, since it is the most likely to have a server. */
static void add_allies(struct store_view *view, struct partners_paths *paths)
{
    const struct assay_buffer *teams = &paths->found->teams;
    const struct store_former *all = system_array_items(teams);
    const struct assay_id *keeper = &paths->former->keeper;
    struct partners_path path = path_to(view, paths, keeper);

    add(&paths->rooms, &path);
    for (size_t i = 0; i < teams->len / sizeof(*all); i++) {
        if (assay_id_equal(&all[i].keeper, keeper)) {
            path = path_to(view, paths, &all[i].team);
            add(&paths->rooms, &path);
        }
    }
}

/* The rooms that the ledger reads carry what a chosen team has or names. */
static void add_kept(struct store_view *view, struct partners_paths *paths,
                     const struct assay_id *chosen)
{
    const struct partners_formers *found = paths->found;
    struct store_former_state state = {.team = *chosen};
    const bool is_off = store_former_settings(view).is_off;

    for (size_t i = 0; i < found->kept.count; i++) {
        const struct store_known_node *node = &found->kept.list[i];
        struct partners_path path = {.is_second_hand = true,
                                     .allows_private = node->allows_private};

        (void)snprintf(path.room, sizeof(path.room), "%s", node->address);
        add(&paths->rooms, &path);
        if (path.room[0] != '\0' &&
            (found->peers.is_running || !found->has_missed_sync) &&
            !store_peer_refuses(
                store_peer_states_get(&found->peers, &node->key).reason)) {
            add(&paths->carriers, &path);
            paths->has_unseen_carrier |= is_off;
        }
    }
    paths->has_unseen_carrier |=
        found->has_other_source &&
        (store_former_state_get(view, &state) != ASSAY_OK || !state.was_read);
}

/* Returns whether the ledger has parted from any of them. */
static bool add_users(struct store_view *view, struct partners_paths *paths)
{
    const struct partners_formers *found = paths->found;
    const struct assay_id *users = system_array_items(paths->users);
    const bool is_off = store_former_settings(view).is_off;
    bool has_lost_any = false;

    for (size_t i = 0; i < paths->users->len / sizeof(*users); i++) {
        const struct store_former *user =
            store_former_in(&found->teams, &users[i]);
        const bool is_lost = user != nullptr && has_parted(view, user);
        const bool is_tied =
            user == nullptr && !store_teams_have(&found->own, &users[i]);

        if (!is_lost && !is_tied && (user == nullptr || !user->is_chosen)) {
            continue;
        }
        const struct partners_path path = path_to(view, paths, &users[i]);

        add(&paths->rooms, &path);
        has_lost_any |= is_lost;
        paths->has_had_any |= is_tied;
        if (is_tied && !is_off && path.room[0] != '\0') {
            add(&paths->carriers, &path);
        } else if (is_tied) {
            paths->has_unseen_carrier |=
                !have_separated(view, &users[i], &paths->former->team);
        } else if (user->is_chosen) {
            add_kept(view, paths, &users[i]);
        }
    }
    return has_lost_any;
}

enum assay_err partners_paths_find(struct store_view *view,
                                   struct partners_paths *paths)
{
    const struct store_former *former = paths->former;
    const struct partners_path last = remembered(paths->state);
    struct partners_path own = path_to(view, paths, &former->team);
    bool is_over = has_parted(view, former);

    /* As an alliance's keeper does, a private room vouches for its teams. */
    own.allows_private |= paths->state->was_read && last.allows_private;
    add(&paths->rooms, last.is_second_hand ? &own : &last);
    add(&paths->rooms, last.is_second_hand ? &last : &own);
    if (!assay_id_equal(&former->keeper, &(struct assay_id){})) {
        add_allies(view, paths);
    }
    is_over |= add_users(view, paths);
    if (former->is_chosen) {
        add_kept(view, paths, &former->team);
    }
    paths->has_had_any |= is_over || paths->rooms.len > 0;
    if (is_over) {
        assay_buffer_clear(&paths->carriers);
        paths->has_unseen_carrier = false;
    }
    return paths->rooms.has_failed || paths->carriers.has_failed
               ? ASSAY_E_NOMEM
               : store_view_err(view);
}

void partners_paths_clear(struct partners_paths *paths)
{
    assay_buffer_clear(&paths->carriers);
    assay_buffer_clear(&paths->rooms);
}
