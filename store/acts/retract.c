/* SPDX-License-Identifier: Apache-2.0 */
#include "retract.h"

#include "../chain/erasure_request.h"
#include "../desk/stage.h"
#include "../fact_check/parts.h"
#include "../fact_check/still_replaces.h"
#include "../fact_check/verdicts.h"
#include "../public/removal.h"
#include "../refs.h"
#include "discard.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/erased_article.h"
#include "protocol/rules/retraction.h"
#include "system/array.h"

#define REPLACED "A later verdict has replaced it."

/* Of one record. The rest of a retraction's room is for its marks. */
#define REASONS_MAX 16

static bool has_erasure(struct store_act *act, const struct store_item *target)
{
    return store_act_found(
        act, store_erasure_request_find(store_act_view(act), target));
}

/* Moves to a record's next retraction whose reason the member may erase. That
 * of a black-out is always the same. */
static bool next_reason(struct store_act *act, const struct assay_id *id,
                        uint64_t *cursor, struct store_target *earlier_out)
{
    struct store_view *view = store_act_view(act);
    const struct assay_record *record = &earlier_out->row.record;

    while (store_act_found(act, store_refs_next(view, id, ASSAY_KIND_RETRACT,
                                                cursor, &earlier_out->row)) &&
           store_act_ok(act, store_item_fill(view, &earlier_out->row, false,
                                             &earlier_out->item))) {
        const struct assay_authority *of = earlier_out->item.validity.authority;

        if (assay_record_is_on(record, id) && !earlier_out->row.is_erased &&
            earlier_out->row.lsn <= act->begin_lsn &&
            !assay_retraction_blacks_out(record) && of != NULL &&
            assay_retraction_may_erase_reason(&act->by, of)) {
            return true;
        }
    }
    return false;
}

/* Whether an erasure has anything left to erase of a record. */
static bool has_words(const struct store_retracting *retracting,
                      const struct store_item *item)
{
    struct store_target earlier;

    return !has_erasure(retracting->act, item) ||
           (retracting->takes_reasons &&
            next_reason(retracting->act, &item->id, &(uint64_t){0}, &earlier));
}

/* A retraction is final: a second one says nothing new, unless it asks for an
 * erasure that none did before. A sign-off goes along only to lose its remark.
 */
static bool is_due(const struct store_retracting *retracting,
                   const struct store_item *item, bool erases)
{
    if (item->row->record.payload.kind == ASSAY_KIND_ENDORSE && !erases &&
        !assay_id_equal(&item->id, &retracting->request.id)) {
        return false;
    }
    return store_act_may_retract(retracting->act, item) &&
           (!item->is_retracted || (erases && has_words(retracting, item)));
}

static void add_due(const struct store_retracting *retracting,
                    const struct store_lsn_set *set, bool erases,
                    struct assay_buffer *ids)
{
    struct store_act *act = retracting->act;
    struct store_view *view = store_act_view(act);
    struct store_item item;
    struct store_row row;

    for (size_t i = 0; i < set->count; i++) {
        if (store_act_ok(act, store_view_by_lsn(view, set->list[i], &row)) &&
            store_act_ok(act, store_item_fill(view, &row, false, &item)) &&
            is_due(retracting, &item, erases)) {
            SYSTEM_ARRAY_ADD(ids, item.id);
        }
    }
}

static void list_versions(const struct store_retracting *retracting,
                          struct assay_buffer *ids)
{
    const bool erases = retracting->request.eraser != NULL;
    struct store_act *act = retracting->act;
    struct assay_id id = retracting->request.id;
    struct store_target version;

    do {
        if (store_act_find(act, &id, 0, &version) &&
            is_due(retracting, &version.item, erases)) {
            SYSTEM_ARRAY_ADD(ids, id);
        }
    } while (store_act_found(
        act, store_parts_move_to_mended(store_act_view(act), &id)));
}

static void list_parts(const struct store_retracting *retracting, uint64_t kind,
                       struct assay_buffer *ids)
{
    const struct store_withdrawal *request = &retracting->request;
    const bool erases = request->eraser != NULL;
    struct store_act *act = retracting->act;
    struct store_parts parts = {0};
    const bool takes_all = request->reach == STORE_WITH_PARTS;

    if (request->reach == STORE_ALONE && kind != ASSAY_KIND_BYLINE) {
        list_versions(retracting, ids);
    } else if (store_act_ok(act, store_parts_gather(store_act_view(act),
                                                    &request->id,
                                                    erases ? STORE_TO_ERASE
                                                           : STORE_TO_WITHDRAW,
                                                    takes_all, &parts))) {
        add_due(retracting, &parts.own, erases, ids);
    }
    store_parts_clear(&parts);
}

/* A verdict that was corrected must not count again because its correction,
 * which was replaced in turn, is withdrawn. */
static void list_revived(const struct store_retracting *retracting,
                         struct assay_buffer *ids)
{
    struct store_act *act = retracting->act;
    struct store_view *view = store_act_view(act);
    struct store_lsn_set revived = {0};

    if (store_act_ok(act,
                     store_lsn_set_init(&revived, store_view_last_lsn(view))) &&
        store_act_ok(act, store_verdicts_revived(view, &retracting->request.id,
                                                 &revived))) {
        add_due(retracting, &revived, false, ids);
    }
    store_lsn_set_clear(&revived);
}

/* Names a record's earlier retractions. The article of one is kept. */
static const struct assay_id *name_reasons(struct store_act *act,
                                           struct store_draft *retraction,
                                           struct assay_id *article_out)
{
    const struct assay_id id = retraction->about[0].id;
    const struct assay_id *article = NULL;
    struct store_target earlier;
    uint64_t cursor = 0;

    while (retraction->about_count < REASONS_MAX &&
           next_reason(act, &id, &cursor, &earlier)) {
        store_act_name(act, retraction, ASSAY_REL_ERASES_REASON,
                       &earlier.item.id);
        if (assay_erased_article_read(&earlier.row.record, article_out)) {
            article = article_out;
        }
    }
    return article;
}

/* The first retraction stands for the removal of the whole. */
static void retract(struct store_retracting *retracting,
                    const struct assay_id *id, struct assay_bytes reason,
                    const struct store_eraser *eraser)
{
    struct store_act *act = retracting->act;
    struct store_draft retraction = store_draft_on(ASSAY_KIND_RETRACT, id);
    const bool is_first = retracting->count++ == 0;
    const struct assay_id *article = NULL;
    struct store_body body;
    struct assay_id key;

    if (eraser != NULL) {
        article = name_reasons(act, &retraction, &key);
        if (article == NULL) {
            article = eraser->article_of(store_act_view(act), id, &key);
        }
        store_act_name(act, &retraction, ASSAY_REL_ERASES, id);
        (void)store_act_ok(act, eraser->leave_marks(act->batch, id));
    }
    (void)store_act_ok(act,
                       store_still_replaces_mark(store_act_view(act), &act->by,
                                                 retracting->is_whole_check ||
                                                     retracting->still_replaces,
                                                 &retraction));
    if (is_first && retracting->request.reach == STORE_WITH_PARTS) {
        (void)store_act_ok(
            act, store_removal_mark(store_act_view(act), &act->by,
                                    &retracting->request.id, &retraction));
    }
    assay_erased_article_write(article, reason, body.salt,
                               store_body_begin(&body));
    const struct assay_id written = store_act_put_body(act, &retraction, &body);

    if (is_first) {
        act->outcome.id = written;
    }
}

static void retract_all(struct store_retracting *retracting,
                        struct assay_buffer *list, struct assay_bytes reason,
                        const struct store_eraser *eraser)
{
    const struct assay_id *ids = system_array_items(list);

    (void)store_act_ok(retracting->act, assay_buffer_err(list));
    (void)store_act_need(retracting->act,
                         list->len / sizeof(*ids) <= STORE_BATCH_RECORDS_MAX,
                         STORE_REFUSAL_TOO_MANY, &retracting->request.id);
    for (size_t i = 0;
         retracting->act->err == ASSAY_OK && i < list->len / sizeof(*ids);
         i++) {
        retract(retracting, &ids[i], reason, eraser);
    }
    assay_buffer_clear(list);
}

bool store_act_find_retractable(struct store_act *act,
                                const struct assay_id *id,
                                struct store_target *target_out)
{
    return store_act_find(act, id, 0, target_out) &&
           store_act_need(
               act,
               assay_kind_replies_to(ASSAY_KIND_RETRACT,
                                     target_out->row.record.payload.kind),
               STORE_REFUSAL_FINAL, id) &&
           store_act_need(act, store_act_may_retract(act, &target_out->item),
                          STORE_REFUSAL_NOT_THE_AUTHOR, id);
}

void store_retracting_begin(struct store_retracting *retracting)
{
    const struct store_withdrawal *request = &retracting->request;
    struct store_act *act = retracting->act;
    struct assay_buffer revived = {};
    struct assay_buffer parts = {};
    struct store_target named;
    struct store_target other;

    if (!store_act_find_retractable(act, &request->id, &named)) {
        return;
    }
    retracting->is_whole_check =
        request->reach == STORE_WITH_PARTS &&
        named.row.record.payload.kind == ASSAY_KIND_CLAIM;
    retracting->takes_reasons =
        retracting->is_whole_check && !has_erasure(act, &named.item);
    list_parts(retracting, named.row.record.payload.kind, &parts);
    for (size_t i = 0; i < request->along.count; i++) {
        if (store_act_find_retractable(act, &request->along.items[i], &other)) {
            SYSTEM_ARRAY_ADD(&parts, other.item.id);
        }
    }
    if (parts.len > 0) {
        store_act_list_edit(act, &request->id, &parts);
    }
    if (request->reach == STORE_WITH_COPIES) {
        list_revived(retracting, &revived);
    }
    if (named.item.is_retracted && !retracting->has_parts) {
        act->outcome.id = named.item.retracted_by;
    }
    act->outcome.subject = request->id;
    act->outcome.has_subject = true;
    retract_all(retracting, &parts, request->reason, request->eraser);
    retract_all(retracting, &revived, assay_bytes_of(REPLACED), NULL);
}

/* An edit that waits is only overtaken. In a desk without drafts, readers have
 * its words, so an erasure takes it. */
static bool is_version_due(const struct store_retracting *retracting,
                           const struct store_item *version)
{
    struct store_act *act = retracting->act;
    struct store_approvals approvals;

    if (version->validity.state != ASSAY_STANDS || version->is_waiting) {
        return false;
    }
    if (retracting->request.eraser != NULL) {
        return !has_erasure(act, version);
    }
    return !version->is_retracted &&
           store_act_ok(act, store_stage_approvals(
                                 store_act_view(act), &version->id,
                                 version->validity.authority, &approvals)) &&
           approvals.lacking == 0;
}

void store_retracting_add_versions(struct store_retracting *retracting,
                                   bool needs_all)
{
    const struct store_withdrawal *request = &retracting->request;
    struct store_act *act = retracting->act;
    struct store_view *view = store_act_view(act);
    struct store_lsn_set versions = {};
    struct assay_buffer ids = {};
    struct store_item item;
    struct store_row row;

    if (store_act_ok(act, store_view_by_id(view, &request->id, &row))) {
        (void)store_act_ok(
            act, store_parts_list_versions(view, &row.record, &versions));
    }
    for (size_t i = 0; i < versions.count; i++) {
        if (store_act_ok(act,
                         store_view_by_lsn(view, versions.list[i], &row)) &&
            store_act_ok(act, store_item_fill(view, &row, false, &item)) &&
            is_version_due(retracting, &item) &&
            (needs_all ? store_act_need(act, store_act_may_retract(act, &item),
                                        STORE_REFUSAL_NOT_THE_AUTHOR, &item.id)
                       : store_act_may_retract(act, &item))) {
            SYSTEM_ARRAY_ADD(&ids, item.id);
        }
    }
    store_lsn_set_clear(&versions);
    retract_all(retracting, &ids, request->reason, request->eraser);
}

void store_retracting_end(const struct store_retracting *retracting)
{
    struct store_act *act = retracting->act;
    const bool is_new = retracting->count > 0 || retracting->has_parts;

    act->outcome.is_repeat =
        !is_new && retracting->request.reach == STORE_ALONE;
    (void)store_act_need(act, is_new || act->outcome.is_repeat,
                         STORE_REFUSAL_ALREADY_WITHDRAWN,
                         &retracting->request.id);
}

void store_act_retract(struct store_retracting retracting)
{
    store_retracting_begin(&retracting);
    store_retracting_end(&retracting);
}
