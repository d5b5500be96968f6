/* SPDX-License-Identifier: Apache-2.0 */
#include "visit.h"

#include "choice.h"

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
    store_view_end(visit->view);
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

uint64_t web_visit_version(const struct web_visit *visit)
{
    return store_view_commits(visit->view);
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

bool web_visit_shows(struct web_visit *visit, const struct store_row *row)
{
    return web_choice_shows(visit->choice, &row->record);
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
    if (err == ASSAY_OK) {
        *chain_out = chain;
    }
    return err;
}

bool web_visit_releases(struct web_visit *visit, const struct assay_id *capture)
{
    return web_choice_has(visit->choice, STORE_CHOICE_RELEASED, capture) &&
           shows_id(visit->choice, capture, ASSAY_KIND_CAPTURE);
}
