/* SPDX-License-Identifier: Apache-2.0 */
#include "erase_edits.h"

#include "../order_terms.h"
#include "../refs.h"
#include "batch_internal.h"
#include "erase_list.h"
#include "system/array.h"

/* NULL unless the record is a minor edit, or the edit of a source. */
static const struct assay_id *earlier_of(const struct assay_record *record)
{
    return assay_record_about(record, record->payload.kind == ASSAY_KIND_SOURCE
                                          ? ASSAY_REL_EDIT_OF
                                          : ASSAY_REL_MINOR_EDIT_OF);
}

/* ASSAY_E_NOT_FOUND unless the record's earlier version is erased by an order
 * that reaches it. */
static enum assay_err find_order(struct store_batch *batch,
                                 const struct assay_record *record,
                                 struct store_erased *order_out)
{
    struct assay_id teams[2];
    struct store_erased own;
    struct store_row earlier;
    enum assay_err err =
        store_erased_get(&batch->view, earlier_of(record), &own);

    if (err != ASSAY_OK || own.order != STORE_ORDER_ERASE) {
        return err != ASSAY_OK ? err : ASSAY_E_NOT_FOUND;
    }
    err = store_view_by_id(&batch->view, earlier_of(record), &earlier);
    if (err == ASSAY_OK) {
        err = store_batch_team(batch, assay_record_log(record), &teams[0]);
    }
    if (err == ASSAY_OK) {
        err = store_batch_team(batch, assay_record_log(&earlier.record),
                               &teams[1]);
    }
    if (err == ASSAY_OK) {
        const struct assay_id *on =
            assay_record_about(&earlier.record, ASSAY_REL_ON);

        err = store_erased_get(&batch->view,
                               on != NULL ? on : &earlier.record.id, order_out);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    const struct store_order_terms terms =
        store_order_terms_read(order_out->reason);

    return order_out->order == STORE_ORDER_ERASE &&
                   store_order_terms_erase_edits(&terms) &&
                   assay_id_equal(&teams[0], &teams[1])
               ? ASSAY_OK
               : ASSAY_E_NOT_FOUND;
}

/* A new wording gets terms, which pass the order on to the edits on it. */
static enum assay_err give_order(struct store_batch *batch,
                                 const struct assay_record *record,
                                 uint64_t at_s)
{
    struct store_erased order = {
        .id = record->id,
        .order = STORE_ORDER_ERASE,
        .at_s = at_s,
        .reason = assay_bytes_of("It repeated an erased text.")};
    struct assay_buffer listed = {0};
    struct assay_buffer reason = {0};

    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        SYSTEM_ARRAY_ADD(&listed, *STORE_ORDER_ERASES_EDITS);
        store_order_terms_write(order.reason, STORE_ORDER_RECORDS, &listed,
                                &reason);
        order.reason = assay_buffer_bytes(&reason);
    }
    const enum assay_err err = listed.has_failed || reason.has_failed
                                   ? ASSAY_E_NOMEM
                                   : store_erase_list_take(batch, &order);

    assay_buffer_clear(&listed);
    assay_buffer_clear(&reason);
    return err;
}

/* Adds the record's own edits to due: those of other logs may have come first.
 */
static enum assay_err erase_one(struct store_batch *batch, struct assay_id id,
                                struct assay_buffer *due)
{
    struct store_erased order;
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = store_erased_get(&batch->view, &id, &order);

    if (err != ASSAY_OK || order.order != STORE_ORDER_NONE) {
        return err;
    }
    err = store_view_by_id(&batch->view, &id, &row);
    if (err == ASSAY_OK) {
        err = find_order(batch, &row.record, &order);
    }
    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    const enum assay_kind kind = (enum assay_kind)row.record.payload.kind;

    err = give_order(batch, &row.record, order.at_s);
    while (err == ASSAY_OK &&
           (err = store_refs_next(&batch->view, &id, kind, &cursor, &row)) ==
               ASSAY_OK) {
        if (earlier_of(&row.record) != NULL) {
            SYSTEM_ARRAY_ADD(due, row.record.id);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err store_erase_if_edit(struct store_batch *batch,
                                   const struct assay_record *record)
{
    struct assay_buffer due = {0};
    enum assay_err err = ASSAY_OK;

    if (earlier_of(record) != NULL) {
        SYSTEM_ARRAY_ADD(&due, record->id);
    }
    for (size_t i = 0; err == ASSAY_OK && i < due.len / ASSAY_ID_SIZE; i++) {
        const struct assay_id *ids = system_array_items(&due);

        err = erase_one(batch, ids[i], &due);
    }
    err = err == ASSAY_OK ? assay_buffer_err(&due) : err;
    assay_buffer_clear(&due);
    return err;
}
