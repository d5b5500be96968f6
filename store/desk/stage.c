/* SPDX-License-Identifier: Apache-2.0 */
#include "stage.h"

#include "../chain/chain.h"
#include "../fact_check/verdicts.h"
#include "../fact_check/wordings.h"
#include "../refs.h"
#include "protocol/rules/endorsement.h"

/* Whether a newer verdict or wording replaces a record, if only as a draft. A
 * published claim keeps its place. */
static enum assay_err find_newer(struct store_view *view,
                                 const struct store_item *item, bool *is_found)
{
    const uint64_t kind = item->row->record.payload.kind;
    struct store_wordings wordings;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (kind == ASSAY_KIND_VERDICT) {
        err = store_verdicts_newer(view, item, &lsn, &row);
        *is_found = err == ASSAY_OK;
    } else if (kind == ASSAY_KIND_CLAIM && item->is_waiting) {
        err = store_wordings_find(view, &item->id, STORE_FOR_DESK, &wordings);
        *is_found =
            err == ASSAY_OK && !assay_id_equal(&wordings.current, &item->id);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_stage_of(struct store_view *view,
                              const struct store_row *row,
                              struct store_stage *stage_out)
{
    struct store_row copy = *row;
    struct store_item item;
    enum assay_err err = store_item_fill(view, &copy, false, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    const bool is_gone = item.validity.state != ASSAY_STANDS ||
                         item.is_retracted || row->is_erased;
    bool is_replaced = false;
    if (!is_gone) {
        err = find_newer(view, &item, &is_replaced);
    }
    if (err == ASSAY_OK) {
        *stage_out =
            (struct store_stage){item.validity.authority, item.is_waiting,
                                 is_gone || is_replaced, is_replaced};
    }
    return err;
}

enum assay_err store_stage_find(struct store_view *view,
                                const struct assay_id *id,
                                struct store_row *row_out,
                                struct store_stage *stage_out)
{
    enum assay_err err = store_view_by_id(view, id, row_out);

    return err == ASSAY_OK ? store_stage_of(view, row_out, stage_out) : err;
}

enum assay_err store_stage_approvals(struct store_view *view,
                                     const struct assay_id *verdict,
                                     const struct assay_authority *author,
                                     struct store_approvals *approvals_out)
{
    struct store_approvals approvals = {.lacking = author->signoffs};
    struct assay_validity *validity = NULL;
    struct assay_signoff signoff;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_view_validity(view, &validity);

    while (err == ASSAY_OK && approvals.lacking > 0) {
        err = store_refs_next(view, verdict, ASSAY_KIND_ENDORSE, &cursor, &row);
        if (err == ASSAY_OK) {
            err = assay_endorsement_judge(store_view_logs(view), validity,
                                          &row.record, author, &signoff);
        }
        if (err == ASSAY_OK && assay_record_is_on(&row.record, verdict) &&
            assay_standing_signoffs(author, &signoff, 1) == 1 &&
            !store_approvals_have(&approvals, signoff.by)) {
            approvals.by[approvals.count++] = signoff.by;
            approvals.lacking--;
        }
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *approvals_out = approvals;
    return ASSAY_OK;
}

bool store_approvals_have(const struct store_approvals *approvals,
                          const struct assay_authority *person)
{
    for (size_t i = 0; i < approvals->count; i++) {
        if (assay_validity_same_person(approvals->by[i], person)) {
            return true;
        }
    }
    return false;
}
