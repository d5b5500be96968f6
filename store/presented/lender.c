/* SPDX-License-Identifier: Apache-2.0 */
/* What readers get of the desk from which a check has its claim or verdict. */
#include "../chain/original.h"
#include "../chain/wordings.h"
#include "../public/visibility.h"
#include "presenting.h"
#include "protocol/record/earlier.h"

static bool shows_team(const struct store_presenting *it,
                       const struct store_item *item)
{
    return (store_visibility_of_team(it->viewer->room, store_item_team(item)) &
            STORE_SHOWS_VERDICTS) != 0;
}

/* Where the desk's verdict has ceased to count for it, that one. */
static const struct store_verdict *borrower_of(const struct store_check *check)
{
    for (size_t i = 0;
         check->state == STORE_STATE_BASIS_CHANGED && i < check->verdicts.count;
         i++) {
        const struct store_verdict *verdict = check->verdicts.list[i];

        if (verdict->part == ASSAY_PART_STALE &&
            store_item_is_by(&verdict->item, check->desk)) {
            return verdict;
        }
    }
    return check->voice;
}

static bool find_shown(const struct store_viewer *viewer,
                       const struct assay_id *id, struct store_row *row_out,
                       struct store_item *item_out)
{
    return id != nullptr &&
           store_item_find(viewer->view, id, row_out, item_out) == ASSAY_OK &&
           store_item_is_live(item_out) &&
           store_visibility_shows(viewer->room, &row_out->record);
}

/* Readers can verify only what the check's proof has. */
static bool is_in_proof(const struct store_presenting *it,
                        const struct store_lender *lender)
{
    const struct assay_id *id = &lender->change->basis;
    struct store_row basis;

    return store_check_has(it->check, &lender->claim.id) ||
           assay_names_earlier(&lender->verdict.row->record, id) ||
           (store_view_by_id(it->viewer->view, id, &basis) == ASSAY_OK &&
            assay_names_earlier(&basis.record, &lender->verdict.id));
}

static bool find_lender(const struct store_presenting *it,
                        struct store_lender *lender)
{
    const struct assay_record *verdict = &lender->rows[0].record;
    const struct assay_record *claim = &lender->rows[1].record;

    return find_shown(it->viewer, &lender->change->current, &lender->rows[0],
                      &lender->verdict) &&
           shows_team(it, &lender->verdict) &&
           find_shown(it->viewer, assay_record_about(verdict, ASSAY_REL_ON),
                      &lender->rows[1], &lender->claim) &&
           claim->payload.kind == ASSAY_KIND_CLAIM &&
           assay_claim_read_into(claim->body, &lender->statement, nullptr) ==
               ASSAY_OK &&
           is_in_proof(it, lender);
}

static void take_lender(struct store_presenting *it)
{
    const struct store_verdict *borrower = borrower_of(it->check);

    if (borrower == nullptr || borrower->original == nullptr ||
        !borrower->original->has_current) {
        return;
    }
    struct store_lender *lender =
        store_presenting_alloc(it, 1, sizeof(*lender));

    if (lender == nullptr) {
        return;
    }
    lender->change = borrower->original;
    if (find_lender(it, lender)) {
        lender->difference =
            store_difference_of(&lender->statement, it->check->claim);
        it->check->lender = lender;
    }
}

static bool is_corrected_elsewhere(struct store_presenting *it)
{
    const struct store_item *claim = it->check->item;
    struct store_view *view = it->viewer->room->view;
    struct assay_id at;
    struct store_row row;

    if (claim->validity.authority == nullptr ||
        it->check->statements->is_replaced || it->check->as_of_s != STORE_NOW ||
        claim->row->record.body.data == nullptr || shows_team(it, claim) ||
        !store_presenting_is_ok(it,
                                store_wordings_public(view, &claim->id, &at))) {
        return false;
    }
    /* Minor edits correct nothing. */
    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX && !assay_id_equal(&at, &claim->id) &&
         store_presenting_is_ok(it, store_view_by_id(view, &at, &row));
         step++) {
        const struct assay_id *mended =
            assay_record_about(&row.record, ASSAY_REL_MINOR_EDIT_OF);

        if (mended == nullptr) {
            return true;
        }
        at = *mended;
    }
    return false;
}

void store_present_lender(struct store_presenting *it)
{
    if (it->viewer->room != nullptr) {
        take_lender(it);
        it->check->is_corrected_elsewhere = is_corrected_elsewhere(it);
    }
}
