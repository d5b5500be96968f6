/* SPDX-License-Identifier: Apache-2.0 */
#include "erasure_request.h"

#include "../refs.h"

enum assay_err store_erasure_request_find(struct store_view *view,
                                          const struct store_item *target)
{
    struct store_item item;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while ((err = store_refs_next(view, &target->id, ASSAY_KIND_RETRACT, &lsn,
                                  &row)) == ASSAY_OK) {
        if (!assay_record_names(&row.record, ASSAY_REL_ERASES, &target->id)) {
            continue;
        }
        err = store_item_fill(view, &row, false, &item);
        if (err != ASSAY_OK ||
            (item.validity.state == ASSAY_STANDS &&
             assay_validity_may_retract(item.validity.authority,
                                        &target->row->record,
                                        target->validity.authority))) {
            break;
        }
    }
    return err;
}
