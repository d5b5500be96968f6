/* SPDX-License-Identifier: Apache-2.0 */
#include "whole.h"

#include "../chain/links.h"
#include "../chain/takedown.h"
#include "../refs.h"
#include "../teams/choices.h"
#include "system/array.h"

/* Parts of parts. Anything deeper counts as a circle. */
#define DEPTH_MAX 8

#define OF_WHOLE SIZE_MAX

struct wording {
    struct assay_id id;
    size_t part_index; /* Or OF_WHOLE. */
};

struct listing {
    struct store_walk walk; /* For the view and the first failure. */
    const struct store_part_query *query;
    struct store_part_list *parts;
    struct wording *wordings; /* Of the whole and of its parts. */
    size_t count;
};

static bool is_by(const struct store_item *item, const struct assay_id *team)
{
    return item->validity.authority != NULL &&
           assay_id_equal(&item->validity.authority->team, team);
}

static enum assay_err find_wordings(struct store_view *view,
                                    const struct store_whole_query *query,
                                    const struct assay_id *claim,
                                    struct store_wordings *wordings_out)
{
    struct store_item item;
    struct store_row row;
    const enum assay_err err = store_item_find(view, claim, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    return store_wordings_find(view, claim,
                               is_by(&item, &query->team) ? query->reader
                                                          : STORE_FOR_PUBLIC,
                               wordings_out);
}

static bool may_follow(const struct store_whole_query *query,
                       const struct store_item *item)
{
    return store_item_is_live(item) &&
           (query->reader == STORE_FOR_DESK || !item->is_waiting) &&
           store_filter_picks(query->filter, item->row);
}

/* ASSAY_E_NOT_FOUND unless the link counts, and its whole can be shown. */
static enum assay_err follow(struct store_view *view,
                             const struct store_whole_query *query,
                             struct store_row *link, struct assay_id *whole_out)
{
    struct store_wordings wordings;
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_fill(view, link, false, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (!is_by(&item, &query->team) || !may_follow(query, &item)) {
        return ASSAY_E_NOT_FOUND;
    }
    err = find_wordings(view, query,
                        assay_record_about(&link->record, ASSAY_REL_PART_OF),
                        &wordings);
    if (err == ASSAY_OK) {
        err = store_item_find(view, &wordings.current, &row, &item);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.payload.kind != ASSAY_KIND_CLAIM ||
        !may_follow(query, &item)) {
        return ASSAY_E_NOT_FOUND;
    }
    *whole_out = wordings.current;
    return ASSAY_OK;
}

/* Goes one level up from any wording; ASSAY_E_NOT_FOUND at the top. */
static enum assay_err step_up(struct store_view *view,
                              const struct store_whole_query *query,
                              const struct store_wordings *wordings,
                              struct assay_id *whole_out)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < wordings->all.count;
         i++) {
        const struct assay_id *part = &wordings->all.claims[i].id;
        struct store_row link;
        uint64_t lsn = 0;

        while ((err = store_links_next(view, part, ASSAY_REL_PART_OF, &lsn,
                                       &link)) == ASSAY_OK) {
            err = assay_record_is_on(&link.record, part)
                      ? follow(view, query, &link, whole_out)
                      : ASSAY_E_NOT_FOUND;
            if (err != ASSAY_E_NOT_FOUND) {
                break;
            }
        }
    }
    return err;
}

enum assay_err store_whole_find(struct store_view *view,
                                const struct store_whole_query *query,
                                const struct assay_id *claim,
                                struct assay_id *whole_out)
{
    struct store_wordings wordings;
    enum assay_err err = find_wordings(view, query, claim, &wordings);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_id own = wordings.current;
    struct assay_id whole = own;

    for (size_t depth = 0; err == ASSAY_OK && depth <= DEPTH_MAX; depth++) {
        err = step_up(view, query, &wordings, &whole);
        if (err == ASSAY_OK) {
            err = find_wordings(view, query, &whole, &wordings);
        }
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *whole_out = err == ASSAY_OK ? own : whole;
    return ASSAY_OK;
}

/* Finds the team's last takedown of any of some wordings. */
static bool find_takedown(struct store_view *view, const struct assay_id *team,
                          const struct store_wordings *wordings,
                          struct store_takedown *last_out)
{
    *last_out = (struct store_takedown){};
    for (size_t i = 0; i < wordings->all.count; i++) {
        struct store_takedown takedown = {};

        while (store_takedown_next(view, &wordings->all.claims[i].id,
                                   &takedown) == ASSAY_OK) {
            if (assay_id_equal(&takedown.team, team) &&
                takedown.lsn > last_out->lsn) {
                *last_out = takedown;
            }
        }
    }
    return last_out->lsn != 0;
}

static bool is_kept(struct store_view *view, const struct store_wordings *part,
                    const struct store_takedown *takedown)
{
    struct store_item note;
    struct store_row row;
    uint64_t lsn = 0;
    bool is_found = false;

    while (!is_found && store_refs_next(view, &takedown->main, ASSAY_KIND_NOTE,
                                        &lsn, &row) == ASSAY_OK) {
        const bool counts =
            store_item_fill(view, &row, false, &note) == ASSAY_OK &&
            note.validity.state == ASSAY_STANDS &&
            is_by(&note, &takedown->team) &&
            note.validity.authority->role == ASSAY_ROLE_EDITOR;

        for (size_t i = 0; counts && i < part->all.count; i++) {
            is_found |=
                assay_record_is_on(&row.record, &part->all.claims[i].id);
        }
    }
    return is_found;
}

/* A restored ledger hides what it knows to be taken down. */
static bool has_stand_in(struct store_view *view,
                         const struct store_wordings *wordings)
{
    const struct assay_bytes start = assay_bytes_of(STORE_CHOICE_STAND_IN);
    struct store_choice hiding;
    bool is_found = false;

    for (size_t i = 0; !is_found && i < wordings->all.count; i++) {
        is_found =
            store_choice_get(view, STORE_CHOICE_HIDDEN,
                             &wordings->all.claims[i].id,
                             &hiding) == ASSAY_OK &&
            hiding.value.len > start.len &&
            assay_bytes_equal(
                (struct assay_bytes){hiding.value.data, start.len}, start);
    }
    return is_found;
}

bool store_whole_holds_back(struct store_view *view,
                            const struct assay_id *team,
                            const struct assay_record *draft,
                            struct assay_id *whole_out)
{
    const struct store_whole_query query = {.team = *team,
                                            .reader = STORE_FOR_DESK};
    struct store_takedown takedown;
    struct store_wordings part;
    struct store_wordings above;

    if (draft->payload.kind != ASSAY_KIND_CLAIM ||
        find_wordings(view, &query, &draft->id, &part) != ASSAY_OK) {
        return false;
    }
    for (size_t depth = 0;
         depth < DEPTH_MAX &&
         step_up(view, &query, depth == 0 ? &part : &above, whole_out) ==
             ASSAY_OK &&
         find_wordings(view, &query, whole_out, &above) == ASSAY_OK;
         depth++) {
        if (find_takedown(view, team, &above, &takedown) ||
            has_stand_in(view, &above)) {
            return store_wordings_public(view, &draft->id,
                                         &(struct assay_id){}) != ASSAY_OK &&
                   (takedown.lsn == 0 || !is_kept(view, &part, &takedown));
        }
    }
    return false;
}

static const struct wording *find_listed(const struct listing *listing,
                                         const struct assay_id *id)
{
    for (size_t i = 0; i < listing->count; i++) {
        if (assay_id_equal(&listing->wordings[i].id, id)) {
            return &listing->wordings[i];
        }
    }
    return NULL;
}

/* STORE_FOR_PUBLIC gives a draft only if no wording is published. */
static bool find_newest(struct store_walk *walk, const struct assay_id *claim,
                        enum store_scope reader, struct store_row *row_out,
                        struct store_item *item_out)
{
    struct store_wordings wordings;

    if (!store_walk_ok(walk, store_wordings_find(walk->view, claim,
                                                 STORE_FOR_DESK, &wordings))) {
        return false;
    }
    if (reader == STORE_FOR_PUBLIC) {
        (void)store_walk_ok(
            walk, store_wordings_public(walk->view, claim, &wordings.current));
    }
    return store_walk_ok(walk, store_item_find(walk->view, &wordings.current,
                                               row_out, item_out)) &&
           row_out->record.payload.kind == ASSAY_KIND_CLAIM &&
           item_out->validity.state == ASSAY_STANDS;
}

static void add_wordings(struct listing *listing, const struct assay_id *claim,
                         size_t part_index)
{
    static const enum store_scope scopes[] = {STORE_EVER_PUBLIC,
                                              STORE_FOR_DESK};
    struct store_walk *walk = &listing->walk;
    struct store_lineage all;

    for (size_t scope = 0; scope < sizeof(scopes) / sizeof(*scopes); scope++) {
        store_walk_ok(
            walk, store_wordings_list(walk->view, claim, scopes[scope], &all));
        for (size_t i = 0; i < all.count; i++) {
            const struct wording wording = {all.entries[i].id, part_index};

            if (find_listed(listing, &wording.id) == NULL) {
                store_walk_ok(walk,
                              SYSTEM_ARRAY_PUSH(listing->wordings,
                                                listing->count, &wording));
            }
        }
        store_lineage_clear(&all);
    }
}

/* Moves to the next part-of link that names a claim, and gives its other end.
 */
static bool next_link(struct store_walk *walk, const struct assay_id *claim,
                      uint64_t *lsn, struct store_item *link,
                      struct assay_id *other_out)
{
    while (store_walk_ok(walk,
                         store_links_next(walk->view, claim, ASSAY_REL_PART_OF,
                                          lsn, link->row))) {
        if (assay_joining_relation(&link->row->record, claim, other_out) ==
                ASSAY_REL_PART_OF &&
            store_walk_ok(
                walk, store_item_fill(walk->view, link->row, false, link)) &&
            link->validity.state == ASSAY_STANDS) {
            return true;
        }
    }
    return false;
}

/* A stranger's link can't make the team's claim a part. A withdrawn part has
 * lost its link, but not its words. */
static bool makes_part(const struct store_part_query *query,
                       const struct store_item *link,
                       const struct store_item *part)
{
    const struct assay_id *team = &query->team;

    if (link->is_retracted && !query->has_former &&
        !store_item_is_withdrawn(part)) {
        return false;
    }
    if (is_by(part, team)) {
        return is_by(link, team) && !(part->is_waiting && part->is_retracted);
    }
    return !part->is_waiting && part->validity.authority != NULL &&
           (is_by(link, team) ||
            (is_by(link, &part->validity.authority->team) &&
             !link->is_waiting));
}

static void add_parts_of(struct listing *listing, struct assay_id whole)
{
    const struct assay_id *team = &listing->query->team;
    struct store_part_list *parts = listing->parts;
    struct store_walk *walk = &listing->walk;
    struct store_row rows[2];
    struct store_item link = {.row = &rows[0]};
    struct store_item item;
    struct assay_id id;
    uint64_t lsn = 0;

    while (next_link(walk, &whole, &lsn, &link, &id)) {
        if (find_listed(listing, &id) != NULL ||
            !assay_record_is_on(&rows[0].record, &id) ||
            !find_newest(walk, &id, STORE_FOR_PUBLIC, &rows[1], &item) ||
            find_listed(listing, &item.id) != NULL ||
            !makes_part(listing->query, &link, &item)) {
            continue;
        }
        const struct store_part part = {.id = item.id,
                                        .is_draft = item.is_waiting,
                                        .is_foreign = !is_by(&item, team)};

        add_wordings(listing, &part.id, parts->count);
        store_walk_ok(walk,
                      SYSTEM_ARRAY_PUSH(parts->items, parts->count, &part));
    }
}

static bool is_down(struct listing *listing, const struct assay_id *claim)
{
    struct store_walk *walk = &listing->walk;
    struct store_takedown takedown;
    struct store_lineage all;
    bool is_found = false;

    store_walk_ok(
        walk, store_wordings_list(walk->view, claim, STORE_EVER_PUBLIC, &all));
    for (size_t i = 0; !is_found && i < all.count; i++) {
        is_found = store_walk_ok(
            walk, store_takedown_by_team(walk->view, &all.entries[i].id,
                                         &listing->query->team, &takedown));
    }
    store_lineage_clear(&all);
    return is_found;
}

static bool stays(struct listing *listing, const struct assay_id *whole)
{
    const struct wording *listed = find_listed(listing, whole);
    const bool hides = listing->query->purpose == STORE_TO_HIDE;
    struct store_walk *walk = &listing->walk;
    struct store_choice choice;
    struct store_item item;
    struct store_row row;

    if (listed != NULL) {
        return listed->part_index != OF_WHOLE &&
               !store_part_goes_along(
                   &listing->parts->items[listed->part_index]);
    }
    if (!find_newest(walk, whole, STORE_FOR_PUBLIC, &row, &item) ||
        !store_item_is_live(&item)) {
        return false;
    }
    if (hides &&
        store_walk_ok(walk, store_choice_get(walk->view, STORE_CHOICE_HIDDEN,
                                             &item.id, &choice))) {
        return false;
    }
    return !(hides || listing->query->purpose == STORE_TO_TAKE_DOWN) ||
           (!item.is_waiting && !is_down(listing, &item.id));
}

/* Returns whether a wording has shown that its part stays. */
static bool finds_that_it_stays(struct listing *listing,
                                const struct wording *wording)
{
    const struct store_part_query *query = listing->query;
    struct store_part *part = &listing->parts->items[wording->part_index];
    struct store_row row;
    struct store_item link = {.row = &row};
    struct assay_id whole;
    uint64_t lsn = 0;

    if (!store_part_goes_along(part)) {
        return false;
    }
    part->is_kept =
        system_array_has_id(query->keep, query->keep_count, &wording->id);
    while (!part->is_shared &&
           next_link(&listing->walk, &wording->id, &lsn, &link, &whole)) {
        part->is_shared = assay_record_is_on(&row.record, &wording->id) &&
                          is_by(&link, &query->team) && !link.is_retracted &&
                          stays(listing, &whole);
    }
    return !store_part_goes_along(part);
}

enum assay_err store_whole_list_parts(struct store_view *view,
                                      const struct store_part_query *query,
                                      const struct assay_id *claim,
                                      struct store_part_list *parts_out)
{
    struct listing listing = {
        .walk.view = view, .query = query, .parts = parts_out};
    struct store_item item;
    struct store_row row;

    *parts_out = (struct store_part_list){NULL, 0};
    if (find_newest(&listing.walk, claim, STORE_FOR_PUBLIC, &row, &item)) {
        add_wordings(&listing, &item.id, OF_WHOLE);
    }
    const size_t first = listing.count;

    for (size_t i = 0; listing.walk.err == ASSAY_OK && i < listing.count; i++) {
        if (i < first ||
            !parts_out->items[listing.wordings[i].part_index].is_foreign) {
            add_parts_of(&listing, listing.wordings[i].id);
        }
    }
    /* A part that stays keeps its own parts. */
    for (bool has_news = true; has_news && listing.walk.err == ASSAY_OK;) {
        has_news = false;
        for (size_t i = first; i < listing.count; i++) {
            has_news |= finds_that_it_stays(&listing, &listing.wordings[i]);
        }
    }
    free(listing.wordings);
    return listing.walk.err;
}

bool store_whole_speaker(struct store_view *view, const struct assay_id *claim,
                         enum store_scope reader,
                         struct assay_bytes *speaker_out)
{
    struct assay_claim fields;
    struct store_item item;
    struct store_row row;

    if (!find_newest(&(struct store_walk){.view = view}, claim, reader, &row,
                     &item) ||
        !store_item_is_live(&item) ||
        assay_claim_read(row.record.body, &fields, NULL) != ASSAY_OK) {
        return false;
    }
    *speaker_out = fields.speaker;
    return true;
}
