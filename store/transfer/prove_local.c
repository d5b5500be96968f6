/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses what goes into a proof that the ledger's owner makes. */
#include "prove.h"

#include "../internal.h"
#include "../public/cover.h"
#include "../refs.h"
#include "../teams/counted.h"

/* A part is a check of its own. If it or a verdict on it is hidden or taken
 * down, the proof of the whole must not bring it back. */
static bool links_no_covered_part(void *context, const struct store_row *row)
{
    struct store_visibility *room = context;
    const struct assay_id *part =
        assay_record_about(&row->record, ASSAY_REL_ON);
    struct store_row verdict;
    uint64_t lsn = 0;

    if (part == NULL ||
        assay_record_about(&row->record, ASSAY_REL_PART_OF) == NULL) {
        return true;
    }
    bool is_covered = store_cover_find(room, &row->record, NULL);

    while (!is_covered &&
           store_visibility_is_ok(room, store_refs_next(room->view, part,
                                                        ASSAY_KIND_VERDICT,
                                                        &lsn, &verdict))) {
        is_covered = store_cover_find(room, &verdict.record, NULL);
    }
    return !is_covered && room->err == ASSAY_OK;
}

static bool is_not_removed(void *context, const struct store_row *row)
{
    struct store_visibility *room = context;
    struct store_cover cover;

    (void)store_cover_find(room, &row->record, &cover);
    return !cover.is_taken_down && !cover.is_borrowed && !cover.is_late &&
           room->err == ASSAY_OK;
}

static bool is_not_fallen(void *room, const struct store_row *row)
{
    return !store_visibility_is_fallen_claim(room, &row->record) &&
           is_not_removed(room, row);
}

/* False also for a user who can't read the keys. */
static bool find_desk(struct store_view *view, struct assay_id *desk_out)
{
    struct store_teams own = {NULL, 0};
    const bool is_found =
        store_own_teams(view->ledger, view, &own) == ASSAY_OK &&
        store_counted_home(view, &own, desk_out) == ASSAY_OK;

    store_teams_clear(&own);
    return is_found;
}

enum assay_err store_prove(struct store_view *view,
                           const struct assay_id *claim,
                           struct store_proof *proof_out)
{
    struct store_teams teams = {NULL, 0};
    enum assay_err err = store_followed_teams(
        view->ledger, view, &(struct store_teams){0}, 0, &teams);
    struct store_visibility room =
        store_cover_visibility(store_view_lowest(view), NULL);
    struct assay_id desk;
    const struct store_prove_options options = {
        .desk = find_desk(view, &desk) ? &desk : NULL,
        .filter = {links_no_covered_part, &room},
        .teams = teams.ids,
        .team_count = teams.count};

    /* A desk's proof lacks the words that its room withholds. */
    const bool lacks_words = options.desk != NULL;
    const struct store_filter mask = {
        lacks_words ? is_not_fallen : is_not_removed, &room};
    struct store_view *masked = NULL;

    if (err == ASSAY_OK && (lacks_words || store_cover_is_possible(&room))) {
        err = store_view_mask(view, store_view_as_of(view), mask, &masked);
    }
    if (err == ASSAY_OK) {
        err = store_prove_with(masked != NULL ? masked : view, claim, &options,
                               proof_out);
    }
    store_view_end(masked);
    store_visibility_clear(&room);
    store_teams_clear(&teams);
    return err;
}
