/* SPDX-License-Identifier: Apache-2.0 */
#include "changed_checks.h"

#include "../chain/summary.h"
#include "../chain/version.h"
#include "../desk/stale_causes.h"
#include "../lsn_set.h"
#include "../refs.h"
#include "../teams/awaited.h"
#include "../view_memo.h"
#include "cover.h"
#include "own_chain.h"
#include "system/array.h"

/*
 * Few claims are reworded, retracted, taken down or fallen, and few verdicts
 * have a basis. The search goes from these causes to the verdicts, and asks the
 * summary of each.
 */

struct search {
    struct store_view *view;
    const struct assay_id *teams;
    size_t team_count;
    struct store_lsn_set verdicts;
};

static enum assay_err add_verdicts_naming(struct search *search,
                                          const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && claim != NULL &&
           (err = store_refs_next(search->view, claim, ASSAY_KIND_VERDICT, &lsn,
                                  &row)) == ASSAY_OK) {
        err = store_lsn_set_add(&search->verdicts, lsn);
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_cause(struct search *search, uint64_t lsn)
{
    struct store_row row;
    const struct assay_record *cause = &row.record;
    enum assay_err err = store_view_by_lsn(search->view, lsn, &row);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    if (cause->payload.kind == ASSAY_KIND_VERDICT) {
        err = store_lsn_set_add(&search->verdicts, lsn);
    }
    if (cause->payload.kind == ASSAY_KIND_VERDICT ||
        cause->payload.kind == ASSAY_KIND_CLAIM) {
        return err == ASSAY_OK ? add_verdicts_naming(search, &cause->id) : err;
    }
    err = add_verdicts_naming(search, assay_record_about(cause, ASSAY_REL_ON));
    return err == ASSAY_OK
               ? add_verdicts_naming(
                     search, assay_record_about(cause, ASSAY_REL_REPLACES))
               : err;
}

static enum assay_err add_awaited(struct search *search)
{
    struct assay_buffer awaited = {0};
    enum assay_err err = store_awaited_list(search->view, &awaited);
    const struct assay_id *ids = system_array_items(&awaited);

    for (size_t i = 0; err == ASSAY_OK && i < awaited.len / sizeof(*ids); i++) {
        err = add_verdicts_naming(search, &ids[i]);
    }
    assay_buffer_clear(&awaited);
    return err;
}

static bool is_of(const struct store_chain *claim, const struct assay_id *team)
{
    const struct assay_authority *author = claim->item.validity.authority;

    return author != NULL && assay_id_equal(&author->team, team);
}

static enum store_check_change by_rewording(const struct store_chain *claim)
{
    for (size_t i = 0; i < claim->joined_count; i++) {
        const struct store_chain *other = &claim->joined[i];

        if (other->current == claim->current && !other->is_outdated &&
            other->desk_states != 0) {
            return STORE_CHECK_UNCHANGED;
        }
    }
    return claim->state == STORE_STATE_REPLACED &&
                   claim->current->state != STORE_STATE_WITHDRAWN
               ? STORE_CHECK_UNRATED
               : STORE_CHECK_UNCHANGED;
}

static enum store_check_change by_other_desk(struct store_visibility *room,
                                             const struct store_chain *claim)
{
    const struct store_item *item = &claim->item;
    struct store_cover cover;
    const struct store_chain *shown = claim->shown;

    if (claim->state == STORE_STATE_REPLACED && shown == claim->current &&
        shown->claim.text.len > 0 && store_item_is_live(&shown->item)) {
        return by_rewording(claim);
    }
    (void)store_cover_find(room, &item->row->record, &cover);
    if (cover.is_taken_down || item->validity.state != ASSAY_STANDS ||
        (item->body == STORE_BODY_ERASED && item->erasure.has_by &&
         !item->is_blacked_out)) {
        return STORE_CHECK_WORDS_REMOVED;
    }
    if (shown->state == STORE_STATE_WITHDRAWN ||
        store_item_is_withdrawn(&shown->current->item)) {
        return STORE_CHECK_WITHDRAWN;
    }
    if (shown != claim->current && shown->current == claim->current) {
        return STORE_CHECK_REWORDED;
    }
    return item->is_blacked_out ? STORE_CHECK_BLACKED_OUT
                                : STORE_CHECK_UNCHANGED;
}

static bool is_awaited(struct store_visibility *room, const struct assay_id *id)
{
    struct store_cover cover;

    return (store_cover_find_id(room, id, &cover) &&
            cover.takedown.is_awaited) ||
           store_visibility_is_ok(
               room,
               store_awaited_reaches(room->view, id, ASSAY_PROVED_AMENDED));
}

static enum store_check_change change_of(struct store_visibility *room,
                                         const struct store_item *verdict,
                                         const struct store_chain *claim)
{
    struct store_cover cover;

    if (store_cover_find(room, &verdict->row->record, &cover)) {
        const bool is_inherited =
            !cover.is_taken_down && !cover.is_late && !cover.is_replaced &&
            !assay_id_equal(&cover.hidden, &claim->item.id) &&
            store_chain_has(claim, &cover.hidden) &&
            store_visibility_decided_at(room, &verdict->id) == 0;

        if (cover.is_borrowed && !cover.is_taken_down) {
            return STORE_CHECK_COPY_WITHHELD;
        }
        return is_inherited ? STORE_CHECK_HIDDEN : STORE_CHECK_UNCHANGED;
    }
    const bool has_awaited =
        is_awaited(room, &claim->item.id) ||
        (verdict->basis.is_repeat && is_awaited(room, &verdict->basis.newest));

    /* A removal matters more, since our own text may have the words. */
    if (has_awaited && !store_cover_find_id(room, &claim->item.id, &cover)) {
        return STORE_CHECK_AWAITED;
    }
    if (is_of(claim, room->team)) {
        return by_rewording(claim);
    }
    return by_other_desk(room, claim);
}

static enum assay_err judge(struct store_view *view,
                            const struct store_item *verdict,
                            struct store_changed_check *check)
{
    const struct assay_id *team = &verdict->validity.authority->team;
    struct store_visibility room =
        store_cover_visibility(store_view_lowest(view), team);
    struct store_chain *claim = NULL;
    const enum assay_err err = store_own_chain(
        view, assay_record_about(&verdict->row->record, ASSAY_REL_ON), team,
        &claim);

    if (err != ASSAY_OK) {
        return err == ASSAY_E_AUTH ? ASSAY_OK : assay_allow_not_found(err);
    }
    check->wording = claim->current->item.id;
    check->is_desks_claim = is_of(claim, team);
    check->change = change_of(&room, verdict, claim);
    store_chain_free(claim);
    store_visibility_clear(&room);
    return room.err;
}

/* ASSAY_E_NOT_FOUND unless a verdict is the last word of one of the teams. */
static enum assay_err read_verdict(struct search *search, struct store_row *row,
                                   struct store_item *item_out)
{
    enum assay_err err = store_item_fill(search->view, row, false, item_out);

    if (err != ASSAY_OK) {
        return err;
    }
    if (!store_item_is_live(item_out) || !item_out->publication.was_public ||
        !system_array_has_id(search->teams, search->team_count,
                             &item_out->validity.authority->team)) {
        return ASSAY_E_NOT_FOUND;
    }
    err = store_version_find_superseder(search->view, &row->record);
    return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : assay_allow_not_found(err);
}

static enum assay_err add_if_changed(struct search *search, uint64_t lsn,
                                     struct assay_buffer *checks)
{
    struct store_changed_check check = {.verdict_lsn = lsn};
    struct store_item verdict;
    struct store_row row;
    enum assay_err err = store_view_by_lsn(search->view, lsn, &row);

    if (err == ASSAY_OK) {
        err = read_verdict(search, &row, &verdict);
    }
    if (err == ASSAY_OK) {
        err = judge(search->view, &verdict, &check);
    }
    if (check.change != STORE_CHECK_UNCHANGED) {
        SYSTEM_ARRAY_ADD(checks, check);
    }
    return assay_allow_not_found(err);
}

enum assay_err store_changed_checks_list(struct store_view *view,
                                         const struct assay_id *teams,
                                         size_t team_count,
                                         struct assay_buffer *checks)
{
    struct search search = {
        .view = view, .teams = teams, .team_count = team_count};
    struct assay_buffer causes = {0};
    enum assay_err err =
        store_lsn_set_init(&search.verdicts, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err = store_stale_causes(view, STORE_CAUSES_OF_CHANGES, 0, &causes);
    }
    const uint64_t *lsns = system_array_items(&causes);

    for (size_t i = 0; err == ASSAY_OK && i < causes.len / sizeof(*lsns); i++) {
        err = add_cause(&search, lsns[i]);
    }
    if (err == ASSAY_OK) {
        err = add_awaited(&search);
    }
    store_lsn_set_sort(&search.verdicts);
    for (size_t i = search.verdicts.count; err == ASSAY_OK && i > 0; i--) {
        err = add_if_changed(&search, search.verdicts.list[i - 1], checks);
    }
    store_lsn_set_clear(&search.verdicts);
    assay_buffer_clear(&causes);
    return err == ASSAY_OK ? assay_buffer_err(checks) : err;
}

const char *store_check_change_name(enum store_check_change change)
{
    static const char *const names[] = {
        NULL,        "copy-withheld", "words-removed",
        "withdrawn", "reworded",      "blacked-out",
        "awaited",   "unrated",       "hidden"};

    return names[change];
}
