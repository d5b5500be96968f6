/* SPDX-License-Identifier: Apache-2.0 */
#include "supervision.h"

#include "profile.h"

/* A retraction speaks for the desk if any record that it names does. */
static enum assay_err speaks_for_desk(const struct assay_log_view *view,
                                      const struct assay_payload *payload,
                                      bool *speaks_out)
{
    struct assay_record named;

    if (payload->kind != ASSAY_KIND_RETRACT) {
        *speaks_out = assay_supervision_covers_kind(payload->kind);
        return ASSAY_OK;
    }
    *speaks_out = true;
    for (size_t i = 0; i < payload->about_count; i++) {
        const enum assay_err err =
            view->load(view->context, &payload->about[i].id, &named);

        if (err != ASSAY_OK ||
            assay_supervision_covers_kind(named.payload.kind)) {
            return assay_allow_not_found(err);
        }
    }
    *speaks_out = payload->about_count == 0;
    return ASSAY_OK;
}

/* Whether the team published as it wrote when a record was signed. A profile of
 * the very same second may have come after the record. */
static enum assay_err was_open(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               const struct assay_authority *by,
                               uint64_t time_s, bool *is_open_out)
{
    struct assay_profile_now then;
    struct assay_record grant;
    enum assay_err err = view->load(view->context, &by->grant, &grant);

    *is_open_out = false;
    for (uint64_t back_s = 0; err == ASSAY_OK && back_s <= 1; back_s++) {
        if (time_s < grant.payload.time_s + back_s) {
            break;
        }
        err = assay_profile_find_at(view, validity, &by->team, time_s - back_s,
                                    &then);
        if (err == ASSAY_OK && then.profile.has_hold && !then.profile.holds) {
            *is_open_out = true;
            break;
        }
    }
    return err;
}

bool assay_supervision_covers_kind(uint64_t kind)
{
    return !assay_kind_is_authority(kind) && kind != ASSAY_KIND_BYLINE &&
           kind != ASSAY_KIND_DESK && kind != ASSAY_KIND_IMPORT;
}

enum assay_err assay_supervision_covers(const struct assay_log_view *view,
                                        struct assay_validity *validity,
                                        const struct assay_record *record,
                                        bool *covers_out)
{
    const struct assay_authority *by = NULL;
    bool speaks = false;
    bool is_open = false;
    enum assay_err err = ASSAY_OK;

    /* A proof lacks the profiles, so its maker has applied this rule. */
    if (view->load_step == NULL) {
        err = assay_validity_authority(validity, assay_record_log(record), &by);
    }
    if (err == ASSAY_OK && by != NULL && by->is_supervised) {
        err = speaks_for_desk(view, &record->payload, &speaks);
    }
    if (err == ASSAY_OK && speaks) {
        err = was_open(view, validity, by, record->payload.time_s, &is_open);
    }
    if (err != ASSAY_OK && err != ASSAY_E_AUTH) {
        return err;
    }
    *covers_out = speaks && !is_open;
    return ASSAY_OK;
}
