/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Erases bodies in this ledger, and lifts such an erasure.
 *
 * An earlier version that was erased by an order of its own needs its own
 * undoing, unless all of the claim's erasures are lifted.
 */
#include "orders.h"

#include "../fact_check/parts.h"
#include "../handle.h"
#include "../write/erase_aside.h"
#include "../write/erase_list.h"
#include "choose.h"
#include "system/array.h"

static bool is_same_order(struct store_view *view, const struct assay_id *a,
                          const struct assay_id *b)
{
    struct store_erased of_a;
    struct store_erased of_b;

    return store_erased_get(view, a, &of_a) == ASSAY_OK &&
           store_erased_get(view, b, &of_b) == ASSAY_OK &&
           of_a.order == of_b.order && of_a.at_s == of_b.at_s &&
           assay_bytes_equal(of_a.reason, of_b.reason);
}

/* An earlier version that was erased by itself needs an undo of its own. */
static enum assay_err list_separate(struct store_view *view,
                                    const struct assay_id *named,
                                    struct assay_buffer *ids)
{
    struct assay_id version = *named;
    enum assay_err err;

    while ((err = store_parts_move_to_mended(view, &version)) == ASSAY_OK) {
        if (!is_same_order(view, named, &version)) {
            SYSTEM_ARRAY_ADD(ids, version);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids) : err;
}

static bool is_due(struct store_view *view, const struct store_item *item,
                   bool is_undo, const struct assay_buffer *separate)
{
    const bool is_erased =
        item->body == STORE_BODY_ERASED && !item->erasure.has_by;

    if (is_undo) {
        return is_erased &&
               !system_array_has_id(system_array_items(separate),
                                    separate->len / ASSAY_ID_SIZE, &item->id);
    }
    return !is_erased ||
           store_erase_aside_has(store_view_ledger(view), &item->id);
}

static enum assay_err erase(struct store_batch *batch,
                            const struct store_order_request *order,
                            const struct store_eraser *eraser,
                            const struct assay_id *id)
{
    const enum store_order_reach reach =
        order->takes_all ? STORE_ORDER_RECORDS : STORE_ORDER_WORDINGS;
    struct assay_buffer stored = {0};
    enum assay_err err = store_order_reason(store_batch_view(batch), id, reach,
                                            order->reason, &stored);

    if (err == ASSAY_OK) {
        err = eraser->leave_marks(batch, id);
    }
    if (err == ASSAY_OK) {
        err = store_batch_erase(batch, id, NULL, assay_buffer_bytes(&stored));
    }
    assay_buffer_clear(&stored);
    return err;
}

/* A claim that was erased alone keeps its order, which has to reach further. */
static enum assay_err widen_order(struct store_batch *batch,
                                  const struct assay_id *id)
{
    struct store_view *view = store_batch_view(batch);
    struct assay_buffer stored = {0};
    struct store_erased order;
    enum assay_err err = store_erased_get(view, id, &order);

    if (err != ASSAY_OK || order.order != STORE_ORDER_ERASE) {
        return err;
    }
    const struct store_order_terms terms = store_order_terms_read(order.reason);

    if (terms.reach == STORE_ORDER_WORDINGS) {
        err = store_order_reason(view, id, STORE_ORDER_RECORDS, terms.reason,
                                 &stored);
        order.reason = assay_buffer_bytes(&stored);
        order.at_s++;
        err = err == ASSAY_OK ? store_erase_list_take(batch, &order) : err;
    }
    assay_buffer_clear(&stored);
    return err;
}

/* A newer copy of a page is tied to its check only by its text. So once a
 * retraction has erased both, it is found by the retractions of that act. */
static enum assay_err add_erased_along(struct store_view *view,
                                       const struct assay_id *id,
                                       struct store_lsn_set *found)
{
    struct store_erased erased;
    struct store_row first;
    struct store_row row;
    enum assay_err err = store_erased_get(view, id, &erased);

    if (err == ASSAY_OK) {
        err = erased.has_by ? store_view_by_id(view, &erased.by, &first)
                            : ASSAY_E_NOT_FOUND;
    }
    for (uint64_t lsn = err == ASSAY_OK ? first.lsn : 0;
         err == ASSAY_OK &&
         (err = store_view_next(view, lsn++, &row)) == ASSAY_OK &&
         row.log_lsn == first.log_lsn &&
         row.record.payload.time_s == first.record.payload.time_s &&
         assay_record_about(&row.record, ASSAY_REL_REMOVES) == NULL;) {
        const struct assay_id *erases =
            assay_record_about(&row.record, ASSAY_REL_ERASES);
        struct store_row page;

        if (erases != NULL &&
            store_view_by_id(view, erases, &page) == ASSAY_OK &&
            page.is_erased && page.record.payload.kind == ASSAY_KIND_CAPTURE) {
            err = store_lsn_set_add(found, page.lsn);
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err list_one(struct store_view *view,
                               const struct store_order_request *request,
                               struct assay_buffer *ids)
{
    struct assay_buffer separate = {0};
    struct store_parts parts = {0};
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_parts_gather(view, &request->id, STORE_TO_ERASE,
                                            request->takes_all, &parts);

    if (err == ASSAY_OK && request->is_undo) {
        err = list_separate(view, &request->id, &separate);
    } else if (err == ASSAY_OK && request->takes_all) {
        err = add_erased_along(view, &request->id, &parts.own);
    }
    for (size_t i = 0; err == ASSAY_OK && i < parts.own.count; i++) {
        err = store_view_by_lsn(view, parts.own.list[i], &row);
        if (err == ASSAY_OK) {
            err = store_item_fill(view, &row, false, &item);
        }
        if (err == ASSAY_OK &&
            is_due(view, &item, request->is_undo, &separate)) {
            SYSTEM_ARRAY_ADD(ids, item.id);
        }
    }
    store_parts_clear(&parts);
    assay_buffer_clear(&separate);
    if (err == ASSAY_OK && ids->len / ASSAY_ID_SIZE > STORE_BATCH_RECORDS_MAX) {
        return ASSAY_E_LIMIT;
    }
    return err == ASSAY_OK ? assay_buffer_err(ids) : err;
}

static enum assay_err erase_one(struct store_batch *batch,
                                const struct store_order_request *request,
                                const struct store_eraser *eraser,
                                struct assay_buffer *ids)
{
    const size_t first = ids->len / ASSAY_ID_SIZE;
    enum assay_err err = list_one(store_batch_view(batch), request, ids);
    const struct assay_id *list = system_array_items(ids);

    for (size_t i = first; err == ASSAY_OK && i < ids->len / sizeof(*list);
         i++) {
        err = request->is_undo
                  ? store_erase_list_lift(batch, &list[i], request->reason)
                  : erase(batch, request, eraser, &list[i]);
        err = err == ASSAY_E_EXISTS ? ASSAY_OK : err;
    }
    if (err == ASSAY_OK && !request->is_undo && request->takes_all) {
        err = widen_order(batch, &request->id);
    }
    return err;
}

/* The context is the view. */
static bool has_text(void *context, const struct store_item *part)
{
    const struct store_order_request order = {.id = part->id,
                                              .takes_all = true};
    struct assay_buffer ids = {};
    const bool has_any =
        list_one(context, &order, &ids) != ASSAY_OK || ids.len > 0;

    assay_buffer_clear(&ids);
    return has_any;
}

static bool was_erased_whole(struct store_view *view, const struct assay_id *id)
{
    struct store_erased order;

    return store_erased_get(view, id, &order) == ASSAY_OK &&
           store_order_terms_read(order.reason).reach == STORE_ORDER_RECORDS;
}

/* Gives the order its reach, and lists the records that each get such an order.
 * The whole comes last, and takes the sources that its parts had used. */
static enum assay_err settle(struct store_view *view,
                             struct store_order_request *order,
                             struct assay_buffer *subjects)
{
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_find(view, &order->id, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (order->is_undo) {
        order->takes_all |= was_erased_whole(view, &order->id);
    } else if (!order->takes_all) {
        const enum store_chosen check =
            store_choose_check(view, &order->choosing, &item);

        if (check == STORE_CHOSEN_NOTHING) {
            return ASSAY_E_REFUSED;
        }
        order->takes_all = check == STORE_CHOSEN_TAKE;
    }
    if (order->takes_all && !order->is_undo &&
        item.validity.authority != NULL &&
        !store_is_waiting_edit(view, &item)) {
        const struct store_parts_choice choice = {
            .whole = order->id,
            .query = {.team = item.validity.authority->team,
                      .purpose = STORE_TO_ERASE},
            .is_due = has_text,
            .context = view};

        err = store_choose_parts(view, &order->choosing, &choice, subjects);
    }
    SYSTEM_ARRAY_ADD(subjects, order->id);
    return err == ASSAY_OK ? assay_buffer_err(subjects) : err;
}

enum assay_err
store_order_list_erased(struct store_view *view,
                        const struct store_order_request *request,
                        struct assay_buffer *ids)
{
    struct store_order_request order = *request;
    struct assay_buffer subjects = {};
    enum assay_err err = settle(view, &order, &subjects);
    const struct assay_id *list = system_array_items(&subjects);

    for (size_t i = 0; err == ASSAY_OK && i < subjects.len / sizeof(*list);
         i++) {
        order.id = list[i];
        err = list_one(view, &order, ids);
    }
    assay_buffer_clear(&subjects);
    return err;
}

enum assay_err store_order_erase(struct store_batch *batch,
                                 const struct store_order_request *request,
                                 const struct store_eraser *eraser,
                                 struct assay_buffer *ids)
{
    struct store_order_request order = *request;
    struct assay_buffer subjects = {};
    enum assay_err err = settle(store_batch_view(batch), &order, &subjects);
    const struct assay_id *list = system_array_items(&subjects);

    for (size_t i = 0; err == ASSAY_OK && i < subjects.len / sizeof(*list);
         i++) {
        order.id = list[i];
        err = erase_one(batch, &order, eraser, ids);
    }
    assay_buffer_clear(&subjects);
    return err;
}
