/* SPDX-License-Identifier: Apache-2.0 */
#include "holding.h"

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
           (relation >= ASSAY_REL_REMOVES && relation <= ASSAY_REL_DESPITE);
}

bool assay_holding_may_release(const struct assay_authority *by)
{
    return by->role == ASSAY_ROLE_EDITOR || by->signoffs == 0;
}

enum assay_err assay_holding_next_release(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_record *record,
                                          uint64_t *cursor,
                                          struct assay_record *publish_out)
{
    const struct assay_authority *of = NULL;
    struct assay_validity_result by;
    enum assay_err err =
        assay_validity_authority(validity, assay_record_log(record), &of);

    if (err == ASSAY_E_AUTH || (err == ASSAY_OK && of == NULL)) {
        return ASSAY_E_NOT_FOUND;
    }
    while (err == ASSAY_OK) {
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
            break;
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
    const struct assay_payload *payload = &verdict->payload;
    struct assay_record old;
    bool waits = false;
    bool old_waits = true;
    enum assay_err err =
        assay_record_about(verdict, ASSAY_REL_SUPERSEDES) == NULL
            ? ASSAY_OK
            : waits_in(view, validity, verdict, &waits);

    for (size_t i = 0;
         err == ASSAY_OK && waits && old_waits && i < payload->about_count;
         i++) {
        if (payload->about[i].relation == ASSAY_REL_SUPERSEDES) {
            err = view->load(view->context, &payload->about[i].id, &old);
            err = err == ASSAY_OK ? waits_in(view, validity, &old, &old_waits)
                                  : err;
            err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        }
    }
    if (err == ASSAY_OK) {
        *defers_out = !old_waits;
    }
    return err;
}
