/* SPDX-License-Identifier: Apache-2.0 */
/* Takes a check or record down, and shows it again (RECORDS 15.2). */
#include "cancel.h"
#include "choose.h"

#include "../chain/withheld.h"
#include "../fact_check/parts.h"
#include "../public/cover.h"
#include "system/array.h"

#define SHOWN_AGAIN "Shown again."
#define KEPT "{\"type\":\"kept\",\"value\":null}"

struct taking {
    struct assay_id team;
    struct assay_buffer parts; /* Ids of those that go along, with drafts. */
};

struct undoing {
    struct assay_id on;
    struct store_lineage wordings;
    struct store_lineage edits;
    struct assay_buffer undone;  /* Ids of takedowns. */
    struct assay_buffer notices; /* They may have gone with another check. */
};

static bool is_editor(struct store_act *act)
{
    return store_act_need(act, act->by.role == ASSAY_ROLE_EDITOR,
                          STORE_REFUSAL_NEEDS_EDITOR, NULL);
}

static bool are_taken_down(struct store_act *act,
                           const struct store_lsn_set *records)
{
    struct store_view *view = store_act_view(act);
    struct store_row row;
    bool are_down = true;

    for (size_t i = 0; are_down && i < records->count; i++) {
        are_down =
            store_act_ok(act,
                         store_view_by_lsn(view, records->list[i], &row)) &&
            store_cover_of(view, &act->by.team, &row.record.id).is_taken_down;
    }
    return are_down;
}

static bool has_id(const struct assay_buffer *ids, const struct assay_id *id)
{
    return system_array_has_id(system_array_items(ids),
                               ids->len / ASSAY_ID_SIZE, id);
}

static bool move_to_mended(struct store_act *act, struct assay_id *id)
{
    return store_act_found(act,
                           store_parts_move_to_mended(store_act_view(act), id));
}

/* main_takedown is the takedown with which this one is signed; or NULL. */
static struct assay_id put_takedown(struct store_act *act,
                                    const struct assay_id *on,
                                    const struct assay_id *main_takedown)
{
    struct store_draft takedown = store_draft_on(ASSAY_KIND_TAKEDOWN, on);

    if (main_takedown != NULL) {
        store_act_name(act, &takedown, ASSAY_REL_BELONGS_TO, main_takedown);
    }
    return store_act_put_note(act, &takedown, ASSAY_BYTES_NONE);
}

/* Takes down the page notices that a record's takedown has left alone. */
static void put_notices(struct store_act *act, struct assay_id on,
                        const struct assay_id *main_takedown)
{
    struct assay_buffer list = {};
    struct store_target notice;

    (void)store_act_ok(act, store_parts_list_notices(store_act_view(act), &on,
                                                     nullptr, &list));
    const struct assay_id *ids = system_array_items(&list);

    for (size_t i = 0; i < list.len / sizeof(*ids); i++) {
        if (store_act_find(act, &ids[i], 0, &notice) &&
            store_act_is_own(act, &notice.item) &&
            store_takedown_of_own(store_act_view(act), &notice.row.record) !=
                ASSAY_OK) {
            (void)put_takedown(act, &ids[i], main_takedown);
        }
    }
    assay_buffer_clear(&list);
}

/* Each gets its own, since a schedule heeds only the takedowns of the very
 * versions that it builds on. */
static void find_edits(struct store_walk *walk, const struct assay_record *from)
{
    struct store_lineage edits;
    struct store_item item;
    struct store_row row;

    store_walk_ok(
        walk, store_takedown_list_edits(walk->view, &from->id, NULL, &edits));
    for (size_t i = 1; i < edits.count; i++) {
        if (store_walk_ok(walk,
                          store_item_find(walk->view, &edits.entries[i].id,
                                          &row, &item)) &&
            !item.is_waiting && !item.is_blacked_out) {
            store_walk_take(walk, &row);
        }
    }
    store_lineage_clear(&edits);
}

/* A draft needs no takedown, since its whole holds it back. */
static void find_parts(struct store_walk *walk, const struct assay_record *from)
{
    const struct taking *taking = walk->context;
    const struct assay_id *ids = system_array_items(&taking->parts);

    (void)from;
    for (size_t i = 0; i < taking->parts.len / sizeof(*ids); i++) {
        if (store_is_published(walk->view, &ids[i])) {
            store_walk_take_id(walk, &ids[i]);
        }
    }
}

/* An edit that is down only with an earlier version would be shown despite that
 * version's takedown once this one is undone. */
static void take_further(struct store_walk *walk, struct store_row *row)
{
    const struct taking *taking = walk->context;

    if (!store_cover_of(walk->view, &taking->team, &row->record.id)
             .is_down_only_as_edit) {
        store_walk_ok(walk, store_lsn_set_add(walk->found, row->lsn));
    }
}

static const struct store_walk_rules rules = {
    .find = {[STORE_BOND_EARLIER_EDITS] = store_parts_find_mended,
             [STORE_BOND_LATER_EDITS] = find_edits}};

static const struct store_walk_rules further_rules = {
    .take = take_further,
    .find = {[STORE_BOND_SUPERSEDED] = store_parts_find_same_reasons,
             [STORE_BOND_PARTS] = find_parts}};

static void step_from(struct store_walk *walk, size_t index, uint32_t bonds)
{
    const struct store_lsn_set *found = walk->found;
    struct store_row row;

    if (index < found->count &&
        store_walk_ok(
            walk, store_view_by_lsn(walk->view, found->list[index], &row))) {
        store_walk_step(walk, &row.record, bonds);
    }
}

/* Signs for a record, and then for its other versions or its parts. */
static void put_takedowns(struct store_act *act, const struct assay_id *on,
                          struct taking *taking)
{
    struct store_lsn_set versions = {0};
    struct store_walk walk = {.view = store_act_view(act),
                              .purpose = STORE_TO_TAKE_DOWN,
                              .rules = &rules,
                              .context = taking,
                              .found = &versions};
    struct assay_id first = {{0}};
    struct store_row row;

    walk.err = store_lsn_set_init(&versions, store_view_last_lsn(walk.view));
    store_walk_take_id(&walk, on);
    step_from(&walk, 0, STORE_BOND(EARLIER_EDITS));
    step_from(&walk, versions.count - 1, STORE_BOND(LATER_EDITS));
    walk.rules = &further_rules;
    step_from(&walk, 0, STORE_BOND(SUPERSEDED) | STORE_BOND(PARTS));
    if (store_act_ok(act, walk.err) && are_taken_down(act, &versions)) {
        act->outcome.hints |= STORE_HINT_DOWN_ALREADY;
    }
    for (size_t i = 0;
         store_act_ok(act, walk.err) && i < versions.count &&
         store_act_ok(act, store_view_by_lsn(store_act_view(act),
                                             versions.list[i], &row));
         i++) {
        const struct assay_id written =
            put_takedown(act, &row.record.id, i == 0 ? NULL : &first);

        first = i == 0 ? written : first;
        put_notices(act, row.record.id, &first);
    }
    act->outcome.id = first;
    store_lsn_set_clear(&versions);
}

/* Whether a takedown was signed along with one of a record, for a version that
 * this has mended. One from before 0.5.0 shows that only by the order in
 * the log. */
static bool went_along(struct store_act *act,
                       const struct store_takedown *takedown,
                       const struct assay_id *id)
{
    struct store_view *view = store_act_view(act);
    struct assay_id version = *id;
    struct store_row row;
    bool fits =
        store_act_found(act, store_view_by_id(view, &takedown->id, &row));

    while (fits && !assay_id_equal(&takedown->on, &version)) {
        const struct assay_id before = row.record.payload.prev[0];

        fits = move_to_mended(act, &version) &&
               row.record.payload.prev_count > 0 &&
               store_act_found(act, store_view_by_id(view, &before, &row)) &&
               row.record.payload.kind == ASSAY_KIND_TAKEDOWN;
    }
    return fits && assay_record_is_on(&row.record, id);
}

static bool is_own_main(const struct store_act *act,
                        const struct store_takedown *takedown)
{
    return assay_id_equal(&takedown->team, &act->by.team) &&
           assay_id_equal(&takedown->main, &takedown->id);
}

/* An edit stands for the nearest version that an editor has named. */
static void move_to_named(struct store_act *act, struct assay_id *id)
{
    struct store_takedown_search search = {.index = 0};
    struct store_row row;

    while (store_act_found(
        act, store_takedown_next(store_act_view(act), id, &search.takedown))) {
        if (is_own_main(act, &search.takedown)) {
            return;
        }
    }
    if (!store_act_found(act,
                         store_view_by_id(store_act_view(act), id, &row))) {
        return;
    }
    while (store_act_found(act,
                           store_takedown_next_earlier(store_act_view(act),
                                                       &row.record, &search))) {
        if (is_own_main(act, &search.takedown)) {
            *id = search.takedown.on;
            return;
        }
    }
}

/* The takedown of an earlier version stays, but ends at this one. That of a
 * later version stays whole. */
static bool is_undone(struct store_act *act, const struct undoing *undoing,
                      const struct store_takedown *takedown)
{
    struct store_row row;

    if (store_lineage_has(&undoing->wordings, &takedown->on) ||
        has_id(&undoing->undone, &takedown->main) ||
        (has_id(&undoing->notices, &takedown->on) &&
         !is_own_main(act, takedown)) ||
        went_along(act, takedown, &undoing->on)) {
        return true;
    }
    if (!store_lineage_has(&undoing->edits, &takedown->on) ||
        !store_act_found(act, store_view_by_id(store_act_view(act),
                                               &takedown->main, &row))) {
        return false;
    }
    const struct assay_id *named =
        assay_record_about(&row.record, ASSAY_REL_ON);

    return named != NULL && !store_lineage_has(&undoing->edits, named);
}

/* Notes each draft among the parts that stay, so that it may still go out. */
static void put_kept(struct store_act *act,
                     const struct store_parts_choice *choice,
                     const struct taking *taking)
{
    const struct assay_id takedown = act->outcome.id;
    struct store_part_list parts;

    (void)store_act_ok(act, store_whole_list_parts(store_act_view(act),
                                                   &choice->query,
                                                   &choice->whole, &parts));
    for (size_t i = 0; i < parts.count; i++) {
        struct store_draft note =
            store_draft_on(ASSAY_KIND_NOTE, &parts.items[i].id);

        if (parts.items[i].is_draft &&
            !has_id(&taking->parts, &parts.items[i].id)) {
            store_act_name(act, &note, ASSAY_REL_BELONGS_TO, &takedown);
            store_act_name(act, &note, ASSAY_REL_HELD_FOR, &act->by.team);
            (void)store_act_put_note(act, &note, assay_bytes_of(KEPT));
        }
    }
    free(parts.items);
}

/* Readers have only the parts of a whole that is a draft. Each gets a takedown
 * of its own, and the schedules of the others end. */
static void take_parts_down(struct store_act *act, const struct assay_id *whole,
                            const struct taking *taking)
{
    const struct assay_id *ids = system_array_items(&taking->parts);
    bool has_any = false;

    for (size_t i = 0; i < taking->parts.len / sizeof(*ids); i++) {
        if (store_is_published(store_act_view(act), &ids[i])) {
            act->outcome.id = put_takedown(act, &ids[i], NULL);
            put_notices(act, ids[i], &act->outcome.id);
            has_any = true;
        } else {
            store_act_cancel_check(act, &ids[i]);
        }
    }
    (void)store_act_need(act, has_any, STORE_REFUSAL_NOT_PUBLISHED, whole);
}

void store_act_take_down(struct store_act *act, const struct assay_id *id)
{
    struct taking taking = {.team = act->by.team};
    struct store_parts_choice choice = {
        .whole = *id,
        .query = {.team = act->by.team, .purpose = STORE_TO_TAKE_DOWN},
        .proposal = STORE_CHOSEN_TAKE};
    struct store_target target;

    if (!is_editor(act) || !store_act_find(act, id, 0, &target) ||
        !store_act_need(act,
                        store_takedown_fits(target.row.record.payload.kind),
                        STORE_REFUSAL_WRONG_KIND, id)) {
        return;
    }
    /* A draft wording stands for the one that readers have. */
    const bool is_published =
        !target.item.is_waiting ||
        store_act_found(
            act, store_wordings_public(store_act_view(act), id, &choice.whole));

    store_act_choose_parts(act, &choice, &taking.parts);
    if (is_published) {
        put_takedowns(act, &choice.whole, &taking);
        put_kept(act, &choice, &taking);
    } else {
        take_parts_down(act, id, &taking);
    }
    assay_buffer_clear(&taking.parts);
}

void store_act_take_down_keeping(struct store_act *act,
                                 const struct assay_id *id,
                                 const struct store_ids *keep)
{
    const struct store_choosing given = act->choosing;
    struct assay_buffer answers = {};

    for (size_t i = 0; keep != NULL && i < keep->count; i++) {
        const struct store_act_choice answer = {.sort = STORE_KEEP_PART,
                                                .id = keep->items[i],
                                                .chosen = STORE_CHOSEN_KEEP};

        SYSTEM_ARRAY_ADD(&answers, answer);
    }
    act->choosing.answers = system_array_items(&answers);
    act->choosing.answer_count = answers.len / sizeof(*given.answers);
    if (store_act_ok(act, assay_buffer_err(&answers))) {
        store_act_take_down(act, id);
    }
    act->choosing = given;
    assay_buffer_clear(&answers);
}

void store_act_show_again(struct store_act *act, const struct assay_id *id)
{
    struct store_takedown takedown = {0};
    struct undoing undoing = {.on = *id};

    if (!is_editor(act)) {
        return;
    }
    (void)store_act_found(
        act, store_wordings_public(store_act_view(act), id, &undoing.on));
    move_to_named(act, &undoing.on);
    (void)store_act_ok(act, store_wordings_list(store_act_view(act),
                                                &undoing.on, STORE_EVER_PUBLIC,
                                                &undoing.wordings));
    (void)store_act_ok(act, store_takedown_list_edits(store_act_view(act),
                                                      &undoing.on, NULL,
                                                      &undoing.edits));
    (void)store_act_found(act, store_parts_list_notices(store_act_view(act),
                                                        &undoing.on, nullptr,
                                                        &undoing.notices));
    while (store_act_found(
        act, store_takedown_next(store_act_view(act), NULL, &takedown))) {
        if (!assay_id_equal(&takedown.team, &act->by.team) ||
            (!assay_id_equal(&takedown.id, id) &&
             !is_undone(act, &undoing, &takedown))) {
            continue;
        }
        struct store_draft retraction =
            store_draft_on(ASSAY_KIND_RETRACT, &takedown.id);
        const struct assay_id written =
            store_act_put_note(act, &retraction, assay_bytes_of(SHOWN_AGAIN));

        if (undoing.undone.len == 0) {
            act->outcome.id = written;
        }
        SYSTEM_ARRAY_ADD(&undoing.undone, takedown.id);
    }
    (void)store_act_ok(act, assay_buffer_err(&undoing.undone));
    (void)store_act_need(act, undoing.undone.len > 0,
                         STORE_REFUSAL_NOT_TAKEN_DOWN, id);
    store_lineage_clear(&undoing.wordings);
    store_lineage_clear(&undoing.edits);
    assay_buffer_clear(&undoing.undone);
    assay_buffer_clear(&undoing.notices);
}
