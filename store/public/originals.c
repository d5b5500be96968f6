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

static bool is_same_team(struct store_visibility *visibility,
                         const struct assay_record *a,
                         const struct assay_record *b)
{
    struct assay_validity *validity = NULL;
    const struct assay_authority *author =
        store_visibility_judge(visibility, a, &validity).authority;

    if (author == NULL) {
        return false;
    }
    const struct assay_id team = author->team;

    author = store_visibility_judge(visibility, b, &validity).authority;
    return author != NULL && assay_id_equal(&author->team, &team);
}

bool store_original_find(struct store_visibility *visibility,
                         const struct assay_record *copy,
                         struct store_row *original_out)
{
    const struct assay_id *id = assay_record_about(copy, ASSAY_REL_EDITED_FROM);

    return id != NULL &&
           store_visibility_is_ok(
               visibility,
               store_view_by_id(visibility->view, id, original_out)) &&
           original_out->record.payload.kind == copy->payload.kind &&
           (copy->payload.kind != ASSAY_KIND_CAPTURE ||
            store_visibility_is_published(visibility, &original_out->record) ||
            is_unedited_copy(visibility, &copy->id)) &&
           is_same_team(visibility, copy, &original_out->record);
}
