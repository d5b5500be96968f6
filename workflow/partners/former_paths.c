/* SPDX-License-Identifier: Apache-2.0 */
#include "former_paths.h"

#include "store/teams/separations.h"
#include "store/teams/suppliers.h"
#include "system/array.h"

#include <stdio.h>

static void add(struct partners_paths *paths, const struct partners_path *path)
{
    struct assay_buffer *list = &paths->rooms;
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

static struct partners_path kept_room(const struct store_known_node *node)
{
    struct partners_path path = {.is_second_hand = true,
                                 .allows_private = node->allows_private};

    (void)snprintf(path.room, sizeof(path.room), "%s", node->address);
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

/* The keeper comes first, since it is the most likely to have a server. */
static void add_allies(struct store_view *view, struct partners_paths *paths)
{
    const struct assay_buffer *teams = &paths->found->teams;
    const struct store_former *all = system_array_items(teams);
    const struct assay_id *keeper = &paths->former->keeper;
    struct partners_path path = path_to(view, paths, keeper);

    add(paths, &path);
    for (size_t i = 0; i < teams->len / sizeof(*all); i++) {
        if (assay_id_equal(&all[i].keeper, keeper)) {
            path = path_to(view, paths, &all[i].team);
            add(paths, &path);
        }
    }
}

/* The teams that name the records have brought them, if they have counted. */
static void add_user(struct store_view *view, struct partners_paths *paths,
                     const struct assay_id *team)
{
    const struct store_former *user =
        store_former_in(&paths->found->teams, team);
    const struct assay_id *author = &paths->former->team;
    struct store_former_state state = {.team = *team};
    struct partners_path supplier;

    (void)!store_former_state_get(view, &state);
    const bool is_live =
        user == nullptr ||
        partners_is_supplied(paths->found, user, &state, &supplier);

    if (store_teams_have(&paths->found->own, team) ||
        (!is_live && !user->was_tied && !user->is_chosen &&
         !state.has_counted)) {
        return;
    }
    const struct partners_path path = path_to(view, paths, team);

    add(paths, &path);
    paths->has_had_any |= is_live || user->was_tied || state.has_counted;
    paths->is_believed |=
        is_live &&
        (path.room[0] == '\0' || store_former_settings(view).is_off) &&
        !store_separation_has_parted(view, team, author) &&
        !store_separation_has_parted(view, author, team);
}

bool partners_is_supplied(const struct partners_formers *found,
                          const struct store_former *former,
                          const struct store_former_state *state,
                          struct partners_path *path_out)
{
    const struct store_supplier *all = system_array_items(&found->suppliers);
    bool has_other = false;

    *path_out = (struct partners_path){};
    for (size_t i = 0; i < found->suppliers.len / sizeof(*all); i++) {
        if (!former->is_chosen || former->refuses ||
            !assay_id_equal(&all[i].team, &former->team)) {
            continue;
        }
        for (size_t at = 0; at < found->kept.count; at++) {
            const struct store_known_node *node = &found->kept.list[at];

            if (node->address[0] != '\0' &&
                assay_key_equal(&node->key, &all[i].node)) {
                *path_out = kept_room(node);
                return true;
            }
        }
        has_other = true;
    }
    return has_other && !state->was_read;
}

bool partners_syncs_with(const struct partners_formers *found, const char *room)
{
    const struct store_supplier *all = system_array_items(&found->suppliers);

    for (size_t at = 0; at < found->kept.count; at++) {
        const struct store_known_node *node = &found->kept.list[at];

        for (size_t i = 0; strcmp(node->address, room) == 0 &&
                           i < found->suppliers.len / sizeof(*all);
             i++) {
            if (assay_key_equal(&node->key, &all[i].node)) {
                return true;
            }
        }
    }
    return false;
}

enum assay_err partners_paths_find(struct store_view *view,
                                   struct partners_paths *paths)
{
    const struct store_former *former = paths->former;
    const struct store_known_nodes *kept = &paths->found->kept;
    const struct assay_id *users = system_array_items(paths->users);
    const struct partners_path last = remembered(paths->state);
    struct partners_path own = path_to(view, paths, &former->team);

    /* As an alliance's keeper does, a private room vouches for its teams. */
    own.allows_private |= paths->state->was_read && last.allows_private;
    add(paths, last.is_second_hand ? &own : &last);
    add(paths, last.is_second_hand ? &last : &own);
    if (!assay_id_equal(&former->keeper, &(struct assay_id){})) {
        add_allies(view, paths);
    }
    for (size_t i = 0; i < paths->users->len / sizeof(*users); i++) {
        add_user(view, paths, &users[i]);
    }
    paths->has_had_any |=
        paths->rooms.len > 0 || former->was_tied || paths->state->has_counted;
    for (size_t i = 0; former->is_chosen && i < kept->count; i++) {
        struct partners_path path = kept_room(&kept->list[i]);

        path.is_guess = true;
        add(paths, &path);
    }
    return paths->rooms.has_failed ? ASSAY_E_NOMEM : store_view_err(view);
}
