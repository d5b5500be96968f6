/* SPDX-License-Identifier: Apache-2.0 */
#include "release.h"

#include "../chain/withheld.h"
#include "../desk/stale_draft.h"
#include "../fact_check/whole.h"
#include "../refs.h"
#include "bundle.h"
#include "edited.h"
#include "protocol/kinds/plan.h"
#include "protocol/kinds/verdict.h"
#include "protocol/reading/ascii.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/holding.h"
#include "same_verdict.h"

#include <sodium.h>

/* Ids in one publish record. A neighbour may get each of these records twice,
 * and 64 repeats in a row count against the sender. */
#define RELEASES_MAX 60

/* "capture1", 52 characters of data and 6 of the checksum. */
#define CAPTURE_ID_LEN 66

static void check_kept(struct store_release *plan,
                       const struct assay_record *record,
                       const struct store_stage *stage)
{
    store_release_refuse_if(
        plan, stage->is_replaced && record->payload.kind == ASSAY_KIND_CLAIM,
        STORE_REFUSAL_REWORDED, record);
    store_release_refuse_if(plan, stage->is_dropped, STORE_REFUSAL_DROPPED,
                            record);
    store_release_refuse_if(plan, record->body.data == NULL,
                            STORE_REFUSAL_TEXT_MISSING, record);
}

/* A verdict takes its claim along; other records wait for what they are on. */
static enum assay_err check_on(struct store_view *view, bool is_verdict,
                               struct store_release *plan)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(view, &plan->check, &row, &stage);

    if (err == ASSAY_OK && stage.waits) {
        store_release_refuse_if(plan, !is_verdict, STORE_REFUSAL_ON_A_DRAFT,
                                &row.record);
        check_kept(plan, &row.record, &stage);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Whether an edit of a published verdict has nothing that a schedule keeps. */
static bool is_other_edit(struct store_view *view,
                          const struct assay_record *record,
                          const struct store_release *plan)
{
    bool is_other =
        record->payload.kind == ASSAY_KIND_VERDICT && assay_has_earlier(record);
    struct store_row row;

    for (size_t i = 0; is_other && i < plan->records.count; i++) {
        is_other =
            store_view_by_lsn(view, plan->records.list[i], &row) == ASSAY_OK &&
            !store_schedule_releases(view, &plan->schedule, &row.record.id);
    }
    return is_other;
}

/* What is scheduled goes out earlier only after a cancellation. */
static enum assay_err check_schedule(struct store_view *view,
                                     const struct assay_authority *by,
                                     const struct assay_record *record,
                                     struct store_release *plan)
{
    struct store_schedule *schedule = &plan->schedule;
    enum assay_err err = assay_allow_not_found(
        store_schedule_of_draft(view, &by->team, record, schedule));

    if (err == ASSAY_OK && schedule->state == STORE_SCHEDULE_OVER) {
        err = store_schedule_find(view, &plan->check, by, schedule);
        if (err != ASSAY_OK || is_other_edit(view, record, plan)) {
            *schedule = (struct store_schedule){.state = STORE_SCHEDULE_OVER};
        }
    }
    store_release_refuse_if(plan, schedule->state != STORE_SCHEDULE_OVER,
                            STORE_REFUSAL_SCHEDULED, record);
    return assay_allow_not_found(err);
}

static enum assay_err check_subject(struct store_view *view,
                                    const struct assay_authority *by,
                                    const struct assay_record *record,
                                    const struct store_stage *stage,
                                    struct store_release *plan)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    const bool is_verdict = record->payload.kind == ASSAY_KIND_VERDICT;
    const bool is_empty = plan->records.count == 0;
    const bool is_foreign_draft =
        stage->waits && stage->author != NULL &&
        !assay_id_equal(&stage->author->team, &by->team);

    store_release_refuse_if(plan, is_empty && !stage->waits,
                            STORE_REFUSAL_ALREADY_PUBLIC, record);
    store_release_refuse_if(
        plan, (is_empty || is_foreign_draft) && !stage->is_dropped,
        STORE_REFUSAL_OTHER_DESK, record);
    check_kept(plan, record, stage);
    store_release_refuse_if(
        plan, stage->waits && store_same_verdict_ends_review(view, record),
        STORE_REFUSAL_UNDER_REVIEW, record);
    plan->check = on != NULL ? *on : record->id;
    enum assay_err err = check_schedule(view, by, record, plan);

    if (err == ASSAY_OK && is_verdict && !stage->is_dropped) {
        err = store_stage_approvals(view, &record->id, stage->author,
                                    &plan->approvals);
    }
    store_release_refuse_if(plan, plan->approvals.lacking > 0,
                            STORE_REFUSAL_NEEDS_SIGNOFF, record);
    return err == ASSAY_OK && on != NULL ? check_on(view, is_verdict, plan)
                                         : err;
}

static void check_part(struct store_view *view, const struct assay_id *team,
                       const struct assay_record *draft,
                       struct store_release *plan)
{
    struct assay_id id;
    struct store_row whole;

    if (store_whole_holds_back(view, team, draft, &id) &&
        store_view_by_id(view, &id, &whole) == ASSAY_OK) {
        store_release_refuse_if(plan, true, STORE_REFUSAL_WHOLE_IS_DOWN,
                                &whole.record);
    }
}

static void check_whole(struct store_view *view,
                        const struct assay_record *record,
                        struct store_release *plan)
{
    const bool lacks_text = record->body.data == NULL;
    bool lacks_record = false;
    struct store_row named;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        lacks_record |= about->relation <= ASSAY_REL_CITES &&
                        store_view_by_id(view, &about->id, &named) != ASSAY_OK;
    }
    store_release_refuse_if(plan, lacks_record, STORE_REFUSAL_RECORD_MISSING,
                            record);
    store_release_refuse_if(plan, lacks_text, STORE_REFUSAL_TEXT_MISSING,
                            record);
    plan->is_incomplete |= lacks_record || lacks_text;
}

/* Whether readers will have a claim or source that names a record. */
static bool is_named_outside(struct store_view *view,
                             const struct store_release *plan,
                             const struct assay_id *id, enum assay_kind kind)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, id, kind, &lsn, &row) == ASSAY_OK) {
        if (store_lsn_set_has(&plan->records, lsn) ||
            !store_is_draft(view, &row.record.id)) {
            return true;
        }
    }
    return false;
}

/* Readers get each cited source, or its next version. */
static void check_cited(struct store_view *view,
                        const struct assay_record *record,
                        struct store_release *plan)
{
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (about->relation == ASSAY_REL_CITES &&
            store_stage_find(view, &about->id, &row, &stage) == ASSAY_OK &&
            stage.waits && !store_lsn_set_has(&plan->records, row.lsn)) {
            store_release_refuse_if(
                plan,
                !is_named_outside(view, plan, &about->id, ASSAY_KIND_SOURCE),
                stage.is_dropped ? STORE_REFUSAL_DROPPED
                                 : STORE_REFUSAL_ON_A_DRAFT,
                &row.record);
        }
    }
}

static void check_picture(struct store_view *view,
                          const struct assay_id *capture,
                          struct store_release *plan)
{
    struct store_stage stage;
    struct store_row row;
    uint64_t lsn = 0;
    const bool is_left =
        !is_named_outside(view, plan, capture, ASSAY_KIND_CLAIM) &&
        !is_named_outside(view, plan, capture, ASSAY_KIND_SOURCE);

    while (is_left &&
           store_refs_next(view, capture, ASSAY_KIND_SOURCE, &lsn, &row) ==
               ASSAY_OK &&
           store_stage_of(view, &row, &stage) == ASSAY_OK) {
        store_release_refuse_if(plan, !stage.is_dropped,
                                STORE_REFUSAL_ON_A_DRAFT, &row.record);
    }
}

/* The reasons show a picture only if its source goes out, too. */
static void check_pictures(struct store_view *view,
                           const struct assay_record *record,
                           struct store_release *plan)
{
    struct assay_verdict verdict;
    struct assay_id_prefix prefix;
    struct assay_id capture;

    if (record->payload.kind != ASSAY_KIND_VERDICT ||
        record->body.data == NULL ||
        assay_verdict_read(record->body, &verdict, NULL) != ASSAY_OK ||
        !verdict.is_commonmark) {
        return;
    }
    const struct assay_bytes reasons = verdict.rationale;

    for (size_t at = 0;
         (at = assay_ascii_find(reasons, at, "capture1")) < reasons.len; at++) {
        if (assay_id_parse(assay_ascii_slice(reasons, at, at + CAPTURE_ID_LEN),
                           &prefix, NULL) == ASSAY_OK) {
            memcpy(capture.hash, prefix.bytes, sizeof(capture.hash));
            check_picture(view, &capture, plan);
        }
    }
}

/* A stale part makes the whole edit wait. A discarded draft is only that. */
static enum assay_err gather(struct store_view *view,
                             const struct assay_id *team,
                             const struct store_row *row,
                             const struct store_stage *stage,
                             struct store_release *plan)
{
    const struct assay_record *record = &row->record;
    enum assay_err err =
        store_lsn_set_init(&plan->records, store_view_last_lsn(view));

    if (err == ASSAY_OK) {
        err = store_bundle_gather_kept(view, team, record, plan->kept,
                                       &plan->records);
    }
    /* A wording that another has pushed aside is in no bundle. */
    if (stage->is_dropped && store_draft_is_open(view, row, stage)) {
        store_release_refuse_if(plan,
                                store_is_stale_draft(view, team, record, &err),
                                STORE_REFUSAL_OVERTAKEN, record);
    }
    if (err == ASSAY_OK && !stage->is_dropped) {
        err = store_edited_check(
            view, team,
            assay_record_about(record, ASSAY_REL_MINOR_EDIT_OF) != NULL, plan);
    }
    return err == ASSAY_OK && !stage->is_dropped
               ? store_release_check_stale(view, team, plan)
               : err;
}

enum assay_err store_release_check_stale(struct store_view *view,
                                         const struct assay_id *team,
                                         struct store_release *plan)
{
    struct store_stale_draft stale = {.missed = STORE_MISSED_NOTHING};
    struct store_row row;
    enum assay_err err = store_stale_draft_among(
        view, team, &plan->records,
        plan->fresh_lsn != 0 ? plan->fresh_lsn : UINT64_MAX, &row);

    if (err == ASSAY_OK) {
        err = store_stale_draft_of(view, team, &row.record, &stale);
        store_release_refuse_if(plan, stale.missed == STORE_MISSED_REMOVAL,
                                STORE_REFUSAL_CLAIM_REMOVED, &row.record);
        store_release_refuse_if(plan, true, STORE_REFUSAL_OVERTAKEN,
                                &row.record);
    }
    return assay_allow_not_found(err);
}

enum assay_err store_release_plan(struct store_view *view,
                                  const struct assay_authority *by,
                                  const struct assay_id *id,
                                  struct store_release *plan)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(view, id, &row, &stage);

    if (err == ASSAY_OK) {
        err = gather(view, &by->team, &row, &stage, plan);
    }
    if (err == ASSAY_OK) {
        err = check_subject(view, by, &row.record, &stage, plan);
    }
    for (size_t i = 0; err == ASSAY_OK && i < plan->records.count; i++) {
        err = store_view_by_lsn(view, plan->records.list[i], &row);
        if (err == ASSAY_OK) {
            check_whole(view, &row.record, plan);
            check_cited(view, &row.record, plan);
            check_pictures(view, &row.record, plan);
            check_part(view, &by->team, &row.record, plan);
        }
    }
    store_release_refuse_if(plan,
                            err == ASSAY_OK && !assay_holding_may_release(by),
                            STORE_REFUSAL_MAY_NOT_PUBLISH, &row.record);
    return err;
}

enum assay_err store_release_after_signoff(struct store_view *view,
                                           const struct assay_authority *by,
                                           const struct assay_id *verdict,
                                           struct store_release *plan)
{
    struct store_stage stage;
    struct store_row row;
    enum assay_err err = store_stage_find(view, verdict, &row, &stage);

    if (err != ASSAY_OK || !stage.waits) {
        return err;
    }
    check_kept(plan, &row.record, &stage);
    if (!stage.is_dropped) {
        err = store_stage_approvals(view, verdict, stage.author,
                                    &plan->approvals);
    }
    if (err == ASSAY_OK && plan->approvals.count > 0 &&
        plan->approvals.lacking == 0 && by->role == ASSAY_ROLE_EDITOR) {
        return store_release_plan(view, by, verdict, plan);
    }
    /* Nobody approves what can't go out. */
    if (err == ASSAY_OK) {
        err = gather(view, &by->team, &row, &stage, plan);
    }
    store_lsn_set_empty(&plan->records);
    return err;
}

enum assay_err store_release_next_record(struct store_view *view,
                                         const struct store_release *plan,
                                         size_t *next,
                                         struct store_draft *record)
{
    struct store_row row;

    record->about_count = 0;
    while (*next < plan->records.count && record->about_count < RELEASES_MAX) {
        enum assay_err err =
            store_view_by_lsn(view, plan->records.list[(*next)++], &row);

        if (err != ASSAY_OK) {
            return err;
        }
        record->about[record->about_count++] =
            (struct assay_about){ASSAY_REL_RELEASES, row.record.id};
    }
    return ASSAY_OK;
}

enum assay_err store_release_write_schedule(struct store_view *view,
                                            uint64_t lsn, uint64_t at_s,
                                            struct assay_cbor_writer *writer)
{
    struct assay_plan plan = {.at_s = at_s};
    uint8_t salt[ASSAY_SALT_SIZE];
    struct store_row row;

    while (lsn < store_view_last_lsn(view)) {
        enum assay_err err = plan.count == ASSAY_PLAN_MAX
                                 ? ASSAY_E_LIMIT
                                 : store_view_by_lsn(view, ++lsn, &row);

        if (err != ASSAY_OK) {
            return err;
        }
        plan.items[plan.count++] =
            (struct assay_plan_item){row.record.envelope, row.record.body};
    }
    randombytes_buf(salt, sizeof(salt));
    assay_plan_write(&plan, salt, writer);
    return ASSAY_OK;
}
