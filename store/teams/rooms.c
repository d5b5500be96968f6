/* SPDX-License-Identifier: Apache-2.0 */
#include "rooms.h"

#include "../internal.h"
#include "hosted.h"
#include "own_teams_cache.h"
#include "protocol/proof/second_opinion.h"
#include "protocol/rules/holding.h"
#include "ties.h"

struct search {
    const struct assay_id *team;
    struct assay_bytes address;
};

static enum assay_err take_tie(void *context, const struct store_tie *tie)
{
    struct search *search = context;

    if (assay_id_equal(&tie->team, search->team) && tie->address.len > 0) {
        search->address = tie->address;
    }
    return ASSAY_OK;
}

/* The team's own records are newer than its link. */
static enum assay_err find_address(struct store_view *view,
                                   const struct store_teams *own,
                                   struct search *search)
{
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    enum assay_err err = store_view_validity(view, &validity);

    while (err == ASSAY_OK &&
           (err = assay_desk_next(store_view_logs(view), validity, search->team,
                                  &node)) == ASSAY_OK) {
        const struct assay_bytes address = assay_desk_address(&node.record);

        search->address = address.len > 0 ? address : search->address;
    }
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    return search->address.len > 0
               ? ASSAY_OK
               : store_ties_walk_all(view, own, take_tie, search);
}

static void add_room(const struct search *search, struct assay_buffer *rooms)
{
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, search->team->hash, id);
    assay_buffer_add(rooms, search->address);
    assay_buffer_add(rooms, assay_bytes_of(STORE_DESKS_FOLDER));
    assay_buffer_add(rooms, assay_bytes_of(id));
    assay_buffer_add(rooms, (struct assay_bytes){(const uint8_t *)"/", 2});
}

enum assay_err store_rooms_find(struct store_view *view,
                                const struct assay_id *teams, size_t count,
                                struct assay_buffer *rooms)
{
    struct store_teams own = {NULL, 0};
    size_t room_count = 0;
    enum assay_err err = store_own_teams_cached(view->ledger, view, &own);

    for (size_t i = 0;
         err == ASSAY_OK && i < count && room_count < ASSAY_ROOMS_MAX; i++) {
        struct search search = {.team = &teams[i]};

        if (!store_teams_have(&own, search.team)) {
            err = find_address(view, &own, &search);
        }
        if (search.address.len > 0 && assay_address_is_right(search.address)) {
            add_room(&search, rooms);
            room_count++;
        }
    }
    store_teams_clear(&own);
    return err == ASSAY_OK ? assay_buffer_err(rooms) : err;
}

enum assay_err store_room_find(struct store_view *view,
                               const struct assay_id *team,
                               struct assay_buffer *room)
{
    struct store_teams own = {NULL, 0};
    struct search search = {.team = team};
    enum assay_err err = store_own_teams_cached(view->ledger, view, &own);

    if (err == ASSAY_OK) {
        err = find_address(view, &own, &search);
    }
    if (search.address.len > 0 && assay_address_is_right(search.address)) {
        add_room(&search, room);
    }
    store_teams_clear(&own);
    return err == ASSAY_OK ? assay_buffer_err(room) : err;
}
