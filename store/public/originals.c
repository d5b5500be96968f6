/* SPDX-License-Identifier: Apache-2.0 */
#include "originals.h"

#include "../fact_check/parts.h"

/* The record may come without its body, so it is read again. */
static bool is_unedited_copy(struct store_visibility *visibility,
                             const struct assay_id *id)
{
    struct store_row row;

    return store_visibility_is_ok(
               visibility, store_view_by_id(visibility->view, id, &row)) &&
           store_parts_is_unedited_copy(&row.record);
}

bool store_original_find(struct store_visibility *visibility,
                         const struct assay_record *copy,
                         struct store_row *original_out)
{
    const struct assay_id *id = assay_record_about(copy, ASSAY_REL_EDITED_FROM);
    struct assay_id teams[2];

    return id != NULL &&
           store_visibility_is_ok(
               visibility,
               store_view_by_id(visibility->view, id, original_out)) &&
           original_out->record.payload.kind == copy->payload.kind &&
           (copy->payload.kind != ASSAY_KIND_CAPTURE ||
            store_visibility_is_published(visibility, &original_out->record) ||
            is_unedited_copy(visibility, &copy->id)) &&
           store_visibility_find_team(visibility, copy, &teams[0]) &&
           store_visibility_find_team(visibility, &original_out->record,
                                      &teams[1]) &&
           assay_id_equal(&teams[0], &teams[1]);
}
