/* SPDX-License-Identifier: Apache-2.0 */
/*
 * rooms.h - other servers' reading rooms, which a reader can ask for a second
 * opinion. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_ROOMS_H
#define ASSAY_STORE_TEAMS_ROOMS_H

#include "follows.h"
#include "protocol/buffer.h"

/* Adds the addresses of some teams' rooms, each with a final zero; at most
 * ASSAY_ROOMS_MAX. The own teams are left out. Errors are the view's and
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_rooms_find(struct store_view *view,
                                const struct assay_id *teams, size_t count,
                                struct assay_buffer *rooms);

/* The same for one team, which may be an own one. */
ASSAY_MUST_CHECK
enum assay_err store_room_find(struct store_view *view,
                               const struct assay_id *team,
                               struct assay_buffer *room);

#endif
