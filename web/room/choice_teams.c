/* SPDX-License-Identifier: Apache-2.0 */
#include "choice.h"

#include "store/teams/counted.h"
#include "store/teams/hosted.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/trust.h"

#define SHOWS_BOTH (STORE_SHOWS_VERDICTS | STORE_SHOWS_OBJECTIONS)

void web_choice_clear(struct web_choice *choice)
{
    store_teams_clear(&choice->own);
    store_teams_clear(&choice->chosen);
    assay_buffer_clear(&choice->counted);
}

bool web_choice_is_ok(struct web_choice *choice, enum assay_err err)
{
    if (choice->err == ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        choice->err = err;
    }
    return err == ASSAY_OK;
}

static void read_own(struct web_choice *choice)
{
    if (!choice->has_own) {
        choice->has_own = true;
        web_choice_is_ok(
            choice,
            store_own_teams_cached(choice->ledger, choice->view, &choice->own));
    }
}

/* What another node of a desk hides is hidden in that desk's room alone. */
static bool desk_hides(struct web_choice *choice, const struct assay_id *id)
{
    struct store_view *view = choice->view;
    struct assay_id first = {{0}};

    if (choice->team != NULL) {
        return web_choice_is_ok(
            choice, store_choice_desk_hides(view, choice->team, id));
    }
    if (!web_choice_is_ok(choice, store_heard_next_desk(view, &first))) {
        return false;
    }
    read_own(choice);
    for (size_t index = 0; index < choice->own.count; index++) {
        const struct assay_id *desk = &choice->own.ids[index];

        if (web_choice_is_ok(choice, store_choice_desk_hides(view, desk, id)) &&
            !store_hosted_is_guest(view, desk)) {
            return true;
        }
    }
    return false;
}

bool web_choice_hides_anything(struct web_choice *choice)
{
    struct store_choice first = {0};

    if (!choice->has_hiding) {
        choice->has_hiding = true;
        choice->hides_anything =
            web_choice_is_ok(
                choice,
                store_choice_next(choice->view, STORE_CHOICE_HIDDEN, &first)) ||
            desk_hides(choice, NULL);
    }
    return choice->hides_anything;
}

bool web_choice_has(struct web_choice *choice, enum store_choice_list list,
                    const struct assay_id *id)
{
    struct store_choice entry;

    if (list == STORE_CHOICE_HIDDEN && !web_choice_hides_anything(choice)) {
        return false;
    }
    return web_choice_is_ok(choice,
                            store_choice_get(choice->view, list, id, &entry)) ||
           (list == STORE_CHOICE_HIDDEN && desk_hides(choice, id));
}

static unsigned shows_of(struct web_choice *choice, const struct assay_id *team)
{
    unsigned ours = store_teams_have(&choice->own, team) ? STORE_SHOWS_OURS : 0;
    struct store_choice entry;

    if (web_choice_has(choice, STORE_CHOICE_HIDDEN, team)) {
        return 0;
    }
    if (web_choice_is_ok(
            choice,
            store_choice_get(choice->view, STORE_CHOICE_TEAM, team, &entry))) {
        return entry.value.len == 0 || entry.value.data[0] == 0
                   ? 0
                   : entry.value.data[0] | ours;
    }
    return store_teams_have(&choice->chosen, team) ||
                   store_trust_has(choice->view, team)
               ? SHOWS_BOTH | ours
               : 0;
}

static void count_team(struct web_choice *choice, const struct assay_id *team)
{
    if ((shows_of(choice, team) & STORE_SHOWS_VERDICTS) != 0) {
        assay_buffer_add(&choice->counted,
                         (struct assay_bytes){team->hash, sizeof(*team)});
    }
}

static void read_teams(struct web_choice *choice)
{
    struct store_view *view = choice->view;
    struct store_choice entry = {0};
    struct assay_id team = {{0}};
    uint64_t since_s = 0;

    if (choice->has_teams) {
        return;
    }
    choice->has_teams = true;
    read_own(choice);
    web_choice_is_ok(
        choice, choice->team != NULL
                    ? store_counted_by_desk(view, choice->team, &choice->chosen)
                    : store_counted_at_home_cached(choice->ledger, view,
                                                   &choice->chosen));
    for (size_t index = 0; index < choice->chosen.count; index++) {
        count_team(choice, &choice->chosen.ids[index]);
    }
    while (web_choice_is_ok(choice, store_trust_next(view, &team, &since_s))) {
        if (!store_teams_have(&choice->chosen, &team)) {
            count_team(choice, &team);
        }
    }
    while (web_choice_is_ok(
        choice, store_choice_next(view, STORE_CHOICE_TEAM, &entry))) {
        if (!store_teams_have(&choice->chosen, &entry.id) &&
            !store_trust_has(view, &entry.id)) {
            count_team(choice, &entry.id);
        }
    }
    web_choice_is_ok(choice, assay_buffer_err(&choice->counted));
}

unsigned web_choice_of_team(struct web_choice *choice,
                            const struct assay_id *team)
{
    read_teams(choice);
    if (!assay_id_equal(team, &choice->last_team)) {
        choice->last_team = *team;
        choice->last_shows = shows_of(choice, team);
    }
    return choice->err == ASSAY_OK ? choice->last_shows : 0;
}

const struct assay_id *web_choice_teams(struct web_choice *choice,
                                        size_t *count_out)
{
    read_teams(choice);
    *count_out = choice->err == ASSAY_OK
                     ? choice->counted.len / sizeof(struct assay_id)
                     : 0;
    return (const struct assay_id *)choice->counted.data;
}
