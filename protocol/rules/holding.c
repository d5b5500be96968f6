/* SPDX-License-Identifier: Apache-2.0 */
#include "holding.h"

#include "../record/earlier.h"
#include "supervision.h"

bool assay_holding_is_marked(const struct assay_record *record)
{
    return assay_record_about(record, ASSAY_REL_HELD_FOR) != NULL;
}

bool assay_holding_is_relation(uint64_t relation)
{
    return relation == ASSAY_REL_HELD_FOR ||
           relation == ASSAY_REL_RELEASED_BY ||
           relation == ASSAY_REL_SUPERVISED_BY ||
           relation == ASSAY_REL_CANCELS ||
           relation == ASSAY_REL_STILL_REPLACES ||
           relation == ASSAY_REL_ERASES_REASON ||
           (relation >= ASSAY_REL_REMOVES && relation <= ASSAY_REL_DESPITE);
}

bool assay_holding_may_release(const struct assay_authority *by)
{
    return by->role == ASSAY_ROLE_EDITOR || by->signoffs == 0;
}

/* RECORDS 12.3: "A publish record MUST release nothing if a standing retraction
 * with an earlier time names it with cancels, and the retraction's author is an
 * editor of its team, or signed it and needs no sign-offs." */
enum assay_err assay_holding_is_cancelled(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_record *publish,
                                          bool *is_cancelled_out)
{
    const struct assay_authority *of = NULL;
    struct assay_validity_result by;
    struct assay_record retraction;
    uint64_t cursor = 0;
    bool is_cancelled = false;
    /* The maker of a proof has applied this rule. */
    enum assay_err err = view->load_step == NULL ? ASSAY_OK : ASSAY_E_NOT_FOUND;

    while (err == ASSAY_OK && !is_cancelled) {
        err = view->next_naming(view->context, &publish->id, ASSAY_KIND_RETRACT,
                                &cursor, &retraction);
        if (err != ASSAY_OK ||
            retraction.payload.time_s >= publish->payload.time_s ||
            !assay_record_names(&retraction, ASSAY_REL_CANCELS, &publish->id)) {
            continue;
        }
        err = assay_validity_of(validity, &retraction, &by);
        if (err == ASSAY_OK) {
            err = assay_validity_authority(validity, assay_record_log(publish),
                                           &of);
        }
        is_cancelled = err == ASSAY_OK && by.state == ASSAY_STANDS &&
                       of != NULL && assay_holding_may_release(by.authority) &&
                       assay_validity_may_retract(by.authority, publish, of);
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND && err != ASSAY_E_AUTH) {
        return err;
    }
    *is_cancelled_out = is_cancelled;
    return ASSAY_OK;
}

enum assay_err assay_holding_next_release(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_record *record,
                                          uint64_t *cursor,
                                          struct assay_record *publish_out)
{
    const struct assay_authority *of = NULL;
    struct assay_validity_result by;
    bool is_void = true;
    enum assay_err err =
        assay_validity_authority(validity, assay_record_log(record), &of);

    if (err == ASSAY_E_AUTH || (err == ASSAY_OK && of == NULL)) {
        return ASSAY_E_NOT_FOUND;
    }
    while (err == ASSAY_OK && is_void) {
        err = view->next_naming(view->context, &record->id, ASSAY_KIND_PUBLISH,
                                cursor, publish_out);
        if (err == ASSAY_OK) {
            err = assay_validity_of(validity, publish_out, &by);
        }
        /* RECORDS 12.1: "A publish record MUST release the records of its own
         * team that it names with releases, if it stands and its author is an
         * editor or needs no sign-offs." */
        if (err == ASSAY_OK && by.state == ASSAY_STANDS &&
            assay_id_equal(&by.authority->team, &of->team) &&
            assay_holding_may_release(by.authority) &&
            assay_record_names(publish_out, ASSAY_REL_RELEASES, &record->id)) {
            err = assay_holding_is_cancelled(view, validity, publish_out,
                                             &is_void);
        }
    }
    return err;
}

enum assay_err assay_holding_release(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_record *record,
                                     struct assay_id *publish_out)
{
    struct assay_record publish;
    uint64_t cursor = 0;
    const enum assay_err err =
        assay_holding_next_release(view, validity, record, &cursor, &publish);

    if (err == ASSAY_OK) {
        *publish_out = publish.id;
    }
    return err;
}

/* RECORDS 12.7: "A supervised record MUST wait as a draft, as if it had the
 * draft mark held-for." */
enum assay_err assay_holding_needs_release(const struct assay_log_view *view,
                                           struct assay_validity *validity,
                                           const struct assay_record *record,
                                           bool *needs_out)
{
    if (assay_holding_is_marked(record)) {
        *needs_out = true;
        return ASSAY_OK;
    }
    return assay_supervision_covers(view, validity, record, needs_out);
}

enum assay_err assay_holding_waits(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_record *record,
                                   bool *waits_out)
{
    struct assay_id publish;
    bool needs_release = false;
    enum assay_err err =
        assay_holding_needs_release(view, validity, record, &needs_release);

    if (err == ASSAY_OK && needs_release) {
        err = assay_holding_release(view, validity, record, &publish);
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *waits_out = err == ASSAY_E_NOT_FOUND;
    return ASSAY_OK;
}

/* A proof has no publish record for words that it has. */
static enum assay_err waits_in(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               const struct assay_record *record,
                               bool *waits_out)
{
    *waits_out = false;
    return view->load_step != NULL && record->body.data != NULL
               ? ASSAY_OK
               : assay_holding_waits(view, validity, record, waits_out);
}

/* RECORDS 12.1: "A verdict that waits MUST count as not published if it names
 * with supersedes a held record that does not wait." */
enum assay_err assay_holding_defers(const struct assay_log_view *view,
                                    struct assay_validity *validity,
                                    const struct assay_record *verdict,
                                    bool *defers_out)
{
    const struct assay_id *id;
    struct assay_record old;
    size_t at = 0;
    bool waits = false;
    bool old_waits = true;
    enum assay_err err = !assay_has_earlier(verdict)
                             ? ASSAY_OK
                             : waits_in(view, validity, verdict, &waits);

    while (err == ASSAY_OK && waits && old_waits &&
           (id = assay_next_earlier(verdict, &at)) != NULL) {
        err = view->load(view->context, id, &old);
        err =
            err == ASSAY_OK ? waits_in(view, validity, &old, &old_waits) : err;
        err = assay_allow_not_found(err);
    }
    if (err == ASSAY_OK) {
        *defers_out = !old_waits;
    }
    return err;
}
