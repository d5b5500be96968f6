/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_copy.h"

#include "../log.h"
#include "../refs.h"
#include "chain.h"
#include "protocol/rules/publication.h"
#include "withheld.h"

static enum assay_err find_team(struct store_view *view,
                                const struct assay_record *record,
                                struct assay_id *team_out)
{
    struct store_log log;
    const enum assay_err err =
        store_log_find(view, assay_record_log(record), &log);

    if (err == ASSAY_OK) {
        *team_out = log.team;
    }
    return err;
}

/* Finds the next copy of a blacked-out claim, as store_refs_next() does. */
static enum assay_err find_copy(struct store_view *view, struct assay_id claim,
                                uint64_t *lsn, struct assay_id *copy_out)
{
    struct assay_id teams[2];
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_find(view, &claim, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.payload.kind != ASSAY_KIND_CLAIM || !item.is_blacked_out) {
        return ASSAY_E_NOT_FOUND;
    }
    err = find_team(view, &row.record, &teams[0]);
    while (err == ASSAY_OK &&
           (err = store_refs_next(view, &claim, ASSAY_KIND_CLAIM, lsn, &row)) ==
               ASSAY_OK) {
        if (!assay_record_names(&row.record, ASSAY_REL_EDITED_FROM, &claim)) {
            continue;
        }
        err = find_team(view, &row.record, &teams[1]);
        if (err == ASSAY_OK && assay_id_equal(&teams[0], &teams[1])) {
            *copy_out = row.record.id;
            return ASSAY_OK;
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

enum assay_err store_claim_copy_next(struct store_view *view,
                                     struct assay_id *claim)
{
    uint64_t lsn = 0;

    return find_copy(view, *claim, &lsn, claim);
}

enum assay_err store_claim_copy_previous(struct store_view *view,
                                         struct assay_id *claim)
{
    struct store_row row;
    enum assay_err err = store_view_by_id(view, claim, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_id *named =
        assay_record_about(&row.record, ASSAY_REL_EDITED_FROM);

    if (named == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    const struct assay_id original = *named;
    struct assay_id copy;
    uint64_t lsn = 0;
    bool has_copy = false;

    while ((err = find_copy(view, original, &lsn, &copy)) == ASSAY_OK) {
        if (!assay_id_equal(&copy, claim)) {
            return ASSAY_E_NOT_FOUND;
        }
        has_copy = true;
    }
    if (err != ASSAY_E_NOT_FOUND || !has_copy) {
        return err;
    }
    *claim = original;
    return ASSAY_OK;
}

enum assay_err store_claim_copy_skip_drafts(struct store_view *view,
                                            struct assay_id *claim)
{
    enum assay_err err = ASSAY_OK;

    for (size_t step = 0; err == ASSAY_OK && step < ASSAY_ORIGINALS_MAX &&
                          store_is_draft(view, claim);
         step++) {
        err = store_claim_copy_next(view, claim);
    }
    err = assay_allow_not_found(err);
    return err == ASSAY_OK ? store_view_err(view) : err;
}
