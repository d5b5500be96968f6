/* SPDX-License-Identifier: Apache-2.0 */
/* Withdraws a record with what belongs to it. */
#include "planner.h"

#include "../chain/erasure_request.h"
#include "../fact_check/parts.h"
#include "../fact_check/still_replaces.h"
#include "../fact_check/verdicts.h"
#include "../public/removal.h"
#include "discard.h"
#include "protocol/kind_row.h"
#include "protocol/kinds/erased_article.h"
#include "system/array.h"

#define REPLACED "A later verdict has replaced it."

struct withdrawing {
    struct store_act *act;
    const struct store_withdrawal *request;
    bool is_whole_check;
    size_t count; /* Of the retractions so far. */
};

static bool has_erasure(struct store_act *act, const struct store_item *target)
{
    return store_act_found(
        act, store_erasure_request_find(store_act_view(act), target));
}

/* A retraction is final: a second one says nothing new, unless it asks for the
 * erasure that none did before. A sign-off goes along only to lose its remark.
 */
static bool is_due(const struct withdrawing *withdrawing,
                   const struct store_item *item, bool erases)
{
    if (item->row->record.payload.kind == ASSAY_KIND_ENDORSE && !erases &&
        !assay_id_equal(&item->id, &withdrawing->request->id)) {
        return false;
    }
    return store_act_may_retract(withdrawing->act, item) &&
           (!item->is_retracted ||
            (erases && !has_erasure(withdrawing->act, item)));
}

static void add_due(const struct withdrawing *withdrawing,
                    const struct store_lsn_set *set, bool erases,
                    struct assay_buffer *ids)
{
    struct store_act *act = withdrawing->act;
    struct store_view *view = store_act_view(act);
    struct store_item item;
    struct store_row row;

    for (size_t i = 0; i < set->count; i++) {
        if (store_act_ok(act, store_view_by_lsn(view, set->list[i], &row)) &&
            store_act_ok(act, store_item_fill(view, &row, false, &item)) &&
            is_due(withdrawing, &item, erases)) {
            SYSTEM_ARRAY_ADD(ids, item.id);
        }
    }
}

static void list_versions(const struct withdrawing *withdrawing,
                          struct assay_buffer *ids)
{
    const bool erases = withdrawing->request->eraser != NULL;
    struct store_act *act = withdrawing->act;
    struct assay_id id = withdrawing->request->id;
    struct store_target version;

    do {
        if (store_act_find(act, &id, 0, &version) &&
            is_due(withdrawing, &version.item, erases)) {
            SYSTEM_ARRAY_ADD(ids, id);
        }
    } while (store_act_found(
        act, store_parts_move_to_mended(store_act_view(act), &id)));
}

static void list_parts(const struct withdrawing *withdrawing,
                       struct assay_buffer *ids)
{
    const struct store_withdrawal *request = withdrawing->request;
    const bool erases = request->eraser != NULL;
    struct store_act *act = withdrawing->act;
    struct store_parts parts = {0};
    const bool takes_all = request->reach == STORE_WITH_PARTS;

    if (request->reach == STORE_ALONE) {
        list_versions(withdrawing, ids);
    } else if (store_act_ok(act, store_parts_gather(
                                     store_act_view(act), &request->id,
                                     STORE_TO_WITHDRAW, takes_all, &parts))) {
        add_due(withdrawing, &parts.own, erases, ids);
    }
    store_parts_clear(&parts);
}

/* A verdict that was corrected must not count again because its correction,
 * which was replaced in turn, is withdrawn. */
static void list_revived(const struct withdrawing *withdrawing,
                         struct assay_buffer *ids)
{
    struct store_act *act = withdrawing->act;
    struct store_view *view = store_act_view(act);
    struct store_lsn_set revived = {0};

    if (store_act_ok(act,
                     store_lsn_set_init(&revived, store_view_last_lsn(view))) &&
        store_act_ok(act, store_verdicts_revived(
                              view, &withdrawing->request->id, &revived))) {
        add_due(withdrawing, &revived, false, ids);
    }
    store_lsn_set_clear(&revived);
}

/* Those that are not listed yet. One that stayed would be the rating again. */
static void list_other_versions(const struct withdrawing *withdrawing,
                                const struct assay_record *verdict,
                                const struct assay_buffer *listed,
                                struct assay_buffer *ids)
{
    const bool erases = withdrawing->request->eraser != NULL;
    struct store_act *act = withdrawing->act;
    struct store_view *view = store_act_view(act);
    struct store_lsn_set versions = {0};
    struct store_item item;
    struct store_row row;

    (void)store_act_ok(act,
                       store_parts_list_versions(view, verdict, &versions));
    for (size_t i = 0; i < versions.count; i++) {
        if (store_act_ok(act,
                         store_view_by_lsn(view, versions.list[i], &row)) &&
            store_act_ok(act, store_item_fill(view, &row, false, &item)) &&
            item.validity.state == ASSAY_STANDS && !item.is_waiting &&
            (!item.is_retracted || (erases && !has_erasure(act, &item))) &&
            !system_array_has_id(system_array_items(listed),
                                 listed->len / ASSAY_ID_SIZE, &item.id) &&
            store_act_need(act, store_act_may_retract(act, &item),
                           STORE_REFUSAL_NOT_THE_AUTHOR, &item.id)) {
            SYSTEM_ARRAY_ADD(ids, item.id);
        }
    }
    store_lsn_set_clear(&versions);
}

/* The first retraction stands for the removal of the whole. */
static void retract(struct withdrawing *withdrawing, const struct assay_id *id,
                    struct assay_bytes reason,
                    const struct store_eraser *eraser)
{
    struct store_act *act = withdrawing->act;
    struct store_draft retraction = store_draft_on(ASSAY_KIND_RETRACT, id);
    const bool is_first = withdrawing->count++ == 0;
    const struct assay_id *article = NULL;
    struct store_body body;
    struct assay_id key;

    if (eraser != NULL) {
        article = eraser->article_of(store_act_view(act), id, &key);
        store_act_name(act, &retraction, ASSAY_REL_ERASES, id);
        (void)store_act_ok(act, eraser->leave_marks(act->batch, id));
    }
    (void)store_act_ok(act, store_still_replaces_mark(
                                store_act_view(act), &act->by,
                                withdrawing->is_whole_check, &retraction));
    if (is_first && withdrawing->request->reach == STORE_WITH_PARTS) {
        (void)store_act_ok(
            act, store_removal_mark(store_act_view(act), &act->by,
                                    &withdrawing->request->id, &retraction));
    }
    assay_erased_article_write(article, reason, body.salt,
                               store_body_begin(&body));
    const struct assay_id written = store_act_put_body(act, &retraction, &body);

    if (is_first) {
        act->outcome.id = written;
    }
}

static void retract_all(struct withdrawing *withdrawing,
                        struct assay_buffer *list, struct assay_bytes reason,
                        const struct store_eraser *eraser)
{
    const struct assay_id *ids = system_array_items(list);

    (void)store_act_ok(withdrawing->act, assay_buffer_err(list));
    for (size_t i = 0;
         withdrawing->act->err == ASSAY_OK && i < list->len / sizeof(*ids);
         i++) {
        retract(withdrawing, &ids[i], reason, eraser);
    }
    assay_buffer_clear(list);
}

static bool find_retractable(struct store_act *act, const struct assay_id *id,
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

void store_act_withdraw(struct store_act *act,
                        const struct store_withdrawal *withdrawal)
{
    struct withdrawing withdrawing = {.act = act, .request = withdrawal};
    struct assay_buffer revived = {0};
    struct assay_buffer versions = {0};
    struct assay_buffer parts = {0};
    struct store_target named;
    struct store_target other;

    if (!find_retractable(act, &withdrawal->id, &named)) {
        return;
    }
    withdrawing.is_whole_check =
        withdrawal->reach == STORE_WITH_PARTS &&
        named.row.record.payload.kind == ASSAY_KIND_CLAIM;
    list_parts(&withdrawing, &parts);
    for (size_t i = 0; i < withdrawal->along.count; i++) {
        if (find_retractable(act, &withdrawal->along.items[i], &other)) {
            SYSTEM_ARRAY_ADD(&parts, other.item.id);
        }
    }
    if (parts.len > 0) {
        store_act_list_edit(act, &withdrawal->id, &parts);
    }
    if (withdrawal->reach == STORE_WITH_VERSIONS && !named.item.is_waiting) {
        list_other_versions(&withdrawing, &named.row.record, &parts, &versions);
    }
    const size_t count = (parts.len + versions.len) / ASSAY_ID_SIZE;

    act->outcome.id = named.item.retracted_by;
    act->outcome.is_repeat = count == 0 && withdrawal->reach == STORE_ALONE;
    /* Scripts of earlier releases retract each part of an edit. */
    (void)store_act_need(act,
                         count > 0 || act->outcome.is_repeat ||
                             store_act_is_discarded(act, &named.item),
                         STORE_REFUSAL_ALREADY_WITHDRAWN, &withdrawal->id);
    (void)store_act_need(act, count <= STORE_BATCH_RECORDS_MAX,
                         STORE_REFUSAL_TOO_MANY, &withdrawal->id);
    if (withdrawal->reach == STORE_WITH_COPIES) {
        list_revived(&withdrawing, &revived);
    }
    act->outcome.subject = withdrawal->id;
    act->outcome.has_subject = true;
    retract_all(&withdrawing, &parts, withdrawal->reason, withdrawal->eraser);
    retract_all(&withdrawing, &versions, withdrawal->reason,
                withdrawal->eraser);
    retract_all(&withdrawing, &revived, assay_bytes_of(REPLACED), NULL);
}
