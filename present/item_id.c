/* SPDX-License-Identifier: Apache-2.0 */
#include "item_id.h"

void present_item_id(const struct store_item *item, size_t chars, char *out)
{
    enum assay_id_type type = ASSAY_ID_RECORD;

    if (item->is_held) {
        type = assay_id_type_of_kind(item->row->record.payload.kind);
    }
    fmt_id_short(type, item->id.hash, chars, out);
}
