/* SPDX-License-Identifier: Apache-2.0 */
#include "former.h"

#include "../refs.h"
#include "../view_rules.h"
#include "hosted.h"
#include "known_nodes.h"
#include "partners.h"
#include "rooms.h"
#include "separations.h"
#include "system/array.h"

#include <stdio.h>

struct search {
    struct store_view *view;
    const struct store_teams *desks;
    const struct store_peer_states *peers;
    bool has_any_refusal;
    const struct assay_id *desk; /* Whose ties are walked. */
    struct assay_buffer counted; /* Ids of the teams that the desks count, */
    struct assay_buffer live; /* and of those whose tie holds on both sides. */
    struct assay_buffer *formers;
};

static bool has(const struct assay_buffer *ids, const struct assay_id *id)
{
    return system_array_has_id(system_array_items(ids), ids->len / sizeof(*id),
                               id);
}

/* --- The ties of today */

/* The node's next try may end otherwise, such as with no answer. */
static bool has_refused(const struct search *search,
                        const struct store_tie *tie)
{
    struct store_former_state state = {.team = tie->team};

    return tie->sort == STORE_TIE_PARTNER && search->peers != NULL &&
           search->peers->count > 0 &&
           store_former_state_get(search->view, &state) == ASSAY_OK &&
           state.is_tied;
}

static bool refuses(const struct search *search, const struct store_tie *tie)
{
    struct store_known_nodes nodes = {NULL, 0};
    bool is_refused = has_refused(search, tie);
    bool is_connected = false;

    if (!is_refused && !search->has_any_refusal) {
        return false;
    }
    if (store_known_nodes_add(search->view, tie, &nodes) != ASSAY_OK) {
        nodes.count = 0;
    }
    for (size_t i = 0; i < nodes.count; i++) {
        const enum store_peer_reason reason =
            store_peer_states_get(search->peers, &nodes.list[i].key).reason;

        is_refused |= reason == STORE_PEER_REFUSED;
        is_connected |= reason == STORE_PEER_CONNECTED;
    }
    free(nodes.list);
    return is_refused && !is_connected;
}

static bool has_any_refusal(const struct store_peer_states *peers)
{
    for (size_t i = 0; peers != NULL && i < peers->count; i++) {
        if (peers->list[i].reason == STORE_PEER_REFUSED) {
            return true;
        }
    }
    return false;
}

static enum assay_err note_tie(void *context, const struct store_tie *tie)
{
    struct search *search = context;
    const struct store_partner theirs = {
        .desk = tie->team, .sort = STORE_PARTNER, .team = *search->desk};

    if (!tie->counts) {
        return ASSAY_OK;
    }
    const bool has_ended = (tie->sort == STORE_TIE_PARTNER &&
                            store_separation_ends(search->view, &theirs)) ||
                           refuses(search, tie);

    SYSTEM_ARRAY_ADD(&search->counted, tie->team);
    if (!has_ended) {
        SYSTEM_ARRAY_ADD(&search->live, tie->team);
    }
    return search->counted.has_failed ? ASSAY_E_NOMEM
                                      : assay_buffer_err(&search->live);
}

/* --- All ties that there have been */

/* A later address replaces an earlier one. */
static void add(struct search *search, const struct assay_id *team,
                struct assay_bytes address, const struct assay_id *keeper)
{
    struct store_former *list = system_array_items(search->formers);
    const size_t count = search->formers->len / sizeof(*list);
    struct store_former former = {.team = *team};
    size_t at = 0;

    if (has(&search->live, team) || store_teams_have(search->desks, team)) {
        return;
    }
    while (at < count && !assay_id_equal(&list[at].team, team)) {
        at++;
    }
    former = at < count ? list[at] : former;
    former.is_tied = has(&search->counted, team);
    former.allows_private |= store_known_nodes_is_private(search->view, team) ||
                             store_known_nodes_is_private(search->view, keeper);
    if (assay_address_is_right(address)) {
        (void)snprintf(former.address, sizeof(former.address), "%.*s",
                       (int)address.len, (const char *)address.data);
    }
    if (at < count) {
        list[at] = former;
    } else {
        SYSTEM_ARRAY_ADD(search->formers, former);
    }
}

static bool lists_a_desk(const struct search *search,
                         const struct assay_roster *roster)
{
    for (size_t i = 0; i < roster->count; i++) {
        if (store_teams_have(search->desks, &roster->entries[i].team)) {
            return true;
        }
    }
    return false;
}

static enum assay_err add_allies(struct search *search,
                                 const struct assay_id *keeper)
{
    const struct assay_authority *by = NULL;
    struct assay_roster roster;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(search->view, keeper, ASSAY_KIND_ROSTER, &lsn,
                                  &row)) == ASSAY_OK) {
        err = store_view_authority(search->view, assay_record_log(&row.record),
                                   &by);
        if (err != ASSAY_OK || by == NULL || !by->is_root ||
            !assay_id_equal(&by->team, keeper) ||
            !assay_roster_read(&row.record, &roster) ||
            !lists_a_desk(search, &roster)) {
            continue;
        }
        for (size_t i = 0; i < roster.count; i++) {
            add(search, &roster.entries[i].team, roster.entries[i].address,
                keeper);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_entries(struct search *search,
                                  const struct assay_id *desk,
                                  enum store_partner_sort sort)
{
    struct store_partner entry = {.desk = *desk, .sort = sort};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_partner_next_any(search->view, &entry)) == ASSAY_OK) {
        if (sort == STORE_PARTNER) {
            add(search, &entry.team, entry.address, &entry.team);
        } else {
            err = add_allies(search, &entry.team);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_of_desk(struct search *search,
                                  const struct assay_id *desk)
{
    enum assay_err err = add_entries(search, desk, STORE_PARTNER);

    if (err == ASSAY_OK) {
        err = add_entries(search, desk, STORE_ALLIANCE);
    }
    return err == ASSAY_OK ? add_allies(search, desk) : err;
}

enum assay_err store_former_list(struct store_view *view,
                                 const struct store_teams *desks,
                                 const struct store_peer_states *peers,
                                 struct assay_buffer *formers)
{
    struct search search = {.view = view,
                            .desks = desks,
                            .peers = peers,
                            .has_any_refusal = has_any_refusal(peers),
                            .formers = formers};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < desks->count; i++) {
        search.desk = &desks->ids[i];
        err = store_ties_walk(view, search.desk, note_tie, &search);
    }
    for (size_t i = 0; err == ASSAY_OK && i < desks->count; i++) {
        err = add_of_desk(&search, &desks->ids[i]);
    }
    if (err == ASSAY_OK) {
        err = add_entries(&search, STORE_EVERY_DESK, STORE_ALLIANCE);
    }
    assay_buffer_clear(&search.counted);
    assay_buffer_clear(&search.live);
    return err == ASSAY_OK ? assay_buffer_err(formers) : err;
}

bool store_former_have_parted(struct store_view *view,
                              const struct assay_id *one,
                              const struct assay_id *other)
{
    const struct store_partner ties[] = {
        {.desk = *one, .sort = STORE_PARTNER, .team = *other},
        {.desk = *other, .sort = STORE_PARTNER, .team = *one}};

    return store_separation_ends(view, &ties[0]) ||
           store_separation_ends(view, &ties[1]);
}

/* The team's own records are newer than its link. */
void store_former_room(struct store_view *view,
                       const struct store_former *former,
                       char room_out[STORE_FORMER_ROOM_SIZE])
{
    struct assay_buffer rooms = {0};
    char id[ASSAY_ID_TEXT_MAX];

    room_out[0] = '\0';
    if (store_rooms_find(view, &former->team, 1, &rooms) == ASSAY_OK &&
        rooms.len > 0) {
        (void)snprintf(room_out, STORE_FORMER_ROOM_SIZE, "%s",
                       (const char *)rooms.data);
    } else if (former->address[0] != '\0') {
        assay_id_format(ASSAY_ID_TEAM, former->team.hash, id);
        (void)snprintf(room_out, STORE_FORMER_ROOM_SIZE,
                       "%s" STORE_DESKS_FOLDER "%s/", former->address, id);
    }
    assay_buffer_clear(&rooms);
}
