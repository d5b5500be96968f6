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
#include "planner.h"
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

enum assay_err
store_order_list_erased(struct store_view *view,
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

enum assay_err store_order_erase(struct store_batch *batch,
                                 const struct store_order_request *request,
                                 const struct store_eraser *eraser,
                                 struct assay_buffer *ids)
{
    enum assay_err err =
        store_order_list_erased(store_batch_view(batch), request, ids);
    const struct assay_id *list = system_array_items(ids);

    for (size_t i = 0; err == ASSAY_OK && i < ids->len / sizeof(*list); i++) {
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
