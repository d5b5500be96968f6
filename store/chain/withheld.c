/* SPDX-License-Identifier: Apache-2.0 */
#include "withheld.h"

#include "../reads.h"
#include "protocol/rules/endorsement.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/retraction.h"

/* A verdict needs its approvals even if its team does not hold drafts back. */
static enum assay_err add_by_author(const struct assay_log_view *logs,
                                    struct assay_validity *validity,
                                    const struct assay_record *record,
                                    unsigned asked, unsigned *reasons)
{
    struct assay_validity_result result;
    struct assay_record retraction;
    size_t count = 0;
    enum assay_err err = assay_validity_of(validity, record, &result);

    if (err != ASSAY_OK || result.authority == NULL) {
        *reasons |= STORE_IS_UNAPPROVED | STORE_IS_FALLEN | STORE_IS_RETRACTED;
        return err;
    }
    *reasons |= result.state != ASSAY_STANDS ? STORE_IS_FALLEN : 0U;
    if ((asked & STORE_IS_UNAPPROVED) != 0 && result.authority->signoffs > 0) {
        err = assay_endorsement_count(logs, validity, &record->id,
                                      result.authority, &count);
        *reasons |=
            count < result.authority->signoffs ? STORE_IS_UNAPPROVED : 0U;
    }
    if (err == ASSAY_OK && (asked & STORE_IS_RETRACTED) != 0) {
        err = assay_retraction_find(logs, validity, record, result.authority,
                                    &retraction);
        *reasons |= err == ASSAY_OK ? STORE_IS_RETRACTED : 0U;
    }
    return err;
}

unsigned store_why_withheld(struct store_view *view,
                            const struct assay_record *record, unsigned asked)
{
    const struct assay_log_view *logs = store_view_logs(view);
    const unsigned fitting = record->payload.kind == ASSAY_KIND_VERDICT
                                 ? asked
                                 : asked & ~(unsigned)STORE_IS_UNAPPROVED;
    struct assay_validity *validity = NULL;
    bool waits = false;
    enum assay_err err = store_view_validity(view, &validity);

    if (err == ASSAY_OK && (asked & STORE_IS_DRAFT) != 0) {
        err = assay_holding_waits(logs, validity, record, &waits);
    }
    unsigned reasons = waits ? STORE_IS_DRAFT : 0U;

    if (err == ASSAY_OK && (fitting & (STORE_IS_UNAPPROVED | STORE_IS_FALLEN |
                                       STORE_IS_RETRACTED)) != 0) {
        err = assay_allow_not_found(
            add_by_author(logs, validity, record, fitting, &reasons));
    }
    return store_reads_note(view, err) == ASSAY_OK &&
                   store_view_err(view) == ASSAY_OK
               ? reasons & fitting
               : asked;
}

bool store_is_draft(struct store_view *view, const struct assay_id *id)
{
    struct store_row row;

    return id != NULL && store_view_by_id(view, id, &row) == ASSAY_OK &&
           store_why_withheld(view, &row.record, STORE_IS_DRAFT) != 0;
}

bool store_is_published(struct store_view *view, const struct assay_id *id)
{
    struct store_row row;

    return id != NULL && store_view_by_id(view, id, &row) == ASSAY_OK &&
           store_why_withheld(view, &row.record, STORE_IS_DRAFT) == 0;
}
