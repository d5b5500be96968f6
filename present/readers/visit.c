/* SPDX-License-Identifier: Apache-2.0 */
#include "visit.h"

#include "store/public/cover.h"
#include "store/public/reader_view.h"
#include "store/refs.h"
#include "store/teams/counted.h"
#include "store/teams/own_teams_cache.h"
#include "store/teams/site.h"
#include "store/view_cache.h"

#include <stdlib.h>

#define TEXTS_BLOCK 1024

static void add_mask_key(void *context, struct assay_buffer *key)
{
    struct store_visibility *visibility = context;

    store_visibility_cache_key(visibility, key);
    key->has_failed |= visibility->err != ASSAY_OK;
}

static enum assay_err begin(struct present_visit *visit,
                            const struct present_room *room,
                            struct store_view *lent, uint64_t as_of_s)
{
    struct store_visibility *visibility = calloc(1, sizeof(*visibility));
    enum assay_err err = ASSAY_E_NOMEM;

    *visit = (struct present_visit){
        .room = room, .visibility = visibility, .is_lent = lent != NULL};
    /* Today's choices and revocations hold for a look at the past, too. */
    if (visibility != NULL) {
        visibility->ledger = room->ledger;
        visibility->team = room->team;
        visibility->past_s = as_of_s != STORE_NOW ? as_of_s : 0;
        visibility->view = lent;
        visibility->shows_damaged_checks = lent != NULL;
        err = lent != NULL ? ASSAY_OK
                           : store_view_begin(room->ledger, STORE_NOW,
                                              &visibility->view);
    }
    if (err == ASSAY_OK) {
        err = store_reader_view(visibility, as_of_s, &visit->view);
    }
    if (err == ASSAY_OK) {
        store_view_share_names(visit->view, add_mask_key);
    } else {
        present_visit_end(visit);
    }
    return err;
}

enum assay_err present_visit_begin(struct present_visit *visit,
                                   const struct present_room *room,
                                   uint64_t as_of_s)
{
    return begin(visit, room, NULL, as_of_s);
}

enum assay_err present_visit_begin_on(struct present_visit *visit,
                                      const struct present_room *room,
                                      struct store_view *view)
{
    return begin(visit, room, view, STORE_NOW);
}

void present_visit_end(struct present_visit *visit)
{
    store_kept_checks_clear(&visit->kept);
    system_arena_clear(&visit->texts);
    store_view_end(visit->view);
    store_view_end(visit->today);
    if (visit->visibility != NULL) {
        store_view_end(visit->is_lent ? NULL : visit->visibility->view);
        store_visibility_clear(visit->visibility);
        free(visit->visibility);
    }
    *visit = (struct present_visit){0};
}

enum assay_err present_visit_err(const struct present_visit *visit)
{
    const enum assay_err err = visit->visibility->err;

    return err != ASSAY_OK ? err : store_view_err(visit->view);
}

const struct store_damaged *
present_visit_damaged(const struct present_visit *visit)
{
    return store_damaged_met(visit->view);
}

bool present_visit_lacks_checks(const struct present_visit *visit)
{
    return store_damaged_costs_checks(present_visit_damaged(visit));
}

const struct assay_id *present_visit_teams(const struct present_visit *visit,
                                           size_t *count_out)
{
    return store_visibility_teams(visit->visibility, count_out);
}

const struct assay_bytes *present_visit_team_names(struct present_visit *visit)
{
    size_t count = 0;
    const struct assay_id *teams = present_visit_teams(visit, &count);

    if (visit->team_names == NULL) {
        system_arena_init(&visit->texts, TEXTS_BLOCK);
        visit->team_names = system_arena_alloc_array(
            &visit->texts, count + 1, sizeof(*visit->team_names));
        for (size_t i = 0; visit->team_names != NULL && i < count; i++) {
            visit->team_names[i] = store_team_name(visit->view, &teams[i]);
        }
    }
    return visit->team_names;
}

bool present_visit_shows_team(const struct present_visit *visit,
                              const struct assay_id *team)
{
    return (store_visibility_of_team(visit->visibility, team) &
            STORE_SHOWS_VERDICTS) != 0;
}

/* ASSAY_E_EXISTS if several desks are at home. */
static enum assay_err find_owner(struct present_visit *visit,
                                 struct assay_id *team_out)
{
    struct store_teams own = {NULL, 0};

    if (visit->room->team != NULL) {
        *team_out = *visit->room->team;
        return ASSAY_OK;
    }
    struct store_view *view = visit->visibility->view;
    enum assay_err err =
        store_own_teams_cached(visit->room->ledger, view, &own);

    if (err == ASSAY_OK) {
        err = store_counted_home(view, &own, team_out);
    }
    store_teams_clear(&own);
    return err;
}

const struct assay_site *present_visit_site(struct present_visit *visit)
{
    struct store_site site;
    struct assay_id team;

    if (visit->has_site) {
        return &visit->site;
    }
    visit->has_site = true;
    enum assay_err err = find_owner(visit, &team);

    if (err == ASSAY_OK && store_view_as_of(visit->view) != STORE_NOW) {
        err = store_reader_view(visit->visibility, STORE_NOW, &visit->today);
    }
    if (err == ASSAY_OK && present_visit_shows_team(visit, &team) &&
        store_team_site(visit->today != NULL ? visit->today : visit->view,
                        &team, &site) == ASSAY_OK) {
        visit->site = site.look;
        visit->desk = team;
        visit->has_desk = true;
        if (visit->site.name.len == 0) {
            visit->site.name = store_team_name(
                visit->today != NULL ? visit->today : visit->view, &team);
        }
    }
    return &visit->site;
}

const struct assay_id *present_visit_desk(struct present_visit *visit)
{
    (void)present_visit_site(visit);
    return visit->has_desk ? &visit->desk : NULL;
}

bool present_visit_is_of(struct present_visit *visit,
                         const struct assay_id *team)
{
    return store_visibility_is_room_of(visit->visibility, team);
}

bool present_visit_shows(struct present_visit *visit,
                         const struct store_row *row)
{
    return store_visibility_shows(visit->visibility, &row->record);
}

bool present_visit_upholds(struct present_visit *visit,
                           const struct store_row *row)
{
    return store_visibility_upholds(visit->visibility, &row->record);
}

struct store_viewer present_visit_readers(struct present_visit *visit)
{
    return (struct store_viewer){.view = visit->view,
                                 .room = visit->visibility,
                                 .desk = present_visit_desk(visit),
                                 .kept =
                                     visit->keeps_checks ? &visit->kept : NULL};
}

enum assay_err present_visit_check(struct present_visit *visit,
                                   const struct assay_id *claim,
                                   const struct store_check_options *options,
                                   struct store_check **check_out)
{
    const struct store_viewer readers = present_visit_readers(visit);

    return store_check_read(&readers, claim, options, check_out);
}

/* A thread's file has the words of all its posts. */
static bool has_hidden_post(struct present_visit *visit,
                            const struct assay_id *thread)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(visit->view, thread, ASSAY_KIND_CAPTURE, &lsn,
                           &row) == ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_POST_OF, thread) &&
            store_visibility_has(visit->visibility, STORE_CHOICE_HIDDEN,
                                 &row.record.id)) {
            return true;
        }
    }
    return false;
}

bool present_visit_releases(struct present_visit *visit,
                            const struct assay_id *capture)
{
    struct store_visibility *room = visit->visibility;
    struct store_row row;

    return store_visibility_has(room, STORE_CHOICE_RELEASED, capture) &&
           store_visibility_is_ok(
               room, store_view_by_id(room->view, capture, &row)) &&
           row.record.payload.kind == ASSAY_KIND_CAPTURE &&
           store_visibility_shows(room, &row.record) &&
           !has_hidden_post(visit, capture);
}
