/* SPDX-License-Identifier: Apache-2.0 */
#include "before_signing.h"

#include "entries.h"
#include "protocol/rules/holding.h"
#include "store/chain/picture.h"
#include "store/desk/last_good.h"
#include "store/fact_check/parts.h"
#include "store/fact_check/still_replaces.h"
#include "store/fact_check/verdicts.h"
#include "store/public/removal.h"
#include "store/publish/edited.h"
#include "store/publish/release.h"
#include "store/teams/profile.h"
#include "workflow/import/erasure_marks.h"

/* Records of a log in one answer. */
#define PAGE_MAX 100

/* One write has no room for the retractions of more. */
#define PARTS_MAX 256

static enum assay_err find_log(struct web_desk_call *call,
                               struct store_log *log_out)
{
    struct assay_id grant;
    enum assay_err err =
        web_desk_id(json_object_get(call->in, "id"), grant.hash);

    return err == ASSAY_OK ? store_log_find(call->view, &grant, log_out) : err;
}

static enum assay_err put_cancels(struct web_desk_call *call,
                                  const struct store_row *row,
                                  const struct store_stage *stage,
                                  json_t *entry)
{
    struct store_cancelled cancelled = {.count = 0};
    const enum assay_err err =
        stage->waits && web_desk_is_ours(call, &row->record)
            ? store_schedule_cancelled(call->view, row, &cancelled)
            : ASSAY_OK;

    fmt_doc_put_ids(&call->doc, entry, "cancels");
    for (size_t i = 0; i < cancelled.count; i++) {
        fmt_doc_add_id(&call->doc, entry, "cancels", ASSAY_ID_RECORD,
                       cancelled.ids[i].hash);
    }
    return err;
}

/* Whether an edit need not be laid over a draft (store/acts/edit_left.c). */
static bool may_be_left(struct web_desk_call *call,
                        const struct assay_record *draft)
{
    const struct assay_id *team = &call->me.team;
    enum assay_err err = ASSAY_OK;
    struct store_row verdict;

    if (!web_desk_is_ours(call, draft)) {
        return false;
    }
    return store_draft_needs_naming(call->view, team, draft, &err) ||
           (draft->payload.kind == ASSAY_KIND_CLAIM &&
            store_edited_last_verdict(call->view, &draft->id, &verdict));
}

static enum assay_err add_record(struct web_desk_call *call,
                                 const struct assay_id *id, json_t *list)
{
    struct assay_validity *validity = NULL;
    struct store_stage stage;
    struct store_item item;
    struct store_row row;
    struct assay_id other;
    enum assay_err err = store_stage_find(call->view, id, &row, &stage);

    if (err == ASSAY_OK) {
        err = store_item_fill(call->view, &row, false, &item);
    }
    if (err == ASSAY_OK) {
        err = store_view_validity(call->view, &validity);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    json_t *entry = web_entry(call, &row);
    fmt_doc_put_bool(&call->doc, entry, "is_dropped", stage.is_dropped);
    fmt_doc_put_bool(&call->doc, entry, "may_be_left",
                     stage.waits && may_be_left(call, &row.record));
    err = assay_holding_release(store_view_logs(call->view), validity,
                                &row.record, &other);
    fmt_doc_put_id(&call->doc, entry, "released_by", ASSAY_ID_RECORD,
                   err == ASSAY_OK ? other.hash : NULL);
    const bool has_picture =
        row.record.payload.kind == ASSAY_KIND_CAPTURE &&
        store_picture_find(call->view, &item, &other) == ASSAY_OK;
    fmt_doc_put_id(&call->doc, entry, "picture", ASSAY_ID_CAPTURE,
                   has_picture ? other.hash : NULL);
    err = assay_allow_not_found(err);
    if (err == ASSAY_OK) {
        err = put_cancels(call, &row, &stage, entry);
    }
    fmt_doc_add(&call->doc, list, entry);
    return err;
}

static enum assay_err put_rewordings(struct web_desk_call *call,
                                     const struct assay_record *record)
{
    const struct assay_id *on = assay_record_about(record, ASSAY_REL_ON);
    struct store_wordings wordings;
    enum assay_err err = present_desk_wordings(
        web_desk_of(call), on != NULL ? on : &record->id, &wordings);

    if (err == ASSAY_OK) {
        web_entries_put_rewordings(call, &wordings);
    }
    return assay_allow_not_found(err);
}

static enum assay_err add_part(struct web_desk_call *call, json_t *list,
                               struct store_row *row, bool is_whole_check)
{
    struct store_draft retraction = {.about = {{ASSAY_REL_ON, row->record.id}},
                                     .about_count = 1};
    const enum assay_err err = store_still_replaces_mark(
        call->view, &call->me, is_whole_check, &retraction);
    json_t *entry = web_entry(call, row);
    struct assay_id article;

    if (import_mark_article(call->view, &row->record.id, &article) != NULL) {
        fmt_doc_put_hash(&call->doc, entry, "article", article.hash);
    }
    fmt_doc_put_bool(&call->doc, entry, "still_replaces",
                     retraction.about_count > 1);
    fmt_doc_add(&call->doc, list, entry);
    return json_array_size(list) > PARTS_MAX ? ASSAY_E_LIMIT : err;
}

/* Notes and drafts need no retraction: they are erased with their record. */
static enum assay_err put_parts(struct web_desk_call *call, const char *name,
                                const struct store_lsn_set *set,
                                bool is_whole_check)
{
    json_t *list = web_desk_list(call, call->out, name);
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < set->count; i++) {
        err = store_view_by_lsn(call->view, set->list[i], &row);
        if (err == ASSAY_OK && row.record.payload.kind != ASSAY_KIND_NOTE &&
            row.record.payload.kind != ASSAY_KIND_DRAFT) {
            err = add_part(call, list, &row, is_whole_check);
        }
    }
    return err;
}

static enum assay_err put_revived(struct web_desk_call *call,
                                  const struct assay_record *record)
{
    struct store_lsn_set revived = {0};
    enum assay_err err =
        store_lsn_set_init(&revived, store_view_last_lsn(call->view));

    if (err == ASSAY_OK && record->payload.kind == ASSAY_KIND_VERDICT) {
        err = store_verdicts_revived(call->view, &record->id, &revived);
    }
    if (err == ASSAY_OK) {
        err = put_parts(call, "revived", &revived, false);
    }
    store_lsn_set_clear(&revived);
    return err;
}

static enum assay_err read_last(struct web_desk_call *call,
                                struct assay_grant *grant)
{
    const json_t *ids = json_object_get(call->in, "last");
    struct store_row row;
    enum assay_err err =
        json_array_size(ids) > ASSAY_LAST_MAX ? ASSAY_E_LIMIT : ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(ids); i++) {
        err = web_desk_id(json_array_get(ids, i), grant->last[i].hash);
        if (err == ASSAY_OK) {
            err = store_view_by_id(call->view, &grant->last[i], &row);
        }
        if (err == ASSAY_OK && !web_desk_is_ours(call, &row.record)) {
            err = ASSAY_E_MALFORMED;
        }
        grant->last_count++;
    }
    return err;
}

static void put_named(struct web_desk_call *call, const char *name,
                      const struct store_draft *record, uint64_t relation)
{
    fmt_doc_put_ids(&call->doc, call->out, name);
    for (size_t i = 0; i < record->about_count; i++) {
        if (record->about[i].relation == relation) {
            fmt_doc_add_id(&call->doc, call->out, name, ASSAY_ID_RECORD,
                           record->about[i].id.hash);
        }
    }
}

/* Puts what the first retraction names if it removes a check or a rating. */
static enum assay_err put_removal(struct web_desk_call *call,
                                  const struct assay_id *subject,
                                  bool takes_all)
{
    struct store_draft record = {.kind = ASSAY_KIND_RETRACT};
    const enum assay_err err =
        takes_all
            ? store_removal_mark(call->unmasked, &call->me, subject, &record)
            : ASSAY_OK;

    put_named(call, "removes", &record, ASSAY_REL_REMOVES);
    put_named(call, "removes_rating", &record, ASSAY_REL_REMOVES_RATING);
    put_named(call, "saw", &record, ASSAY_REL_SAW);
    return err;
}

enum assay_err web_desk_end(struct web_desk_call *call)
{
    json_t *heads = web_desk_list(call, call->out, "heads");
    struct store_log log;
    struct store_holding holding = {};
    enum assay_err err = find_log(call, &log);

    if (err == ASSAY_OK) {
        err = store_team_holds(call->view, &log.team, &holding);
    }
    for (size_t i = 0; err == ASSAY_OK && i < log.head_count; i++) {
        fmt_doc_add(&call->doc, heads, web_entry_of(call, &log.heads[i].id));
    }
    fmt_doc_put_bool(&call->doc, call->out, "holds", holding.all);
    fmt_doc_put_bool(&call->doc, call->out, "holds_unfinished",
                     holding.unfinished);
    if (err == ASSAY_OK) {
        err = store_removal_may_exist(call->unmasked, &call->me.team);
        fmt_doc_put_bool(&call->doc, call->out, "has_removals",
                         err == ASSAY_OK);
        err = assay_allow_not_found(err);
    }
    return err;
}

enum assay_err web_desk_removals(struct web_desk_call *call)
{
    const json_t *ids = json_object_get(call->in, "ids");
    struct store_draft record = {.kind = ASSAY_KIND_PUBLISH};
    struct assay_id id = {{0}};
    enum assay_err err = json_is_array(ids) ? ASSAY_OK : ASSAY_E_MALFORMED;

    if (json_array_size(ids) > ASSAY_LIST_MAX) {
        return ASSAY_E_LIMIT;
    }
    while (err == ASSAY_OK && record.about_count < json_array_size(ids)) {
        err = web_desk_id(json_array_get(ids, record.about_count), id.hash);
        record.about[record.about_count++] =
            (struct assay_about){ASSAY_REL_ON, id};
    }
    if (err == ASSAY_OK) {
        err =
            store_removal_acknowledge(call->unmasked, &call->me.team, &record);
    }
    put_named(call, "despite", &record, ASSAY_REL_DESPITE);
    return err;
}

enum assay_err web_desk_log(struct web_desk_call *call)
{
    const json_int_t from =
        json_integer_value(json_object_get(call->in, "from"));
    const json_int_t to = json_integer_value(json_object_get(call->in, "to"));
    json_t *list = web_desk_list(call, call->out, "records");
    struct store_log_cursor cursor = {(uint64_t)from, 0};
    struct store_log log;
    struct store_row row;
    enum assay_err err = from < 1 || to < from || from > UINT32_MAX
                             ? ASSAY_E_MALFORMED
                             : find_log(call, &log);

    for (size_t i = 0; err == ASSAY_OK && i < PAGE_MAX; i++) {
        err = store_log_next_row(call->view, log.log_lsn, &cursor, &row);
        if (err != ASSAY_OK || cursor.seq > (uint64_t)to) {
            return assay_allow_not_found(err);
        }
        fmt_doc_add(&call->doc, list, web_entry(call, &row));
    }
    return err;
}

enum assay_err web_desk_records(struct web_desk_call *call)
{
    const json_t *ids = json_object_get(call->in, "ids");
    json_t *list = web_desk_list(call, call->out, "records");
    struct assay_id id;
    enum assay_err err =
        json_array_size(ids) > ASSAY_LIST_MAX ? ASSAY_E_LIMIT : ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < json_array_size(ids); i++) {
        err = web_desk_id(json_array_get(ids, i), id.hash);
        if (err == ASSAY_OK) {
            err = add_record(call, &id, list);
        }
    }
    return err;
}

enum assay_err web_desk_bundle(struct web_desk_call *call)
{
    struct store_release plan = {0};
    struct store_row row;
    enum assay_err err = web_desk_row(call, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    err = put_rewordings(call, &row.record);
    if (err == ASSAY_OK) {
        err = store_release_plan(call->view, &call->me, &row.record.id, &plan);
    }
    fmt_doc_put_bool(&call->doc, call->out, "is_scheduled",
                     plan.schedule.state != STORE_SCHEDULE_OVER);
    fmt_doc_put_bool(&call->doc, call->out, "is_under_review",
                     plan.reason == STORE_REFUSAL_UNDER_REVIEW);
    fmt_doc_put_number(&call->doc, call->out, "signoffs_lacking",
                       plan.approvals.lacking);
    fmt_doc_put_bool(&call->doc, call->out, "has_approved",
                     store_approvals_have(&plan.approvals, &call->me));
    json_t *list = web_desk_list(call, call->out, "records");
    for (size_t i = 0; err == ASSAY_OK && i < plan.records.count; i++) {
        err = store_view_by_lsn(call->view, plan.records.list[i], &row);
        if (err == ASSAY_OK) {
            fmt_doc_add(&call->doc, list, web_entry(call, &row));
        }
    }
    fmt_doc_put_bool(&call->doc, call->out, "is_whole", !plan.is_incomplete);
    store_lsn_set_clear(&plan.records);
    return err;
}

enum assay_err web_desk_parts(struct web_desk_call *call)
{
    const bool takes_all = json_is_true(json_object_get(call->in, "all"));
    struct store_parts parts = {0};
    struct store_row row;
    enum assay_err err = web_desk_row(call, &row);

    if (err == ASSAY_OK && !web_desk_is_ours(call, &row.record)) {
        return web_desk_refuse(call, WEB_FORBIDDEN,
                               "You can't withdraw another desk's record.");
    }
    if (err == ASSAY_OK) {
        err = store_parts_gather(call->view, &row.record.id, STORE_TO_WITHDRAW,
                                 takes_all, &parts);
    }
    if (err == ASSAY_OK) {
        err =
            put_parts(call, "records", &parts.own,
                      takes_all && row.record.payload.kind == ASSAY_KIND_CLAIM);
    }
    if (err == ASSAY_OK) {
        err = put_removal(call, &row.record.id, takes_all);
    }
    store_parts_clear(&parts);
    return err == ASSAY_OK ? put_revived(call, &row.record) : err;
}

enum assay_err web_desk_last_good(struct web_desk_call *call)
{
    struct assay_grant grant = {.last_count = 0};
    enum assay_err err = read_last(call, &grant);

    if (err == ASSAY_OK) {
        err = store_last_good_complete(call->view, &grant);
    }
    fmt_doc_put_ids(&call->doc, call->out, "last");
    for (size_t i = 0; err == ASSAY_OK && i < grant.last_count; i++) {
        fmt_doc_add_id(&call->doc, call->out, "last", ASSAY_ID_RECORD,
                       grant.last[i].hash);
    }
    return err;
}
