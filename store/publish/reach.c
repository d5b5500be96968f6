/* SPDX-License-Identifier: Apache-2.0 */
#include "reach.h"

#include "../desk/stage.h"
#include "../fact_check/wordings.h"
#include "../refs.h"
#include "protocol/rules/holding.h"
#include "protocol/rules/supervision.h"

/* The functions named find_ answer yes with ASSAY_OK, and no with
 * ASSAY_E_NOT_FOUND. */

static enum assay_err find_published(struct store_view *view,
                                     const struct store_row *verdict)
{
    struct store_approvals approvals;
    struct store_stage stage;
    enum assay_err err = store_stage_of(view, verdict, &stage);

    if (err != ASSAY_OK) {
        return err;
    }
    if (stage.waits || stage.author == NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    err = store_stage_approvals(view, &verdict->record.id, stage.author,
                                &approvals);
    return err == ASSAY_OK && approvals.lacking > 0 ? ASSAY_E_NOT_FOUND : err;
}

static enum assay_err find_published_on(struct store_view *view,
                                        const struct assay_id *claim)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = store_refs_next(view, claim, ASSAY_KIND_VERDICT, &cursor,
                                  &row)) == ASSAY_OK) {
        err = find_published(view, &row);
        if (err != ASSAY_E_NOT_FOUND) {
            break;
        }
    }
    return err;
}

/* Whether a claim has a published verdict in any of its wordings. */
static enum assay_err find_checked(struct store_view *view,
                                   const struct assay_id *claim)
{
    struct store_wordings wordings;
    enum assay_err err =
        store_wordings_find(view, claim, STORE_FOR_PUBLIC, &wordings);

    if (err != ASSAY_OK) {
        return err;
    }
    err = ASSAY_E_NOT_FOUND;
    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < wordings.all.count;
         i++) {
        err = find_published_on(view, &wordings.all.claims[i].id);
    }
    return err;
}

/* Whether a link joins or parts claims of which one has a published verdict. */
static enum assay_err find_checked_end(struct store_view *view,
                                       const struct assay_about *about,
                                       size_t count)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;
    bool changes_findings = false;

    for (size_t i = 0; i < count; i++) {
        changes_findings |= about[i].relation == ASSAY_REL_SAME_AS ||
                            about[i].relation == ASSAY_REL_REPLACES ||
                            about[i].relation == ASSAY_REL_APART;
    }
    for (size_t i = 0;
         changes_findings && err == ASSAY_E_NOT_FOUND && i < count; i++) {
        if (!assay_holding_is_relation(about[i].relation)) {
            err = find_checked(view, &about[i].id);
        }
    }
    return err;
}

/* Whether a published verdict is on a claim, or cites a source. */
static enum assay_err find_relied_on(struct store_view *view,
                                     const struct assay_record *record)
{
    return record->payload.kind == ASSAY_KIND_CLAIM
               ? find_checked(view, &record->id)
               : find_published_on(view, &record->id);
}

/* Whether such a claim or source quotes a saved file. */
static enum assay_err find_quoted(struct store_view *view,
                                  const struct assay_id *capture,
                                  enum assay_kind kind)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err;

    while ((err = store_refs_next(view, capture, kind, &cursor, &row)) ==
           ASSAY_OK) {
        err = find_relied_on(view, &row.record);
        if (err != ASSAY_E_NOT_FOUND) {
            break;
        }
    }
    return err;
}

/* Whether a record is part of a published finding. */
static enum assay_err find_in_finding(struct store_view *view,
                                      const struct store_row *row)
{
    const struct assay_record *record = &row->record;
    enum assay_err err;

    switch (record->payload.kind) {
    case ASSAY_KIND_VERDICT:
        return find_published(view, row);
    case ASSAY_KIND_CLAIM:
    case ASSAY_KIND_SOURCE:
        return find_relied_on(view, record);
    case ASSAY_KIND_CAPTURE:
        err = find_quoted(view, &record->id, ASSAY_KIND_CLAIM);
        return err == ASSAY_E_NOT_FOUND
                   ? find_quoted(view, &record->id, ASSAY_KIND_SOURCE)
                   : err;
    default:
        return find_checked_end(view, record->payload.about,
                                record->payload.about_count);
    }
}

/* Whether readers would lose what somebody with the right has published. */
static enum assay_err find_loss(struct store_view *view,
                                const struct assay_id *id, bool does_team_hold)
{
    struct store_stage stage;
    struct store_row row;
    const struct assay_payload *payload = &row.record.payload;
    const enum assay_err err = store_stage_find(view, id, &row, &stage);

    if (err != ASSAY_OK) {
        return err;
    }
    if (stage.waits || !assay_supervision_covers_kind(payload->kind)) {
        return ASSAY_E_NOT_FOUND;
    }
    if (does_team_hold || assay_holding_is_marked(&row.record)) {
        return ASSAY_OK;
    }
    return find_in_finding(view, &row);
}

static enum assay_err find_removal(struct store_view *view,
                                   const struct store_new_record *retraction)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < retraction->about_count;
         i++) {
        const struct assay_about *about = &retraction->about[i];

        if (!assay_holding_is_relation(about->relation)) {
            err = find_loss(view, &about->id, retraction->does_team_hold);
        }
    }
    return err;
}

static enum assay_err find_addition(struct store_view *view,
                                    const struct store_new_record *record)
{
    if (!assay_supervision_covers_kind(record->kind)) {
        return ASSAY_E_NOT_FOUND;
    }
    return record->does_team_hold
               ? ASSAY_OK
               : find_checked_end(view, record->about, record->about_count);
}

enum assay_err store_reach_of(struct store_view *view,
                              const struct store_new_record *record,
                              enum store_reach *reach_out)
{
    enum store_reach reach = STORE_REACH_REMOVES;
    enum assay_err err = ASSAY_OK;

    if (record->kind == ASSAY_KIND_RETRACT) {
        err = find_removal(view, record);
    } else if (!assay_kind_is_decision(record->kind)) {
        reach = STORE_REACH_ADDS;
        err = find_addition(view, record);
    }
    *reach_out = err == ASSAY_E_NOT_FOUND ? STORE_REACH_NONE : reach;
    return assay_allow_not_found(err);
}
