/* SPDX-License-Identifier: Apache-2.0 */
#include "retraction.h"

#include "holding.h"
#include "missed_retraction.h"
#include "supervision.h"

static enum assay_err judge(const struct assay_log_view *view,
                            struct assay_validity *validity,
                            const struct assay_record *retraction,
                            const struct assay_record *record,
                            const struct assay_authority *of, bool *counts_out)
{
    struct assay_validity_result result;
    enum assay_err err;

    *counts_out = false;
    if (!assay_record_is_on(retraction, &record->id)) {
        return ASSAY_OK;
    }
    /* RECORDS 5.2: "A record MUST have the effect that its envelope states
     * (grant, revoke, rotate, retract, sign off, supersede), whether its body
     * is held, missing, erased or malformed." */
    err = assay_validity_of(validity, retraction, &result);
    if (err != ASSAY_OK || result.state != ASSAY_STANDS ||
        !assay_validity_may_retract(result.authority, record, of)) {
        return err;
    }
    return assay_retraction_reaches(view, validity, retraction, record,
                                    counts_out);
}

/* RECORDS 12.7: "A supervised retraction MUST count only for a record that
 * waits." */
enum assay_err assay_retraction_reaches(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        const struct assay_record *retraction,
                                        const struct assay_record *record,
                                        bool *reaches_out)
{
    bool is_supervised = false;
    const enum assay_err err =
        assay_supervision_covers(view, validity, retraction, &is_supervised);

    if (err != ASSAY_OK) {
        return err;
    }
    if (is_supervised) {
        return assay_holding_waits(view, validity, record, reaches_out);
    }
    *reaches_out = true;
    return ASSAY_OK;
}

/* RECORDS 12.8: "If a record has both a black-out's retraction and an ordinary
 * retraction that counts, the ordinary retraction MUST take precedence." */
static bool goes_first(const struct assay_record *a,
                       const struct assay_record *b)
{
    if (assay_retraction_blacks_out(a) != assay_retraction_blacks_out(b)) {
        return assay_retraction_blacks_out(b);
    }
    return assay_id_compare(&a->id, &b->id) < 0;
}

bool assay_retraction_still_replaces(const struct assay_record *retraction)
{
    return assay_record_about(retraction, ASSAY_REL_STILL_REPLACES) != NULL;
}

/* RECORDS 5.4: "Such a body MUST be dropped in the same way while the
 * retraction that asks for it stands, if its author wrote the earlier
 * retraction or is an editor of the same team." */
bool assay_retraction_may_erase_reason(const struct assay_authority *by,
                                       const struct assay_authority *of)
{
    return assay_id_equal(&by->team, &of->team) &&
           (by->role == ASSAY_ROLE_EDITOR ||
            assay_validity_same_person(by, of));
}

bool assay_retraction_blacks_out(const struct assay_record *retraction)
{
    const struct assay_id *on = assay_record_about(retraction, ASSAY_REL_ON);

    return on != NULL && assay_record_names(retraction, ASSAY_REL_ERASES, on) &&
           assay_record_names(retraction, ASSAY_REL_EDITED_FROM, on);
}

/* A black-out's retraction is missed by the rule for late records. */
static enum assay_err judge_withdrawal(const struct assay_log_view *view,
                                       struct assay_validity *validity,
                                       const struct assay_record *retraction,
                                       const struct assay_record *record,
                                       const struct assay_authority *of,
                                       bool *counts_out)
{
    *counts_out = false;
    return assay_retraction_blacks_out(retraction)
               ? ASSAY_OK
               : judge(view, validity, retraction, record, of, counts_out);
}

static enum assay_err find_own(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               const struct assay_record *record,
                               const struct assay_authority *of,
                               struct assay_record *retraction_out)
{
    struct assay_record retraction;
    uint64_t cursor = 0;
    bool is_found = false;
    enum assay_err err = ASSAY_OK;

    /* What its own author may not retract, nobody may. */
    if (!assay_validity_may_retract(of, record, of)) {
        return ASSAY_E_NOT_FOUND;
    }
    while (err == ASSAY_OK) {
        bool counts = false;

        err = view->next_naming(view->context, &record->id, ASSAY_KIND_RETRACT,
                                &cursor, &retraction);
        if (err == ASSAY_OK &&
            (!is_found || goes_first(&retraction, retraction_out))) {
            err = judge(view, validity, &retraction, record, of, &counts);
        }
        if (err == ASSAY_OK && counts) {
            *retraction_out = retraction;
            is_found = true;
        }
    }
    return err == ASSAY_E_NOT_FOUND && is_found ? ASSAY_OK : err;
}

enum assay_err assay_retraction_find(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_record *record,
                                     const struct assay_authority *of,
                                     struct assay_record *retraction_out)
{
    if (record->payload.kind != ASSAY_KIND_SOURCE) {
        return find_own(view, validity, record, of, retraction_out);
    }
    enum assay_err err = assay_missed_retraction_find(
        view, validity, record, of, judge_withdrawal, retraction_out);

    if (err == ASSAY_E_NOT_FOUND &&
        (err = find_own(view, validity, record, of, retraction_out)) ==
            ASSAY_OK) {
        err = assay_missed_retraction_prefer(view, validity, record, of,
                                             judge_withdrawal, retraction_out);
    }
    return err;
}
