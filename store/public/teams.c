/* SPDX-License-Identifier: Apache-2.0 */
#include "visibility.h"

#include "../teams/counted.h"
#include "../teams/hosted.h"
#include "../teams/omitted.h"
#include "../teams/own_teams_cache.h"
#include "../teams/team_list.h"
#include "../teams/ties.h"
#include "../teams/trust.h"
#include "../view_cache.h"
#include "protocol/id_table.h"
#include "system/array.h"

#define SHOWS_BOTH (STORE_SHOWS_VERDICTS | STORE_SHOWS_OBJECTIONS)

void store_visibility_clear(struct store_visibility *visibility)
{
    store_teams_clear(&visibility->own);
    store_teams_clear(&visibility->chosen);
    assay_buffer_clear(&visibility->counted);
    assay_buffer_clear(&visibility->lost_files);
    store_lineage_clear(&visibility->untouched);
    store_visibility_forget(&visibility->uncovered);
    store_visibility_forget(&visibility->judged);
}

void store_visibility_recover(struct store_visibility *visibility)
{
    if (visibility->err == ASSAY_E_CORRUPT) {
        visibility->err = ASSAY_OK;
    }
    visibility->knows_covers = false;
    visibility->knows_lost_files = false;
    assay_buffer_clear(&visibility->lost_files);
    store_lineage_clear(&visibility->untouched);
    store_visibility_forget(&visibility->uncovered);
    store_visibility_forget(&visibility->judged);
}

void store_visibility_forget(struct assay_id_entry **table)
{
    while (*table != NULL) {
        free(assay_id_table_pop(table));
    }
}

bool store_visibility_is_ok(struct store_visibility *visibility,
                            enum assay_err err)
{
    if (visibility->err == ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        visibility->err = err;
    }
    return err == ASSAY_OK;
}

static void read_own(struct store_visibility *visibility)
{
    if (!visibility->has_own) {
        visibility->has_own = true;
        store_visibility_is_ok(visibility,
                               store_own_teams_cached(visibility->ledger,
                                                      visibility->view,
                                                      &visibility->own));
    }
}

bool store_visibility_is_room_of(struct store_visibility *visibility,
                                 const struct assay_id *team)
{
    if (visibility->team != NULL) {
        return assay_id_equal(visibility->team, team);
    }
    read_own(visibility);
    return store_teams_have(&visibility->own, team) &&
           !store_hosted_is_guest(visibility->view, team);
}

static struct store_decision last_decision(struct store_visibility *visibility,
                                           const struct assay_id *id)
{
    struct store_view *view = visibility->view;
    struct store_decision last = {.sort = STORE_DECISION_HIDDEN, .id = *id};
    struct store_decision heard = last;
    struct assay_id desk = {{0}};

    if (store_visibility_is_ok(
            visibility, store_choice_last(view, STORE_CHOICE_HIDDEN, &last)) &&
        last.is_on) {
        return last;
    }
    while (store_visibility_is_ok(visibility,
                                  store_heard_next_desk(view, &desk))) {
        if (store_visibility_is_ok(visibility,
                                   store_heard_get(view, &desk, &heard)) &&
            store_decision_is_later(&heard, &last) &&
            store_visibility_is_room_of(visibility, &desk)) {
            last = heard;
        }
    }
    return last;
}

uint64_t store_visibility_decided_at(struct store_visibility *visibility,
                                     const struct assay_id *id)
{
    return last_decision(visibility, id).at_s;
}

struct assay_bytes store_visibility_reason(struct store_visibility *visibility,
                                           const struct assay_id *id)
{
    return last_decision(visibility, id).value;
}

/* What another node of a desk hides is hidden in that desk's room alone. */
static bool desk_hides(struct store_visibility *visibility,
                       const struct assay_id *id)
{
    struct store_view *view = visibility->view;
    struct assay_id first = {{0}};

    if (visibility->team != NULL) {
        return store_visibility_is_ok(
            visibility, store_choice_desk_hides(view, visibility->team, id));
    }
    if (!store_visibility_is_ok(visibility,
                                store_heard_next_desk(view, &first))) {
        return false;
    }
    read_own(visibility);
    for (size_t index = 0; index < visibility->own.count; index++) {
        const struct assay_id *desk = &visibility->own.ids[index];

        if (store_visibility_is_ok(visibility,
                                   store_choice_desk_hides(view, desk, id)) &&
            !store_hosted_is_guest(view, desk)) {
            return true;
        }
    }
    return false;
}

bool store_visibility_hides_anything(struct store_visibility *visibility)
{
    struct store_choice first = {0};

    if (!visibility->has_hiding && !visibility->ignores_covers) {
        visibility->has_hiding = true;
        visibility->hides_anything =
            store_visibility_is_ok(
                visibility, store_choice_next(visibility->view,
                                              STORE_CHOICE_HIDDEN, &first)) ||
            desk_hides(visibility, NULL);
    }
    return visibility->hides_anything;
}

bool store_visibility_has(struct store_visibility *visibility,
                          enum store_choice_list list,
                          const struct assay_id *id)
{
    struct store_choice entry;

    if (list == STORE_CHOICE_HIDDEN &&
        !store_visibility_hides_anything(visibility)) {
        return false;
    }
    return store_visibility_is_ok(
               visibility,
               store_choice_get(visibility->view, list, id, &entry)) ||
           (list == STORE_CHOICE_HIDDEN && desk_hides(visibility, id));
}

static unsigned chosen_here(struct store_visibility *visibility,
                            const struct assay_id *team)
{
    unsigned ours =
        store_teams_have(&visibility->own, team) ? STORE_SHOWS_OURS : 0;
    struct store_choice entry;

    if (store_visibility_has(visibility, STORE_CHOICE_HIDDEN, team)) {
        return 0;
    }
    if (store_visibility_is_ok(visibility, store_choice_get(visibility->view,
                                                            STORE_CHOICE_TEAM,
                                                            team, &entry))) {
        return entry.value.len == 0 || entry.value.data[0] == 0
                   ? 0
                   : entry.value.data[0] | ours;
    }
    return store_teams_have(&visibility->chosen, team) ||
                   store_trust_has(visibility->view, team)
               ? SHOWS_BOTH | ours
               : 0;
}

/* The room's desks may have brought limits from another ledger. */
static unsigned shows_of(struct store_visibility *visibility,
                         const struct assay_id *team)
{
    unsigned shows = chosen_here(visibility, team);
    struct assay_id desk = {{0}};

    while (shows != 0 &&
           store_visibility_is_ok(
               visibility, store_heard_next_desk(visibility->view, &desk))) {
        if (store_visibility_is_room_of(visibility, &desk)) {
            store_visibility_is_ok(
                visibility,
                store_omitted_apply(visibility->view, &desk, team, &shows));
        }
    }
    return shows;
}

static void count_team(struct store_visibility *visibility,
                       const struct assay_id *team)
{
    if ((shows_of(visibility, team) & STORE_SHOWS_VERDICTS) != 0) {
        assay_buffer_add(&visibility->counted,
                         (struct assay_bytes){team->hash, sizeof(*team)});
    }
}

static void count_teams(struct store_visibility *visibility)
{
    struct store_view *view = visibility->view;
    struct store_choice entry = {0};
    struct assay_id team = {{0}};
    uint64_t since_s = 0;

    for (size_t index = 0; index < visibility->chosen.count; index++) {
        count_team(visibility, &visibility->chosen.ids[index]);
    }
    while (store_visibility_is_ok(visibility,
                                  store_trust_next(view, &team, &since_s))) {
        if (!store_teams_have(&visibility->chosen, &team)) {
            count_team(visibility, &team);
        }
    }
    while (store_visibility_is_ok(
        visibility, store_choice_next(view, STORE_CHOICE_TEAM, &entry))) {
        if (!store_teams_have(&visibility->chosen, &entry.id) &&
            !store_trust_has(view, &entry.id)) {
            count_team(visibility, &entry.id);
        }
    }
}

void store_visibility_cache_key(struct store_visibility *visibility,
                                struct assay_buffer *key)
{
    read_own(visibility);
    SYSTEM_ARRAY_ADD(key, visibility->past_s);
    assay_buffer_add_byte(key, visibility->ignores_covers);
    assay_buffer_add_byte(key, visibility->ignores_hidden_teams);
    assay_buffer_add_byte(key, visibility->team != NULL);
    if (visibility->team != NULL) {
        SYSTEM_ARRAY_ADD(key, *visibility->team);
    }
    for (size_t index = 0; index < visibility->own.count; index++) {
        SYSTEM_ARRAY_ADD(key, visibility->own.ids[index]);
    }
}

struct past {
    struct store_visibility *room;
    struct store_view *view;
    struct store_teams counted; /* By its rosters and separations. */
    struct store_team_list shown;
};

static bool picks_all(void *, const struct store_row *)
{
    return true;
}

/* Ties are stored outside the records, so a view of the past also lists later
 * ones. This skips them, and allies whose roster has become invalid since. */
static enum assay_err add_if_tied(void *context, const struct store_tie *tie)
{
    struct past *past = context;
    struct assay_alliance alliance;

    if (!tie->counts || tie->since_s > past->room->past_s ||
        store_teams_have(&past->room->chosen, &tie->team) ||
        !store_teams_have(&past->counted, &tie->team) ||
        (tie->sort == STORE_TIE_ALLY &&
         !(store_visibility_is_ok(
               past->room,
               store_alliance_find(past->view, &tie->keeper, &alliance)) &&
           store_why_withheld(past->room->view, &alliance.record,
                              STORE_IS_FALLEN) == 0))) {
        return ASSAY_OK;
    }
    return store_team_list_add(&past->shown, &tie->team);
}

static enum assay_err add_former_teams(struct store_visibility *room)
{
    struct past past = {.room = room};
    enum assay_err err =
        store_view_mask(room->view, room->past_s,
                        (struct store_filter){.picks = picks_all}, &past.view);

    if (err == ASSAY_OK) {
        err = room->team != nullptr
                  ? store_counted_by_desk(past.view, room->team, &past.counted)
                  : store_counted_at_home(past.view, &room->own, &past.counted);
    }
    for (size_t i = 0; err == ASSAY_OK && i < room->chosen.count; i++) {
        const struct assay_id *team = &room->chosen.ids[i];

        err = store_team_list_add(&past.shown, team);
        if (err == ASSAY_OK && store_visibility_is_room_of(room, team)) {
            err = store_ties_walk(past.view, team, add_if_tied, &past);
        }
    }
    store_view_end(past.view);
    store_teams_clear(&past.counted);
    store_teams_clear(&room->chosen);
    return store_team_list_finish(&past.shown, err, &room->chosen);
}

static void read_teams(struct store_visibility *visibility)
{
    struct store_view *view = visibility->view;
    struct assay_buffer *counted = &visibility->counted;
    struct assay_buffer key = {0};

    if (visibility->has_teams) {
        return;
    }
    visibility->has_teams = true;
    read_own(visibility);
    store_visibility_is_ok(
        visibility,
        visibility->team != NULL
            ? store_counted_by_desk(view, visibility->team, &visibility->chosen)
            : store_counted_at_home_cached(visibility->ledger, view,
                                           &visibility->chosen));
    if (visibility->past_s != 0) {
        store_visibility_is_ok(visibility, add_former_teams(visibility));
    }
    store_visibility_cache_key(visibility, &key);
    if (!store_view_cache_get(view, STORE_QUESTION_COUNTED_TEAMS, &key,
                              counted)) {
        count_teams(visibility);
        if (visibility->err == ASSAY_OK) {
            store_view_cache_put(view, STORE_QUESTION_COUNTED_TEAMS, &key,
                                 counted);
        }
    }
    assay_buffer_clear(&key);
    store_visibility_is_ok(visibility, assay_buffer_err(counted));
}

unsigned store_visibility_of_team(struct store_visibility *visibility,
                                  const struct assay_id *team)
{
    const size_t slot = team->hash[0] % STORE_LAST_TEAMS_MAX;

    read_teams(visibility);
    if (!assay_id_equal(team, &visibility->last_teams[slot])) {
        visibility->last_teams[slot] = *team;
        visibility->last_shows[slot] = shows_of(visibility, team);
    }
    return visibility->err == ASSAY_OK ? visibility->last_shows[slot] : 0;
}

const struct assay_id *
store_visibility_teams(struct store_visibility *visibility, size_t *count_out)
{
    read_teams(visibility);
    *count_out = visibility->err == ASSAY_OK
                     ? visibility->counted.len / sizeof(struct assay_id)
                     : 0;
    return (const struct assay_id *)visibility->counted.data;
}
