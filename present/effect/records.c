/* SPDX-License-Identifier: Apache-2.0 */
/* Which stored records a batch changes, and which parts of the subject stay. */
#include "../json/record.h"
#include "../json/waiting.h"
#include "../readers/reports.h"
#include "comparison.h"
#include "store/chain/wordings.h"
#include "store/log.h"
#include "store/public/cover.h"
#include "store/public/late_list.h"
#include "store/publish/edited.h"
#include "store/publish/release.h"
#include "store/refs.h"
#include "store/view_rules.h"
#include "system/array.h"
#include "workflow/blackout/blackout.h"

/* An answer to an objection to a verdict on a claim is three steps deep. */
#define DEPTH_MAX 4

static enum assay_err item_at(struct store_view *view, uint64_t lsn,
                              struct store_row *row,
                              struct store_item *item_out)
{
    enum assay_err err = store_view_by_lsn(view, lsn, row);

    return err == ASSAY_OK ? store_item_fill(view, row, false, item_out) : err;
}

static bool stands(const struct store_item *item)
{
    return item->validity.state == ASSAY_STANDS;
}

/* The weightiest change of a record; NULL for none. */
static const char *change_of(const struct store_item *before,
                             const struct store_item *after)
{
    if (after->row->is_erased && !before->row->is_erased) {
        return "erased";
    }
    if (stands(before) && !stands(after)) {
        return "voided";
    }
    if (after->is_retracted && !before->is_retracted) {
        return "withdrawn";
    }
    if (before->is_waiting != after->is_waiting) {
        return after->is_waiting ? "unpublished" : "published";
    }
    if (before->is_blacked_out && !after->is_blacked_out &&
        !after->row->is_erased) {
        return "words-return";
    }
    const bool is_back = stands(before) != stands(after) ||
                         before->is_retracted != after->is_retracted ||
                         before->row->is_erased != after->row->is_erased;
    return is_back ? "restored" : NULL;
}

/* Notes the records that one names, and the claim that it bears on. */
static enum assay_err touch(struct present_comparison *comparison,
                            const struct store_row *changed)
{
    const struct assay_payload *payload = &changed->record.payload;
    struct store_view *view = comparison->after.view;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        err = store_view_by_id(view, &payload->about[i].id, &row);
        if (err == ASSAY_OK) {
            err = store_lsn_set_add(&comparison->records, row.lsn);
        }
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    row = *changed;
    for (int depth = 0; err == ASSAY_OK && depth < DEPTH_MAX; depth++) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on == NULL) {
            return row.record.payload.kind == ASSAY_KIND_CLAIM
                       ? store_lsn_set_add(&comparison->claims, row.lsn)
                       : ASSAY_OK;
        }
        const struct assay_id subject = *on;
        err = store_view_by_id(view, &subject, &row);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_log_if_changed(struct present_comparison *comparison,
                                         const struct store_log *log)
{
    const struct assay_authority *before = NULL;
    const struct assay_authority *after = NULL;
    struct store_log_cursor cursor = {0, 0};
    struct store_row row;
    enum assay_err err =
        store_view_authority(comparison->before.view, &log->grant, &before);

    if (err == ASSAY_OK) {
        err = store_view_authority(comparison->after.view, &log->grant, &after);
    }
    if (err != ASSAY_OK ||
        (store_authority_may_sign(before) && store_authority_may_sign(after))) {
        return err;
    }
    while (err == ASSAY_OK &&
           (err = store_log_next_row(comparison->before.view, log->log_lsn,
                                     &cursor, &row)) == ASSAY_OK) {
        err = store_lsn_set_add(&comparison->records, row.lsn);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A revocation or rotation reaches whole logs. */
static enum assay_err add_ended_logs(struct present_comparison *comparison,
                                     const struct assay_record *ending)
{
    struct store_log own;
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err =
        store_log_find(comparison->before.view, &ending->payload.auth, &own);
    const struct store_log_query query = {.team = &own.team};

    while (err == ASSAY_OK &&
           (err = store_log_next_of(comparison->before.view, &query, &after,
                                    &log)) == ASSAY_OK) {
        err = add_log_if_changed(comparison, &log);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err add_new(struct present_comparison *comparison)
{
    struct store_row row = {.lsn =
                                store_view_last_lsn(comparison->before.view)};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_view_next(comparison->after.view, row.lsn, &row)) ==
               ASSAY_OK) {
        const uint64_t kind = row.record.payload.kind;

        if (kind == ASSAY_KIND_PUBLISH) {
            comparison->has_publish_record = true;
            comparison->publisher = row.record.payload.auth;
        }
        err = kind == ASSAY_KIND_REVOKE || kind == ASSAY_KIND_ROTATE
                  ? add_ended_logs(comparison, &row.record)
                  : touch(comparison, &row);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

void present_effect_list(struct present_comparison *comparison,
                         const char *name, const char *word,
                         struct store_view *view, const struct store_item *item)
{
    json_t *entry = present_effect_entry(comparison, name);

    if (entry != NULL) {
        fmt_doc_put_word(&comparison->doc, entry,
                         strcmp(name, "stays") == 0 ? "reason" : "change",
                         word);
        present_record_put_whole(&comparison->doc, entry, view, item);
        /* It may be a new record, whose id is not known before it is signed. */
        fmt_doc_put_id(&comparison->doc, entry, "current_version",
                       ASSAY_ID_VERDICT, NULL);
    }
}

static bool is_down(struct present_effect_side *side,
                    const struct store_item *item)
{
    struct store_cover cover;

    return store_cover_find(side->visit.visibility, &item->row->record,
                            &cover) &&
           cover.is_taken_down;
}

static bool needs_editor(struct present_effect_side *side,
                         const struct store_item *item)
{
    struct store_cover cover;

    return store_cover_find(side->visit.visibility, &item->row->record,
                            &cover) &&
           cover.needs_editor;
}

/* A late record that is let out is published as far as readers can tell. */
static enum assay_err list_let_out(struct present_comparison *comparison,
                                   uint64_t lsn)
{
    struct store_view *view = comparison->after.visit.view;
    struct store_item shown;
    struct store_row row;
    const enum assay_err err = item_at(view, lsn, &row, &shown);

    if (err != ASSAY_OK) {
        return err;
    }
    present_effect_list(comparison, "records", "published", view, &shown);
    return touch(comparison, &row);
}

/* The record may be a neighbour's, so it is listed as readers have it. */
static enum assay_err compare_cover(struct present_comparison *comparison,
                                    const struct store_item *item)
{
    const bool was_down = is_down(&comparison->before, item);
    struct present_effect_side *open =
        was_down ? &comparison->after : &comparison->before;
    struct store_item shown;
    struct store_row row;

    if (was_down == is_down(&comparison->after, item) || item->is_waiting ||
        !store_takedown_fits(item->row->record.payload.kind)) {
        return ASSAY_OK;
    }
    enum assay_err err =
        item_at(open->visit.view, item->row->lsn, &row, &shown);

    if (err != ASSAY_OK) {
        return err;
    }
    comparison->has_taken_down |=
        !was_down && item->row->record.payload.kind == ASSAY_KIND_CLAIM;
    present_effect_list(comparison, "records",
                        was_down ? "shown-again" : "taken-down",
                        open->visit.view, &shown);
    if (!was_down) {
        err = store_lsn_set_add(&comparison->removed, row.lsn);
    }
    return err == ASSAY_OK ? touch(comparison, &row) : err;
}

static enum assay_err compare_record(struct present_comparison *comparison,
                                     uint64_t lsn)
{
    struct store_row rows[2];
    struct store_item before;
    struct store_item after;
    enum assay_err err =
        item_at(comparison->before.view, lsn, &rows[0], &before);

    if (err == ASSAY_OK) {
        err = item_at(comparison->after.view, lsn, &rows[1], &after);
    }
    if (err != ASSAY_OK) {
        return assay_allow_not_found(err); /* It is new. */
    }
    const char *change = change_of(&before, &after);

    if (change == NULL && !after.is_waiting &&
        needs_editor(&comparison->before, &after) &&
        !needs_editor(&comparison->after, &after)) {
        return list_let_out(comparison, lsn);
    }
    if (change == NULL) {
        return compare_cover(comparison, &after);
    }
    const uint64_t kind = rows[0].record.payload.kind;
    const bool is_schedule = kind == ASSAY_KIND_SCHEDULE;

    /* To undo a takedown withdraws nothing, and nor does a new schedule. */
    if ((kind == ASSAY_KIND_TAKEDOWN ||
         (is_schedule && comparison->request->at_s != 0)) &&
        strcmp(change, "withdrawn") == 0) {
        return touch(comparison, after.row);
    }
    comparison->has_erased |= strcmp(change, "erased") == 0;
    comparison->has_withdrawn |=
        !is_schedule && strcmp(change, "withdrawn") == 0;
    comparison->has_released |= strcmp(change, "published") == 0;
    if (comparison->request->blackout != NULL &&
        blackout_copies(comparison->request->blackout, &before.id)) {
        change = "blacked-out";
    }
    present_effect_list(comparison, "records", change, comparison->before.view,
                        &before);
    if (strcmp(change, "erased") == 0 || strcmp(change, "withdrawn") == 0) {
        err = store_lsn_set_add(&comparison->removed, lsn);
    }
    return err == ASSAY_OK ? touch(comparison, after.row) : err;
}

enum assay_err present_effect_records(struct present_comparison *comparison)
{
    enum assay_err err = add_new(comparison);

    /* The set grows while it is read. */
    for (size_t i = 0; err == ASSAY_OK && i < comparison->records.count; i++) {
        err = compare_record(comparison, comparison->records.list[i]);
    }
    return err;
}

/* Whether the batch leaves a record as somebody might not expect. */
static bool is_left(const struct present_comparison *comparison,
                    const struct store_item *item)
{
    const uint64_t kind = item->row->record.payload.kind;

    if (item->row->record.body.data == NULL || kind == ASSAY_KIND_NOTE ||
        kind == ASSAY_KIND_DRAFT || kind == ASSAY_KIND_RETRACT) {
        return false;
    }
    if (comparison->has_erased) {
        return true;
    }
    if (item->is_retracted || !stands(item)) {
        return false;
    }
    /* A publication withdraws only the earlier version of a source, and
     * list_sources has those that stay. */
    return comparison->has_publish_record
               ? comparison->has_released && item->is_waiting &&
                     kind != ASSAY_KIND_SOURCE
               : comparison->has_withdrawn && kind != ASSAY_KIND_ENDORSE;
}

static bool is_discarded_now(const struct present_comparison *comparison,
                             const struct store_item *item)
{
    struct store_view *view = comparison->after.view;

    return item->row->record.payload.kind == ASSAY_KIND_SOURCE &&
           !item->is_retracted &&
           store_edited_published(view, &item->row->record) == NULL &&
           store_edited_drops_source(view, &item->row->record) &&
           !store_edited_drops_source(comparison->before.view,
                                      &item->row->record);
}

/* Whether a draft can still go out by itself, if only after its sign-offs. */
static bool can_follow(const struct present_comparison *comparison,
                       const struct store_item *draft)
{
    struct store_view *view = comparison->after.view;
    const struct assay_authority *by = NULL;
    struct store_release plan = {};
    const bool can =
        draft->row->record.payload.kind != ASSAY_KIND_SCHEDULE &&
        present_waiting_is_alive(view, draft->row) &&
        store_view_authority(view, &comparison->publisher, &by) == ASSAY_OK &&
        store_release_plan(view, by, &draft->id, &plan) == ASSAY_OK &&
        (plan.reason == STORE_ALLOWED ||
         plan.reason == STORE_REFUSAL_NEEDS_SIGNOFF);

    store_lsn_set_clear(&plan.records);
    return can;
}

static enum assay_err list_left(struct present_comparison *comparison,
                                struct store_view *view,
                                const struct store_lsn_set *parts,
                                const char *reason)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < parts->count; i++) {
        err = item_at(view, parts->list[i], &row, &item);
        if (err == ASSAY_OK && is_left(comparison, &item) &&
            !is_discarded_now(comparison, &item) &&
            (strcmp(reason, "draft") != 0 || can_follow(comparison, &item))) {
            present_effect_list(comparison, "stays", reason, view, &item);
        }
    }
    return err;
}

/* A reader's report may repeat the words of a claim that is erased. */
static enum assay_err count_reports(struct present_comparison *comparison,
                                    const struct store_lsn_set *own)
{
    struct store_view *view = comparison->after.view;
    json_t *reports = fmt_doc_list(&comparison->doc);
    struct assay_id_prefix claim;
    struct store_item item;
    struct store_row row;
    struct assay_id id;
    size_t count = 0;
    enum assay_err err = item_at(view, own->list[0], &row, &item);

    if (err == ASSAY_OK && item.validity.authority != NULL) {
        err = present_reports_list(comparison->request->room->ledger,
                                   &item.validity.authority->team, reports);
    }
    for (size_t i = 0; i < json_array_size(reports); i++) {
        if (assay_id_parse(fmt_doc_text(json_array_get(reports, i), "claim"),
                           &claim, NULL) == ASSAY_OK) {
            memcpy(id.hash, claim.bytes, sizeof(id.hash));
            count += store_view_by_id(view, &id, &row) == ASSAY_OK &&
                     row.is_erased && store_lsn_set_has(own, row.lsn);
        }
    }
    fmt_doc_put_number(&comparison->doc, comparison->effect, "report_count",
                       count);
    json_decref(reports);
    return err;
}

/* The room's view has no names of a neighbour desk's members. */
static struct store_view *view_for(const struct present_effect_side *side,
                                   bool is_ours)
{
    return is_ours ? side->view : side->visit.view;
}

static enum assay_err list_other_checks(struct present_comparison *comparison,
                                        const struct blackout *blackout)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 1; err == ASSAY_OK && i < blackout->check_count; i++) {
        const struct blackout_check *check = &blackout->checks[i];
        struct store_view *view = view_for(&comparison->before, check->is_ours);
        json_t *entry = present_effect_entry(comparison, "other_checks");

        err = store_item_find(view, &check->claim, &row, &item);
        if (err == ASSAY_OK && entry != NULL) {
            present_record_put_whole(&comparison->doc, entry, view, &item);
        }
    }
    return err;
}

static enum assay_err list_remainders(struct present_comparison *comparison,
                                      const struct blackout *blackout)
{
    const struct blackout_remainder *all =
        system_array_items(&blackout->remainders);
    json_t *reports = fmt_doc_list(&comparison->doc);
    struct store_item item;
    struct store_row row;
    size_t count = 0;
    enum assay_err err =
        present_reports_list(blackout->ledger, &blackout->by.team, reports);

    for (size_t i = 0; i < json_array_size(reports); i++) {
        count += blackout_is_in(
            blackout, fmt_doc_text(json_array_get(reports, i), "text"));
    }
    fmt_doc_put_number(&comparison->doc, comparison->effect, "report_count",
                       count);
    json_decref(reports);
    if (err == ASSAY_OK) {
        err = blackout_doubts(blackout,
                              json_object_get(comparison->effect, "warnings"));
    }
    for (size_t i = 0;
         err == ASSAY_OK && i < blackout->remainders.len / sizeof(*all); i++) {
        /* An unread file may stay in the copy of an erased capture. */
        const bool is_unread = strcmp(all[i].reason, "unread") == 0;
        struct store_view *view =
            view_for(is_unread ? &comparison->before : &comparison->after,
                     all[i].is_ours);

        err = store_item_find(view, &all[i].id, &row, &item);
        if (err == ASSAY_OK) {
            present_effect_list(comparison, "stays", all[i].reason, view,
                                &item);
        }
    }
    return err;
}

/* The files may be a neighbour's, so they are listed as readers have them. */
static enum assay_err list_files(struct present_comparison *comparison)
{
    struct present_visit *visit = &comparison->after.visit;
    struct assay_buffer files = {0};
    struct store_item item;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < comparison->claims.count; i++) {
        err = store_view_by_lsn(visit->view, comparison->claims.list[i], &row);
        if (err == ASSAY_OK) {
            store_late_list_files(visit->visibility, &row.record.id, &files);
            err = visit->visibility->err;
        }
    }
    const struct assay_id *ids = system_array_items(&files);

    for (size_t i = 0; err == ASSAY_OK && i < files.len / sizeof(*ids); i++) {
        err = store_item_find(visit->view, &ids[i], &row, &item);
        if (err == ASSAY_OK) {
            present_effect_list(comparison, "stays", "words", visit->view,
                                &item);
        }
    }
    assay_buffer_clear(&files);
    return err;
}

static bool stays_draft(const struct present_comparison *comparison,
                        const struct store_item *source)
{
    struct store_view *view = comparison->after.view;
    struct store_log log;

    return source->is_waiting && store_item_is_live(source) &&
           store_log_find(view, &comparison->publisher, &log) == ASSAY_OK &&
           assay_id_equal(&source->validity.authority->team, &log.team) &&
           !store_edited_drops_source(view, &source->row->record);
}

static enum assay_err list_sources_on(struct present_comparison *comparison,
                                      const struct assay_id *claim)
{
    const bool publishes = comparison->has_publish_record;
    struct store_view *view = comparison->after.view;
    struct store_item item;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(view, claim, ASSAY_KIND_SOURCE, &cursor,
                                  &row)) == ASSAY_OK) {
        err = store_item_fill(view, &row, false, &item);
        /* A new record has another id each time that the batch is tried. */
        if (err == ASSAY_OK &&
            row.lsn <= store_view_last_lsn(comparison->before.view) &&
            (publishes ? stays_draft(comparison, &item)
                       : is_discarded_now(comparison, &item))) {
            present_effect_list(comparison, "stays",
                                publishes ? "draft" : "discarded", view, &item);
        }
    }
    return assay_allow_not_found(err);
}

/* The draft sources that a publication leaves in the desk, or that wait no
 * longer since their edit is withdrawn. */
static enum assay_err list_sources(struct present_comparison *comparison)
{
    const struct assay_id *subject = comparison->request->subject;
    struct store_view *view = comparison->after.view;
    struct store_wordings wordings;
    struct store_row row;

    if (subject == NULL || store_view_by_id(view, subject, &row) != ASSAY_OK) {
        return ASSAY_OK;
    }
    const struct assay_id *claim =
        row.record.payload.kind == ASSAY_KIND_CLAIM
            ? subject
            : assay_record_about(&row.record, ASSAY_REL_ON);
    enum assay_err err =
        claim == NULL
            ? ASSAY_E_NOT_FOUND
            : store_wordings_find(view, claim, STORE_FOR_DESK, &wordings);

    for (size_t i = 0; err == ASSAY_OK && i < wordings.all.count; i++) {
        err = list_sources_on(comparison, &wordings.all.claims[i].id);
    }
    return assay_allow_not_found(err);
}

static bool is_late(struct present_comparison *comparison)
{
    const struct assay_id *subject = comparison->request->subject;
    struct store_cover cover;

    return subject != NULL &&
           store_cover_find_id(comparison->before.visit.visibility, subject,
                               &cover) &&
           cover.is_late;
}

enum assay_err present_effect_stays(struct present_comparison *comparison,
                                    const struct store_parts *parts)
{
    const struct blackout *blackout = comparison->request->blackout;

    if (blackout != NULL) {
        const enum assay_err err = list_other_checks(comparison, blackout);

        return err == ASSAY_OK ? list_remainders(comparison, blackout) : err;
    }
    const bool removes =
        comparison->has_erased ||
        (comparison->has_withdrawn && !comparison->has_publish_record);
    struct store_view *view = comparison->after.view;
    /* The rest of its check is not meant to go with a late record. */
    if (removes && is_late(comparison)) {
        return ASSAY_OK;
    }
    enum assay_err err = list_left(comparison, view, &parts->own,
                                   removes ? "left-out" : "draft");

    if (err == ASSAY_OK) {
        err = list_left(comparison, view, &parts->shared,
                        removes ? "shared" : "draft");
    }
    if (err == ASSAY_OK && (removes || comparison->has_publish_record)) {
        err = list_sources(comparison);
    }
    if (err == ASSAY_OK && comparison->has_taken_down) {
        err = list_files(comparison);
    }
    if (err == ASSAY_OK && comparison->has_erased && parts->own.count > 0) {
        err = count_reports(comparison, &parts->own);
    }
    /* The room's view has no drafts and names of a neighbour desk. */
    return err == ASSAY_OK ? list_left(comparison, comparison->after.visit.view,
                                       &parts->others, "other-desk")
                           : err;
}
