/* SPDX-License-Identifier: Apache-2.0 */
#include "picture.h"

#include "../refs.h"
#include "protocol/reading/ascii.h"

static bool is_picture_of(const struct assay_record *record,
                          const struct assay_id *page)
{
    const struct assay_id *owner =
        assay_record_about(record, ASSAY_REL_BELONGS_TO);
    struct assay_capture capture;

    return owner != NULL && assay_id_equal(owner, page) &&
           record->body.data != NULL &&
           assay_capture_read(record->body, &capture, NULL) == ASSAY_OK &&
           assay_ascii_has(capture.media_type, 0, "image/");
}

enum assay_err store_picture_find(struct store_view *view,
                                  const struct store_item *page,
                                  struct assay_id *picture_out)
{
    const struct assay_authority *author = page->validity.authority;
    struct store_row row;
    struct store_item item;
    uint64_t lsn = 0;
    enum assay_err err = author == NULL ? ASSAY_E_NOT_FOUND : ASSAY_OK;

    while (err == ASSAY_OK) {
        err = store_refs_next(view, &page->id, ASSAY_KIND_CAPTURE, &lsn, &row);
        if (err != ASSAY_OK || !is_picture_of(&row.record, &page->id)) {
            continue;
        }
        err = store_item_fill(view, &row, false, &item);
        if (err == ASSAY_OK && item.validity.state == ASSAY_STANDS &&
            !item.is_retracted &&
            assay_id_equal(&item.validity.authority->team, &author->team)) {
            *picture_out = item.id;
            break;
        }
    }
    return err;
}
