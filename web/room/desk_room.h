/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_room.h - the room of one desk, which counts what that desk counts. Every
 * own team has one in STORE_DESKS_FOLDER. Errors are the view's and
 * ASSAY_E_NOMEM.
 */
#ifndef ASSAY_WEB_ROOM_DESK_ROOM_H
#define ASSAY_WEB_ROOM_DESK_ROOM_H

#include "present/readers/room.h"
#include "protocol/limits.h"
#include "store/teams/hosted.h"

#define WEB_DESK_FOLDER_SIZE (sizeof(STORE_DESKS_FOLDER) + ASSAY_ID_TEXT_MAX)

/* Must not move, since the room points into it. */
struct web_desk_room {
    struct present_room room;
    struct assay_id team;
    char folder[WEB_DESK_FOLDER_SIZE]; /* Below the root; may be empty. */
    char url[ASSAY_URL_MAX + 1];
    char title[ASSAY_NAME_MAX + 1];
};

/* The desk's room in the folder. */
void web_desk_room_init(struct web_desk_room *desk_room,
                        const struct present_room *root,
                        struct store_view *view, const struct assay_id *team);

/* The room that the desk gives its readers: the root, if that counts all that
 * the desk counts, else the one in the folder. */
ASSAY_MUST_CHECK
enum assay_err web_desk_room_choose(struct web_desk_room *desk_room,
                                    const struct present_room *root,
                                    struct store_view *view,
                                    const struct assay_id *team);

/* The address of that room, from the one that the node has left in the ledger;
 * empty if there is none. */
ASSAY_MUST_CHECK
enum assay_err web_desk_room_link(struct store_ledger *ledger,
                                  struct store_view *view,
                                  const struct assay_id *team,
                                  char link_out[ASSAY_URL_MAX + 1]);

/* The room that a path is in, and the path within it. ASSAY_E_NOT_FOUND unless
 * the path is in an own team's folder. */
ASSAY_MUST_CHECK
enum assay_err web_desk_room_find(struct web_desk_room *desk_room,
                                  const struct present_room *root,
                                  const char *path, const char **rest_out);

#endif
