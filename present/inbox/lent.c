/* SPDX-License-Identifier: Apache-2.0 */
/* The desk's published claims that have no rating, though a joined claim has
 * one. Few claims are joined, so the search begins at the links. */
#include "sources.h"

#include "../readers/visit.h"
#include "protocol/rules/joining.h"
#include "store/chain/wordings.h"
#include "store/damaged.h"
#include "store/desk/stale_causes.h"
#include "store/public/bearing.h"
#include "store/refs.h"
#include "system/array.h"

/* The chain of a viral claim is costly. After so many, its group is skipped. */
#define CROWDED_MAX 8

struct search {
    const struct present_desk *desk;
    struct present_inbox *inbox;
    struct present_visit visit;
    struct store_lsn_set seen;
    struct store_bearing skipped;
    size_t crowded_count;
};

/* The joined claim that has the desk's own rating; or NULL. */
static const struct store_statement *find_rated(const struct store_check *check,
                                                const struct assay_id *desk)
{
    for (size_t i = 0; i < check->verdicts.count; i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->counts && store_item_is_by(&verdict->item, desk)) {
            return verdict->on;
        }
    }
    return nullptr;
}

static enum assay_err add_if_lent(struct search *search,
                                  const struct assay_id *claim)
{
    const struct store_check_options options = {.is_for_list = true,
                                                .spares_sources = true};
    struct store_check *check = NULL;
    enum assay_err err =
        present_visit_check(&search->visit, claim, &options, &check);

    if (err != ASSAY_OK) {
        return err;
    }
    if ((check->has_too_many_joined ||
         check->statement_count > ASSAY_JOINED_MAX + 1) &&
        ++search->crowded_count > CROWDED_MAX) {
        store_bearing_name(&search->skipped, &check->item->row->record);
        store_bearing_spread(&search->skipped);
    }
    if (check->has_lent && check->state == STORE_STATE_NONE) {
        const struct store_statement *rated =
            find_rated(check, &search->desk->team);
        const struct present_inbox_item item = {
            .kind = PRESENT_INBOX_LENT,
            .order = check->item->row->lsn,
            .subject = rated != NULL ? rated->item->id : *claim,
            .claim = *claim,
            .known_as = claim,
            .is_quiet = true,
            .cause = rated != nullptr ? "ours" : "theirs"};

        /* A dismissed row opens again when a link lapses again. */
        present_inbox_add(
            search->inbox, &item,
            (struct assay_bytes){item.subject.hash, ASSAY_ID_SIZE});
    }
    store_check_free(check);
    return err;
}

static bool has_own_verdict(struct search *search, const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(search->desk->unmasked, claim, ASSAY_KIND_VERDICT,
                           &lsn, &row) == ASSAY_OK) {
        if (present_desk_has_signed(search->desk, &row.record) &&
            present_visit_shows(&search->visit, &row)) {
            return true;
        }
    }
    return false;
}

/* ASSAY_E_NOT_FOUND for a record that needs no look, or has had one. */
static enum assay_err take(struct search *search, const struct assay_id *id)
{
    struct store_row row;
    const enum assay_err err =
        store_view_by_id(search->desk->unmasked, id, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    return row.record.payload.kind == ASSAY_KIND_CLAIM &&
                   !store_lsn_set_has(&search->seen, row.lsn) &&
                   !store_lsn_set_has(&search->skipped.claims, row.lsn) &&
                   present_desk_has_signed(search->desk, &row.record)
               ? store_lsn_set_add(&search->seen, row.lsn)
               : ASSAY_E_NOT_FOUND;
}

static enum assay_err look_at(struct search *search, const struct assay_id *end)
{
    struct assay_id claim;
    enum assay_err err = take(search, end);

    if (err == ASSAY_OK) {
        err = store_wordings_public(search->desk->unmasked, end, &claim);
    }
    if (err == ASSAY_OK && !assay_id_equal(&claim, end)) {
        err = take(search, &claim);
    }
    return err == ASSAY_OK && !has_own_verdict(search, &claim)
               ? add_if_lent(search, &claim)
               : err;
}

static enum assay_err look_at_ends(struct search *search, uint64_t lsn)
{
    struct store_view *view = search->desk->unmasked;
    struct store_row link;
    enum assay_err err = store_readable_by_lsn(view, lsn, &link);

    for (size_t i = 0; err == ASSAY_OK && i < link.record.payload.about_count;
         i++) {
        struct store_fence fence = store_fence_begin(view);

        err = assay_allow_not_found(store_fence_end(
            &fence, look_at(search, &link.record.payload.about[i].id)));
    }
    return assay_allow_not_found(err);
}

enum assay_err present_inbox_add_lent(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    const struct present_room room = {.ledger = desk->ledger,
                                      .team = &desk->team};
    struct search search = {.desk = desk, .inbox = inbox};
    struct assay_buffer links = {0};
    enum assay_err err =
        present_visit_begin_on(&search.visit, &room, desk->unmasked);

    if (err != ASSAY_OK) {
        return err;
    }
    err = store_bearing_begin(&search.skipped, search.visit.visibility);
    if (err == ASSAY_OK) {
        err = store_lsn_set_init(&search.seen,
                                 store_view_last_lsn(desk->unmasked));
    }
    if (err == ASSAY_OK) {
        err = store_stale_causes(desk->unmasked, STORE_CAUSES_OF_JOINS, 0,
                                 &links);
    }
    const uint64_t *lsns = system_array_items(&links);

    for (size_t i = 0; err == ASSAY_OK && i < links.len / sizeof(*lsns); i++) {
        err = look_at_ends(&search, lsns[i]);
    }
    const enum assay_err failure = store_bearing_end(&search.skipped);

    err = err == ASSAY_OK ? failure : err;
    err = err == ASSAY_OK ? present_visit_err(&search.visit) : err;
    present_visit_end(&search.visit);
    store_lsn_set_clear(&search.seen);
    assay_buffer_clear(&links);
    return err;
}
