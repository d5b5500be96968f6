/* SPDX-License-Identifier: Apache-2.0 */
#include "former.h"

#include "../damaged.h"
#include "../refs.h"
#include "../view_rules.h"
#include "choices.h"
#include "hosted.h"
#include "known_nodes.h"
#include "partners.h"
#include "rooms.h"
#include "separations.h"
#include "system/array.h"
#include "trust.h"

#include <stdio.h>
#include <stdlib.h>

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

    if (!tie->counts) {
        return ASSAY_OK;
    }
    const bool has_ended =
        (tie->sort == STORE_TIE_PARTNER &&
         store_separation_has_parted(search->view, &tie->team, search->desk)) ||
        refuses(search, tie);

    SYSTEM_ARRAY_ADD(&search->counted, tie->team);
    if (!has_ended) {
        SYSTEM_ARRAY_ADD(&search->live, tie->team);
    }
    return search->counted.has_failed ? ASSAY_E_NOMEM
                                      : assay_buffer_err(&search->live);
}

/* --- All other teams */

static bool is_chosen(struct store_view *view, const struct assay_id *team)
{
    struct store_choice choice;

    return store_trust_has(view, team) ||
           (store_choice_get(view, STORE_CHOICE_TEAM, team, &choice) ==
                ASSAY_OK &&
            choice.value.len > 0 && choice.value.data[0] != 0);
}

/* The team's entry, which is made if need be; nullptr if it needs none. */
static struct store_former *entry_of(struct search *search,
                                     const struct assay_id *team)
{
    struct store_former *list = system_array_items(search->formers);
    const size_t count = search->formers->len / sizeof(*list);

    if (has(&search->live, team) || store_teams_have(search->desks, team)) {
        return nullptr;
    }
    for (size_t i = 0; list != nullptr && i < count; i++) {
        if (assay_id_equal(&list[i].team, team)) {
            return &list[i];
        }
    }
    const struct store_former made = {
        .team = *team,
        .allows_private = store_known_nodes_is_private(search->view, team),
        .is_chosen = is_chosen(search->view, team),
        .is_tied = has(&search->counted, team)};

    SYSTEM_ARRAY_ADD(search->formers, made);
    list = system_array_items(search->formers);
    return search->formers->has_failed ? nullptr : &list[count];
}

/* A later address replaces an earlier one. */
static void add(struct search *search, const struct store_tie *tie)
{
    struct store_former *former = entry_of(search, &tie->team);

    if (former == nullptr) {
        return;
    }
    former->was_tied |= tie->sort != STORE_TIE_KEEPER;
    if (tie->sort == STORE_TIE_ALLY) {
        former->keeper = tie->keeper;
        former->allows_private |=
            store_known_nodes_is_private(search->view, &tie->keeper);
    }
    if (assay_address_is_right(tie->address)) {
        (void)snprintf(former->address, sizeof(former->address), "%.*s",
                       (int)tie->address.len, (const char *)tie->address.data);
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
            add(search,
                &(struct store_tie){.sort = STORE_TIE_ALLY,
                                    .team = roster.entries[i].team,
                                    .keeper = *keeper,
                                    .address = roster.entries[i].address});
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
        const bool is_partner = sort == STORE_PARTNER;

        add(search, &(struct store_tie){.sort = is_partner ? STORE_TIE_PARTNER
                                                           : STORE_TIE_KEEPER,
                                        .team = entry.team,
                                        .address = entry.address});
        err = is_partner ? ASSAY_OK : add_allies(search, &entry.team);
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

static enum assay_err add_held(struct search *search)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_readable_list_next(search->view, &query, &lsn, &row)) ==
           ASSAY_OK) {
        struct store_former *former = entry_of(search, &row.record.id);

        if (former != nullptr && former->is_chosen) {
            former->refuses =
                refuses(search, &(struct store_tie){.team = former->team});
        }
    }
    return assay_allow_not_found(err);
}

/* The team is an entry's first member. */
static int compare_teams(const void *left, const void *right)
{
    return memcmp(left, right, ASSAY_ID_SIZE);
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
    if (err == ASSAY_OK) {
        err = add_held(&search);
    }
    (void)system_array_unique(formers, sizeof(struct store_former),
                              compare_teams);
    assay_buffer_clear(&search.counted);
    assay_buffer_clear(&search.live);
    return err == ASSAY_OK ? assay_buffer_err(formers) : err;
}

const struct store_former *store_former_in(const struct assay_buffer *formers,
                                           const struct assay_id *team)
{
    const size_t size = sizeof(struct store_former);

    return formers->len == 0 ? nullptr
                             : bsearch(team, formers->data, formers->len / size,
                                       size, compare_teams);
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
