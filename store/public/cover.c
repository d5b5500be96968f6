/* SPDX-License-Identifier: Apache-2.0 */
/*
 * No list of covered records is kept, since each new wording or remark would
 * have to join it. The question goes the other way: from a record to what it is
 * on, and from a claim to its other wordings, looking for a decision at each
 * step. The table in ../fact_check/belonging.h says which steps there are. A
 * ledger without decisions skips the walk. In any other, nearly all walks find
 * nothing; the visibility remembers these, so the records of one check share
 * the work.
 */
#include "cover.h"

#include "../chain/borrowed_words.h"
#include "../chain/stale_copy.h"
#include "../chain/version.h"
#include "../chain/wordings.h"
#include "../changes/takedowns.h"
#include "../erased.h"
#include "../fact_check/wordings.h"
#include "../handle.h"
#include "../order_terms.h"
#include "../teams/awaited.h"
#include "../view_memo.h"
#include "late.h"
#include "originals.h"
#include "protocol/id_table.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/publication.h"
#include "wording_orders.h"

#include <stdlib.h>

/* A visibility that reads a whole ledger starts anew at this many. */
#define UNCOVERED_MAX 16384

struct question {
    struct store_visibility *visibility;
    struct assay_id team;  /* Of the record in question. */
    bool has_met_takedown; /* Also one that spares this team. */
    struct store_cover cover;
    struct store_cover as_edit; /* Takedowns of earlier versions. */
};

static bool is_ok(struct question *question, enum assay_err err)
{
    return store_visibility_is_ok(question->visibility, err);
}

static bool is_known_uncovered(const struct store_visibility *visibility,
                               const struct assay_id *id)
{
    return assay_id_table_find(visibility->uncovered, id) != NULL;
}

/* RECORDS 15.2: "A room MUST NOT serve the body of a record that a takedown
 * covers if the takedown is of that record's team, or if the room belongs to
 * the takedown's team and not also to the record's team." */
static bool applies(struct question *question, const struct assay_id *taker)
{
    return assay_id_equal(taker, &question->team) ||
           (store_visibility_is_room_of(question->visibility, taker) &&
            !store_visibility_is_room_of(question->visibility,
                                         &question->team));
}

static bool is_older(const struct store_takedown *a,
                     const struct store_takedown *b)
{
    if (a->time_s != b->time_s) {
        return a->time_s < b->time_s;
    }
    return assay_id_compare(&a->id, &b->id) < 0;
}

static void heed(struct question *question,
                 const struct store_takedown *takedown,
                 struct store_cover *cover)
{
    question->has_met_takedown = true;
    if (applies(question, &takedown->team) &&
        (!cover->is_taken_down || is_older(takedown, &cover->takedown))) {
        cover->is_taken_down = true;
        cover->takedown = *takedown;
    }
}

static void look_for_awaited(struct question *question,
                             const struct assay_id *id, bool is_takedown)
{
    struct store_takedown takedown;

    if (question->visibility->has_awaited &&
        is_ok(question, store_takedown_awaited(question->visibility->view, id,
                                               is_takedown, &takedown))) {
        heed(question, &takedown, &question->cover);
    }
}

/* Only a takedown passes on to other records. Verdicts need the claim that they
 * have rated, so it stays if it was only reworded or withdrawn. So does any
 * record on a page from before the change. */
static void look_for_awaited_change(struct question *question,
                                    const struct assay_record *record)
{
    const struct store_visibility *room = question->visibility;
    struct store_awaited change = {.on = record->id};

    if (room->has_awaited &&
        is_ok(question, store_awaited_find(room->view, &change)) &&
        (change.level >= ASSAY_PROVED_REMOVED ||
         (record->payload.kind != ASSAY_KIND_CLAIM &&
          (room->past_s == 0 || change.time_s <= room->past_s)))) {
        look_for_awaited(question, &record->id, false);
    }
}

static void look_for_takedowns(struct question *question,
                               const struct assay_id *id)
{
    struct store_takedown takedown = {0};

    while (question->visibility->has_takedowns &&
           is_ok(question, store_takedown_next(question->visibility->view, id,
                                               &takedown))) {
        heed(question, &takedown, &question->cover);
    }
    look_for_awaited(question, id, true);
}

static void look_at_earlier_versions(struct question *question,
                                     const struct assay_record *record)
{
    struct store_takedown_search search;

    search.index = 0;
    while (question->visibility->has_takedowns &&
           store_belongs(STORE_TO_TAKE_DOWN, STORE_BOND_LATER_EDITS, false) &&
           is_ok(question, store_takedown_next_earlier(
                               question->visibility->view, record, &search))) {
        heed(question, &search.takedown, &question->as_edit);
    }
}

static void set_hidden(struct store_cover *cover, const struct assay_id *id,
                       uint64_t at_s)
{
    if (!cover->is_hidden) {
        cover->is_hidden = true;
        cover->hidden = *id;
        cover->hidden_s = at_s;
    }
}

static void look_for_hiding(struct question *question,
                            const struct assay_id *id)
{
    if (store_visibility_has(question->visibility, STORE_CHOICE_HIDDEN, id)) {
        set_hidden(&question->cover, id,
                   store_visibility_decided_at(question->visibility, id));
    }
}

/* Looks for the decisions on a record that pass along a bond. */
static void look_along(struct question *question, enum store_bond bond,
                       const struct assay_id *id)
{
    if (store_belongs(STORE_TO_HIDE, bond, false)) {
        look_for_hiding(question, id);
    }
    if (store_belongs(STORE_TO_TAKE_DOWN, bond, false)) {
        look_for_takedowns(question, id);
    }
}

/* Whether a bond passes on all that covers a record. */
static bool passes_all(enum store_bond bond)
{
    return store_belongs(STORE_TO_HIDE, bond, false) ||
           store_belongs(STORE_TO_TAKE_DOWN, bond, false);
}

static void note_order(struct store_cover *cover,
                       struct store_passed_order order)
{
    if (order.is_found && !cover->is_hidden) {
        set_hidden(cover, &order.wording, order.at_s);
        cover->is_late |= order.is_late;
        cover->is_replaced |= order.is_replaced;
        cover->is_copy |= order.is_on_original;
    }
}

static void look_at_wordings(struct question *question,
                             const struct assay_id *claim)
{
    struct store_lineage *untouched = &question->visibility->untouched;
    struct store_lineage all;
    bool has_orders = false;

    if (store_lineage_has(untouched, claim) ||
        is_known_uncovered(question->visibility, claim)) {
        return;
    }
    is_ok(question, store_wordings_list(question->visibility->view, claim,
                                        STORE_EVER_PUBLIC, &all));
    for (size_t i = 0; i < all.count; i++) {
        look_along(question, STORE_BOND_WORDINGS, &all.entries[i].id);
        has_orders |=
            all.count > 1 && store_wording_order_exists(question->visibility,
                                                        &all.entries[i].id);
    }
    if (has_orders) {
        note_order(&question->cover,
                   store_wording_order_find(question->visibility, claim));
    } else if (all.count > 1 && !question->has_met_takedown) {
        store_lineage_clear(untouched);
        *untouched = all;
        return;
    }
    store_lineage_clear(&all);
}

/* A black-out must not bring back what was hidden, erased or taken down, nor
 * make a stolen key's words the desk's. A claim's wordings have their own rule.
 */
static void look_at_originals(struct question *question,
                              const struct assay_record *record)
{
    struct store_visibility *visibility = question->visibility;
    struct assay_validity *validity = NULL;
    struct store_erased erased;
    struct store_row rows[2];

    if (record->payload.kind == ASSAY_KIND_CLAIM &&
        assay_record_about(record, ASSAY_REL_EDITED_FROM) != NULL) {
        note_order(&question->cover, store_wording_order_find_on_original(
                                         visibility, &record->id));
    }
    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX &&
         store_original_find(visibility, record, &rows[step % 2]);
         step++) {
        const uint64_t copied_s = record->payload.time_s;

        record = &rows[step % 2].record;
        if (!visibility->admits_fallen_originals &&
            store_visibility_judge(visibility, record, &validity).state !=
                ASSAY_STANDS) {
            set_hidden(&question->cover, &record->id, copied_s);
        }
        if (record->payload.kind == ASSAY_KIND_CLAIM) {
            continue;
        }
        look_along(question, STORE_BOND_COPIES, &record->id);
        if (is_ok(question,
                  store_erased_get(visibility->view, &record->id, &erased)) &&
            erased.order == STORE_ORDER_ERASE && erased.at_s < copied_s) {
            set_hidden(&question->cover, &record->id, erased.at_s);
        }
    }
}

/* The record may come without its body, so it is read again. */
static void look_for_staleness(struct question *question,
                               const struct assay_record *record)
{
    struct store_view *view = question->visibility->view;
    const struct assay_id *original =
        assay_record_about(record, ASSAY_REL_EDITED_FROM);
    struct store_row row;
    bool is_stale = false;

    if (original != NULL &&
        is_ok(question, store_view_by_id(view, &record->id, &row)) &&
        is_ok(question, store_copy_is_stale(view, &row.record, &is_stale)) &&
        is_stale) {
        set_hidden(&question->cover, original, record->payload.time_s);
        question->cover.is_stale_copy = true;
    }
}

/* An edit that has missed the erasure of a source repeats its words. */
static void look_for_missed_erasure(struct question *question,
                                    const struct assay_record *record)
{
    struct store_view *view = question->visibility->view;
    struct store_item item;
    struct store_row row;
    struct assay_id old;

    if (question->visibility->has_erasures &&
        record->payload.kind == ASSAY_KIND_SOURCE &&
        assay_record_about(record, ASSAY_REL_EDIT_OF) != NULL &&
        is_ok(question, store_item_find(view, &record->id, &row, &item)) &&
        item.is_overtaken &&
        is_ok(question, store_version_before_source(view, &item, &old)) &&
        is_ok(question, store_item_find(view, &old, &row, &item)) &&
        item.body == STORE_BODY_ERASED) {
        set_hidden(&question->cover, &old, item.erasure.at_s);
    }
}

/* An operator's order counts only in the room of the desk whose words they are.
 */
static bool is_ordered_away(void *visibility, const struct store_item *basis)
{
    return (basis->body == STORE_BODY_ERASED ||
            store_visibility_has(visibility, STORE_CHOICE_HIDDEN,
                                 &basis->id)) &&
           store_visibility_is_room_of(visibility, store_item_team(basis));
}

static void look_at_basis(struct question *question,
                          const struct assay_record *record)
{
    struct store_borrowing search = {.view = question->visibility->view,
                                     .is_ordered_away = is_ordered_away,
                                     .context = question->visibility};
    struct assay_id basis;

    if (store_borrows_removed_words(&search, record, &basis)) {
        set_hidden(&question->cover, &basis, record->payload.time_s);
        question->cover.is_borrowed = true;
    }
    (void)store_visibility_is_ok(question->visibility, search.err);
}

static void note_lateness(struct store_cover *cover, struct store_late late)
{
    cover->is_late |= late.needs_editor || late.needs_operator;
    cover->needs_editor |= late.needs_editor;
    if (late.needs_operator) {
        set_hidden(cover, &late.erased, late.erased_s);
    }
}

static void look_at(struct question *question,
                    const struct assay_record *record)
{
    struct assay_id team;

    if (record->payload.kind != ASSAY_KIND_FOUND) {
        look_for_hiding(question, &record->id);
    }
    if (!store_visibility_find_team(question->visibility, record, &team)) {
        set_hidden(&question->cover, &record->id, 0);
    } else if (!question->visibility->ignores_hidden_teams) {
        look_for_hiding(question, &team);
    }
    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        look_at_wordings(question, &record->id);
    } else if (store_takedown_fits(record->payload.kind)) {
        look_for_takedowns(question, &record->id);
    }
    look_for_staleness(question, record);
    look_at_originals(question, record);
    look_at_earlier_versions(question, record);
    look_for_missed_erasure(question, record);
    look_at_basis(question, record);
    note_lateness(&question->cover,
                  store_late_find(question->visibility, record));
    for (size_t index = 0; index < record->payload.about_count; index++) {
        const struct assay_about *about = &record->payload.about[index];

        if (assay_relation_is_link(about->relation) &&
            passes_all(STORE_BOND_LINKS)) {
            look_for_hiding(question, &about->id);
            look_at_wordings(question, &about->id);
            note_lateness(
                &question->cover,
                store_late_find_claim(question->visibility, &about->id));
        }
    }
}

/* Without memory, the question is just asked again. */
static void note_uncovered(struct store_visibility *visibility,
                           const struct assay_id *id)
{
    struct assay_id_entry *entry = calloc(1, sizeof(*entry));

    if (HASH_COUNT(visibility->uncovered) == UNCOVERED_MAX) {
        store_visibility_forget(&visibility->uncovered);
    }
    if (entry != NULL) {
        entry->id = *id;
        if (assay_id_table_add(&visibility->uncovered, entry) != ASSAY_OK) {
            free(entry);
        }
    }
}

/* What is said about a covered record would repeat its words. */
static void walk(struct question *question, const struct assay_record *record)
{
    struct store_row row;

    for (int depth = 0; depth < STORE_REPLY_DEPTH_MAX; depth++) {
        const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
        const enum store_bond bond = store_bond_of_reply(record->payload.kind);

        look_at(question, record);
        if (on == NULL || !passes_all(bond) ||
            is_known_uncovered(question->visibility, on)) {
            return;
        }
        const struct assay_id subject = *on;

        if (!is_ok(question, store_view_by_id(question->visibility->view,
                                              &subject, &row))) {
            look_along(question, bond, &subject);
            return;
        }
        record = &row.record;
    }
    set_hidden(&question->cover, &record->id, 0);
}

bool store_cover_find(struct store_visibility *visibility,
                      const struct assay_record *record,
                      struct store_cover *cover_out)
{
    struct question question = {.visibility = visibility};

    /* A basis can fall in a ledger without any decision. */
    const bool may_borrow =
        !visibility->ignores_covers &&
        (record->payload.kind == ASSAY_KIND_VERDICT ||
         record->payload.kind == ASSAY_KIND_PAGE_NOTICE) &&
        (assay_record_about(record, ASSAY_REL_RESTS_ON) != NULL ||
         assay_has_earlier(record));

    if ((store_cover_is_possible(visibility) || may_borrow) &&
        !is_known_uncovered(visibility, &record->id)) {
        (void)store_visibility_find_team(visibility, record, &question.team);
        walk(&question, record);
        look_for_awaited_change(&question, record);
        if (question.as_edit.is_taken_down && !question.cover.is_taken_down) {
            question.cover.is_down_only_as_edit =
                !store_cover_is_any(question.cover);
            question.cover.is_taken_down = true;
            question.cover.takedown = question.as_edit.takedown;
        }
        if (!question.has_met_takedown && !question.cover.is_hidden &&
            !question.cover.is_late) {
            note_uncovered(visibility, &record->id);
        }
    }
    if (cover_out != NULL) {
        *cover_out = question.cover;
    }
    return store_cover_is_any(question.cover);
}

bool store_cover_find_id(struct store_visibility *visibility,
                         const struct assay_id *id,
                         struct store_cover *cover_out)
{
    struct store_row row;

    if (cover_out != NULL) {
        *cover_out = (struct store_cover){0};
    }
    return store_cover_is_possible(visibility) &&
           store_visibility_is_ok(
               visibility, store_view_by_id(visibility->view, id, &row)) &&
           store_cover_find(visibility, &row.record, cover_out);
}

struct store_visibility store_cover_visibility(struct store_view *view,
                                               const struct assay_id *team)
{
    return (struct store_visibility){.ledger = store_view_ledger(view),
                                     .view = view,
                                     .team = team,
                                     .ignores_hidden_teams = true};
}

struct store_cover store_cover_of(struct store_view *view,
                                  const struct assay_id *team,
                                  const struct assay_id *id)
{
    struct store_visibility visibility =
        store_cover_visibility(store_view_lowest(view), team);
    struct store_cover cover;

    (void)store_cover_find_id(&visibility, id, &cover);
    if (visibility.err != ASSAY_OK) {
        set_hidden(&cover, id, 0);
    }
    store_visibility_clear(&visibility);
    /* NOLINTNEXTLINE(clang-analyzer-core.StackAddressEscape): only copies. */
    return cover;
}

/* Without the terms, which differ from wording to wording. */
static struct assay_bytes reason_given(struct store_visibility *visibility,
                                       const struct assay_id *id)
{
    return store_order_terms_read(store_visibility_reason(visibility, id))
        .reason;
}

bool store_cover_is_hidden_apart(struct store_visibility *visibility,
                                 const struct assay_id *version,
                                 const struct assay_id *id)
{
    return store_visibility_has(visibility, STORE_CHOICE_HIDDEN, version) &&
           (!store_visibility_has(visibility, STORE_CHOICE_HIDDEN, id) ||
            store_visibility_decided_at(visibility, version) !=
                store_visibility_decided_at(visibility, id) ||
            !assay_bytes_equal(reason_given(visibility, version),
                               reason_given(visibility, id)));
}

bool store_cover_is_decided(struct store_visibility *visibility,
                            const struct assay_record *record,
                            enum store_bond bond, const struct assay_id *id)
{
    struct question question = {.visibility = visibility};

    if (store_cover_is_possible(visibility)) {
        (void)store_visibility_find_team(visibility, record, &question.team);
        look_along(&question, bond, id);
    }
    return question.cover.is_taken_down || question.cover.is_hidden;
}

bool store_cover_is_possible(struct store_visibility *visibility)
{
    if (!visibility->knows_covers && !visibility->ignores_covers) {
        struct store_view *view = visibility->view;
        struct store_erased erased = {0};
        uint64_t lsn = 0;

        visibility->knows_covers = true;
        visibility->has_takedowns = store_visibility_is_ok(
            visibility, store_takedowns_find_first(view, &lsn));
        visibility->has_removals = store_late_is_possible(visibility);
        visibility->has_erasures = store_visibility_is_ok(
            visibility, store_erased_next(view, &erased));
        visibility->has_awaited =
            store_visibility_is_ok(visibility, store_awaited_exist(view));
        visibility->may_cover =
            visibility->has_takedowns || visibility->has_awaited ||
            visibility->has_removals || visibility->has_erasures ||
            store_visibility_hides_anything(visibility);
    }
    return visibility->may_cover;
}
