/* SPDX-License-Identifier: Apache-2.0 */
#include "basis.h"

#include "../refs.h"
#include "../teams/awaited.h"
#include "../view_memo.h"
#include "original.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/review.h"
#include "takedown.h"
#include "version.h"
#include "withheld.h"

static enum assay_err find(struct store_view *view,
                           const struct assay_record *verdict,
                           const struct assay_id *team,
                           struct assay_basis *basis_out)
{
    const struct assay_authority of = {.team = *team};
    struct assay_validity *validity = NULL;
    const enum assay_err err = store_view_validity(view, &validity);

    return err == ASSAY_OK ? assay_basis_find(store_view_logs(view), validity,
                                              verdict, &of, basis_out)
                           : err;
}

typedef enum assay_err (*test_fn)(struct store_view *view,
                                  const struct assay_record *verdict,
                                  const struct assay_id *team);

/* ASSAY_OK if a verdict that nothing supersedes is not its desk's finding all
 * the same. Only its wordings or an awaited change tell that, and a proof may
 * lack those. */
static enum assay_err is_left_behind(struct store_view *view,
                                     const struct assay_record *verdict,
                                     const struct assay_id *team)
{
    enum store_version_state state = STORE_VERSION_NONE;
    struct assay_id current;
    struct store_row row;
    enum assay_err err =
        store_awaited_reaches(view, &verdict->id, ASSAY_PROVED_REPLACED);

    (void)team;
    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = store_version_state(view, verdict, &state);
    if (err != ASSAY_OK || state == STORE_VERSION_OUTDATED) {
        return err;
    }
    if (state != STORE_VERSION_OVERTAKEN) {
        return ASSAY_E_NOT_FOUND;
    }
    err = store_version_current(view, verdict, &current);
    if (err == ASSAY_OK) {
        err = store_view_by_id(view, &current, &row);
    }
    if (err == ASSAY_OK && assay_review_rating_of(&row.record) ==
                               assay_review_rating_of(verdict)) {
        return ASSAY_E_NOT_FOUND;
    }
    return assay_allow_not_found(err);
}

/* ASSAY_OK if a basis passes a test, or one that it repeats in turn. */
static enum assay_err find_among(struct store_view *view,
                                 struct assay_basis basis, test_fn test)
{
    struct store_row row;

    for (int step = 0; step < ASSAY_BASIS_STEPS_MAX &&
                       basis.state == ASSAY_BASIS_HOLDS && basis.is_repeat;
         step++) {
        const struct assay_id team = basis.team;
        enum assay_err err = store_view_by_id(view, &basis.newest, &row);

        if (err == ASSAY_OK) {
            err = test(view, &row.record, &team);
        }
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
        err = find(view, &row.record, &team, &basis);
        if (err != ASSAY_OK) {
            return err;
        }
    }
    return ASSAY_E_NOT_FOUND;
}

/* Moves to the next published verdict that rests on another. */
static bool next_borrower(struct store_view *view, const struct assay_id *basis,
                          uint64_t *lsn, struct store_row *row_out)
{
    while (store_refs_next(view, basis, ASSAY_KIND_VERDICT, lsn, row_out) ==
           ASSAY_OK) {
        if (assay_record_names(&row_out->record, ASSAY_REL_RESTS_ON, basis) &&
            store_is_published(view, &row_out->record.id)) {
            return true;
        }
    }
    return false;
}

/* Whether a proof has a later version of a verdict in any case. */
static bool needs_later_version(struct store_view *view,
                                const struct assay_id *id)
{
    struct store_row later;
    struct store_row row;

    for (uint64_t lsn = 0; store_refs_next(view, id, ASSAY_KIND_VERDICT, &lsn,
                                           &later) == ASSAY_OK;) {
        if (assay_names_earlier(&later.record, id) &&
            (later.record.body.data != nullptr ||
             next_borrower(view, &later.record.id, &(uint64_t){0}, &row))) {
            return true;
        }
    }
    return false;
}

/* Whether a correction has taken a verdict to another wording of its claim. */
static bool is_reworded(struct store_view *view,
                        const struct assay_record *basis,
                        const struct store_original *original)
{
    struct store_row now;

    return original->notice == STORE_EVENT_ERROR &&
           !(original->has_current &&
             store_view_by_id(view, &original->current, &now) == ASSAY_OK &&
             assay_record_is_on(basis,
                                assay_record_about(&now.record, ASSAY_REL_ON)));
}

bool store_basis_passes_over_versions(struct store_view *view,
                                      const struct assay_id *id)
{
    struct store_view *unmasked = store_view_lowest(view);
    struct store_original original;
    struct store_item item;
    struct store_row basis;
    struct store_row row;
    uint64_t lsn = 0;
    bool is_harmless = false;

    if (store_view_by_id(view, id, &basis) != ASSAY_OK ||
        basis.record.body.data != nullptr || basis.is_erased ||
        assay_record_about(&basis.record, ASSAY_REL_RESTS_ON) != nullptr) {
        return false;
    }
    while (unmasked != view && next_borrower(unmasked, id, &lsn, &row)) {
        is_harmless =
            store_item_fill(unmasked, &row, false, &item) == ASSAY_OK &&
            !assay_basis_has_changed(&item.basis) &&
            store_basis_follow(unmasked, &item, &original) == ASSAY_OK &&
            !store_original_outdates(&original) &&
            !is_reworded(unmasked, &basis.record, &original);
        if (!is_harmless) {
            return false;
        }
    }
    return is_harmless && !needs_later_version(view, id);
}

static enum assay_err pass_over_versions(struct store_view *view,
                                         struct assay_basis *first)
{
    struct assay_basis last = *first;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (int step = 1; err == ASSAY_OK && step < ASSAY_BASIS_STEPS_MAX &&
                       last.state == ASSAY_BASIS_HOLDS;
         step++) {
        const struct assay_id team = last.team;

        err = store_view_by_id(view, &last.newest, &row);
        err = err == ASSAY_OK ? find(view, &row.record, &team, &last) : err;
    }
    if (err == ASSAY_OK && last.state == ASSAY_BASIS_SUPERSEDED &&
        store_basis_passes_over_versions(view, &last.id)) {
        first->state = ASSAY_BASIS_HOLDS;
        first->is_stale = false;
    }
    return err;
}

/* A room masks what is taken down, so the ratings are read beneath the mask. A
 * verdict that differs from its basis is its desk's own, and stays. */
enum assay_err store_basis_find(struct store_view *view,
                                const struct assay_record *verdict,
                                const struct assay_authority *of,
                                struct assay_basis *basis_out)
{
    struct store_view *unmasked = store_view_lowest(view);
    struct assay_basis whole;
    enum assay_err err = find(view, verdict, &of->team, basis_out);

    if (err == ASSAY_OK && basis_out->is_stale && unmasked != view) {
        err = pass_over_versions(view, basis_out);
    }
    if (err != ASSAY_OK || basis_out->state != ASSAY_BASIS_HOLDS) {
        return err;
    }
    whole = *basis_out;
    if (unmasked != view) {
        err = find(unmasked, verdict, &of->team, &whole);
        /* An edit may be marked as minor, and still change the rating. */
        basis_out->is_stale |= err == ASSAY_OK && whole.is_stale;
    }
    if (err == ASSAY_OK && whole.is_repeat) {
        err = find_among(unmasked, whole, store_takedown_covers);
        if (err == ASSAY_E_NOT_FOUND) {
            err = find_among(unmasked, whole, is_left_behind);
        }
        basis_out->is_stale |= err == ASSAY_OK;
    }
    return assay_allow_not_found(err);
}

enum assay_err store_basis_check(struct store_view *view,
                                 const struct assay_id *basis,
                                 const struct assay_id *team,
                                 enum store_basis_obstacle *obstacle_out)
{
    const struct assay_record trial = {
        .payload = {.kind = ASSAY_KIND_VERDICT,
                    .about = {{ASSAY_REL_RESTS_ON, *basis}},
                    .about_count = 1}};
    struct assay_basis found;
    enum assay_err err = find(view, &trial, team, &found);

    if (err != ASSAY_OK) {
        return err;
    }
    found.is_repeat = true;
    err = find_among(view, found, is_left_behind);
    found.is_stale |= err == ASSAY_OK;
    if (assay_allow_not_found(err) == ASSAY_OK) {
        err = find_among(view, found, store_takedown_covers);
    }
    if (err == ASSAY_OK) {
        *obstacle_out = STORE_BASIS_IS_TAKEN_DOWN;
    } else if (found.state == ASSAY_BASIS_NONE) {
        *obstacle_out = STORE_BASIS_IS_OWN;
    } else {
        *obstacle_out = assay_basis_has_changed(&found)
                            ? STORE_BASIS_HAS_CHANGED
                            : STORE_BASIS_FITS;
    }
    return assay_allow_not_found(err);
}
