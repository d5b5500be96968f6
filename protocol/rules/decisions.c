/* SPDX-License-Identifier: Apache-2.0 */
#include "decisions.h"

#include "retraction.h"

/* RECORDS 15.1: "A decision MUST be in force only while it stands, its author
 * is an editor, and it is not retracted." */
enum assay_err assay_decision_author(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_record *record,
                                     const struct assay_authority **by_out)
{
    struct assay_validity_result result;
    struct assay_record retraction;
    enum assay_err err = assay_validity_of(validity, record, &result);

    if (err != ASSAY_OK) {
        return err;
    }
    if (result.state != ASSAY_STANDS ||
        result.authority->role != ASSAY_ROLE_EDITOR) {
        return ASSAY_E_NOT_FOUND;
    }
    err = assay_retraction_find(view, validity, record, result.authority,
                                &retraction);
    if (err == ASSAY_E_NOT_FOUND) {
        *by_out = result.authority;
        return ASSAY_OK;
    }
    return err == ASSAY_OK ? ASSAY_E_NOT_FOUND : err;
}

enum assay_err assay_decision_next(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   struct assay_decision *decision)
{
    for (;;) {
        enum assay_err err =
            view->next_naming(view->context, &decision->on, decision->kind,
                              &decision->cursor, &decision->record);

        if (err != ASSAY_OK) {
            return err;
        }
        if (!assay_record_is_on(&decision->record, &decision->on)) {
            continue;
        }
        err = assay_decision_author(view, validity, &decision->record,
                                    &decision->by);
        if (err != ASSAY_E_NOT_FOUND) {
            return err;
        }
    }
}
