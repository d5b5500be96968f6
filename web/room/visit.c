/* SPDX-License-Identifier: Apache-2.0 */
#include "visit.h"

#include "choice.h"
#include "store/teams/counted.h"
#include "store/teams/hosted.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/profile.h"

#include <stdlib.h>

static bool gives_body(void *choice, const struct store_row *row)
{
    return web_choice_gives_body(choice, &row->record);
}

static bool shows(void *choice, const struct store_row *row)
{
    return row->record.body.data != NULL ||
           web_choice_shows(choice, &row->record);
}

static enum assay_err begin(struct web_visit *visit,
                            const struct web_room *room,
                            struct store_view *lent, uint64_t as_of_s)
{
    struct web_choice *choice = calloc(1, sizeof(*choice));
    enum assay_err err = ASSAY_E_NOMEM;

    *visit = (struct web_visit){
        .room = room, .choice = choice, .is_lent = lent != NULL};
    /* Today's choices and revocations hold for a look at the past, too. */
    if (choice != NULL) {
        choice->ledger = room->ledger;
        choice->team = room->team;
        choice->view = lent;
        err = lent != NULL
                  ? ASSAY_OK
                  : store_view_begin(room->ledger, STORE_NOW, &choice->view);
    }
    if (err == ASSAY_OK) {
        err = store_view_mask(choice->view, as_of_s,
                              (struct store_filter){gives_body, choice},
                              &visit->view);
    }
    if (err != ASSAY_OK) {
        web_visit_end(visit);
    }
    return err;
}

enum assay_err web_visit_begin(struct web_visit *visit,
                               const struct web_room *room, uint64_t as_of_s)
{
    return begin(visit, room, NULL, as_of_s);
}

enum assay_err web_visit_begin_on(struct web_visit *visit,
                                  const struct web_room *room,
                                  struct store_view *view)
{
    return begin(visit, room, view, STORE_NOW);
}

void web_visit_end(struct web_visit *visit)
{
    while (visit->chain_count > 0) {
        store_chain_free(visit->chains[--visit->chain_count]);
    }
    store_view_end(visit->view);
    store_view_end(visit->today);
    if (visit->choice != NULL) {
        store_view_end(visit->is_lent ? NULL : visit->choice->view);
        web_choice_clear(visit->choice);
        free(visit->choice);
    }
    *visit = (struct web_visit){0};
}

enum assay_err web_visit_err(const struct web_visit *visit)
{
    return visit->choice->err;
}

const struct assay_id *web_visit_teams(const struct web_visit *visit,
                                       size_t *count_out)
{
    return web_choice_teams(visit->choice, count_out);
}

bool web_visit_shows_team(const struct web_visit *visit,
                          const struct assay_id *team)
{
    return (web_choice_of_team(visit->choice, team) & STORE_SHOWS_VERDICTS) !=
           0;
}

/* ASSAY_E_EXISTS if several desks are at home. */
static enum assay_err find_owner(struct web_visit *visit,
                                 struct assay_id *team_out)
{
    struct store_teams own = {NULL, 0};

    if (visit->room->team != NULL) {
        *team_out = *visit->room->team;
        return ASSAY_OK;
    }
    struct store_view *view = visit->choice->view;
    enum assay_err err =
        store_own_teams_cached(visit->room->ledger, view, &own);

    if (err == ASSAY_OK) {
        err = store_counted_home(view, &own, team_out);
    }
    store_teams_clear(&own);
    return err;
}

const struct assay_site *web_visit_site(struct web_visit *visit)
{
    struct assay_profile profile;
    struct assay_id team;

    if (visit->has_site) {
        return &visit->site;
    }
    visit->has_site = true;
    enum assay_err err = find_owner(visit, &team);

    if (err == ASSAY_OK && store_view_as_of(visit->view) != STORE_NOW) {
        err = store_view_mask(visit->choice->view, STORE_NOW,
                              (struct store_filter){gives_body, visit->choice},
                              &visit->today);
    }
    if (err == ASSAY_OK && web_visit_shows_team(visit, &team) &&
        store_team_profile(visit->today != NULL ? visit->today : visit->view,
                           &team, &profile) == ASSAY_OK) {
        visit->site = profile.site;
    }
    return &visit->site;
}

bool web_visit_is_of(struct web_visit *visit, const struct assay_id *team)
{
    struct store_view *view = visit->choice->view;
    struct store_teams own = {NULL, 0};
    struct store_hosting hosting = {.is_guest = false};

    if (visit->room->team != NULL) {
        return assay_id_equal(visit->room->team, team);
    }
    const bool is_own =
        store_own_teams_cached(visit->room->ledger, view, &own) == ASSAY_OK &&
        store_teams_have(&own, team);

    store_teams_clear(&own);
    return is_own && !(store_hosting_find(view, team, &hosting) == ASSAY_OK &&
                       hosting.is_guest);
}

bool web_visit_shows(struct web_visit *visit, const struct store_row *row)
{
    return web_choice_shows(visit->choice, &row->record);
}

bool web_visit_upholds(struct web_visit *visit, const struct store_row *row)
{
    return web_choice_upholds(visit->choice, &row->record);
}

bool web_item_speaks(const struct store_item *item)
{
    return item != NULL && item->is_held &&
           item->validity.state == ASSAY_STANDS && !item->is_retracted &&
           item->body == STORE_BODY_HELD;
}

static bool shows_id(struct web_choice *choice, const struct assay_id *id,
                     enum assay_kind kind)
{
    struct store_row row;

    return web_choice_is_ok(choice, store_view_by_id(choice->view, id, &row)) &&
           row.record.payload.kind == kind &&
           web_choice_shows(choice, &row.record);
}

enum assay_err web_visit_chain(struct web_visit *visit,
                               const struct assay_id *claim,
                               const struct store_chain_options *options,
                               struct store_chain **chain_out)
{
    struct store_chain_options ours = *options;
    struct store_chain *chain = NULL;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (size_t i = 0; i < visit->chain_count; i++) {
        if (assay_id_equal(&visit->chains[i]->item.id, claim) &&
            store_chain_share(visit->chains[i], options)) {
            *chain_out = visit->chains[i];
            return ASSAY_OK;
        }
    }
    ours.own_teams = web_visit_teams(visit, &ours.own_team_count);
    ours.ignores_trust = true;
    ours.filter = (struct store_filter){shows, visit->choice};
    if (shows_id(visit->choice, claim, ASSAY_KIND_CLAIM)) {
        err = store_chain_walk(visit->view, visit->room->ledger, claim, &ours,
                               &chain);
    }
    if (web_visit_err(visit) != ASSAY_OK) {
        store_chain_free(chain);
        return web_visit_err(visit);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (visit->keeps_chains && visit->chain_count < WEB_VISIT_CHAINS_MAX &&
        store_chain_share(chain, options)) {
        visit->chains[visit->chain_count++] = chain;
    }
    *chain_out = chain;
    return ASSAY_OK;
}

bool web_visit_hides(struct web_visit *visit, const struct assay_id *id)
{
    return web_choice_has(visit->choice, STORE_CHOICE_HIDDEN, id);
}

bool web_visit_releases(struct web_visit *visit, const struct assay_id *capture)
{
    return web_choice_has(visit->choice, STORE_CHOICE_RELEASED, capture) &&
           shows_id(visit->choice, capture, ASSAY_KIND_CAPTURE);
}
