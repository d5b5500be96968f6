/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_room.h"

#include "../query.h"
#include "store/chain/item.h"
#include "store/teams/choices.h"
#include "store/teams/counted.h"
#include "store/teams/own_teams_cache.h"

#include <stdio.h>

#define FOLDER "/" STORE_DESKS_FOLDER

void web_desk_room_init(struct web_desk_room *desk_room,
                        const struct present_room *root,
                        struct store_view *view, const struct assay_id *team)
{
    const struct assay_bytes name = store_team_name(view, team);
    struct store_choice hidden;
    char id[ASSAY_ID_TEXT_MAX];

    *desk_room = (struct web_desk_room){.room = *root, .team = *team};
    desk_room->room.team = &desk_room->team;
    desk_room->room.root_url = root->url;
    desk_room->room.is_title_spare = true;
    assay_id_format(ASSAY_ID_TEAM, team->hash, id);
    (void)snprintf(desk_room->folder, sizeof(desk_room->folder),
                   STORE_DESKS_FOLDER "%s/", id);
    if (root->url != NULL) {
        (void)snprintf(desk_room->url, sizeof(desk_room->url), "%s%s",
                       root->url, desk_room->folder);
        desk_room->room.url = desk_room->url;
    }
    if (name.len > 0 && name.len < sizeof(desk_room->title) &&
        store_choice_get(view, STORE_CHOICE_HIDDEN, team, &hidden) ==
            ASSAY_E_NOT_FOUND) {
        memcpy(desk_room->title, name.data, name.len);
        desk_room->room.title = desk_room->title;
    }
}

enum assay_err web_desk_room_choose(struct web_desk_room *desk_room,
                                    const struct present_room *root,
                                    struct store_view *view,
                                    const struct assay_id *team)
{
    struct store_teams own = {NULL, 0};
    bool is_at_home = false;
    enum assay_err err = store_own_teams_cached(root->ledger, view, &own);

    if (err == ASSAY_OK) {
        err = store_counted_is_at_home(view, &own, team, &is_at_home);
    }
    store_teams_clear(&own);
    if (is_at_home) {
        *desk_room = (struct web_desk_room){.room = *root, .team = *team};
    } else {
        web_desk_room_init(desk_room, root, view, team);
    }
    return err;
}

enum assay_err web_desk_room_link(struct store_ledger *ledger,
                                  struct store_view *view,
                                  const struct assay_id *team,
                                  char link_out[ASSAY_URL_MAX + 1])
{
    const struct assay_bytes address = store_hosted_address(view);
    const struct present_room root = {.ledger = ledger};
    struct web_desk_room desk_room;
    const enum assay_err err =
        web_desk_room_choose(&desk_room, &root, view, team);

    link_out[0] = '\0';
    if (err == ASSAY_OK && address.len > 0) {
        (void)snprintf(link_out, ASSAY_URL_MAX + 1, "%.*s%s", (int)address.len,
                       (const char *)address.data, desk_room.folder);
    }
    return err;
}

enum assay_err web_desk_room_find(struct web_desk_room *desk_room,
                                  const struct present_room *root,
                                  const char *path, const char **rest_out)
{
    struct store_teams own = {NULL, 0};
    struct store_view *view = NULL;
    struct assay_id team;

    if (strncmp(path, FOLDER, strlen(FOLDER)) != 0) {
        return ASSAY_E_NOT_FOUND;
    }
    const char *id = path + strlen(FOLDER);
    const size_t len = strcspn(id, "/");

    if (!web_query_id((struct assay_bytes){(const uint8_t *)id, len},
                      ASSAY_ID_TEAM, &team)) {
        return ASSAY_E_NOT_FOUND;
    }
    enum assay_err err = store_view_begin(root->ledger, STORE_NOW, &view);
    if (err == ASSAY_OK) {
        err = store_own_teams_cached(root->ledger, view, &own);
    }
    if (err == ASSAY_OK && !store_teams_have(&own, &team)) {
        err = ASSAY_E_NOT_FOUND;
    }
    if (err == ASSAY_OK) {
        web_desk_room_init(desk_room, root, view, &team);
        *rest_out = id + len;
    }
    store_teams_clear(&own);
    store_view_end(view);
    return err;
}
