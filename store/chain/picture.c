/* SPDX-License-Identifier: Apache-2.0 */
#include "picture.h"

#include "../refs.h"
#include "protocol/reading/ascii.h"

/* A PNG begins with its signature, and the length and name of its header. The
 * width and the height follow, in four bytes each. */
#define PNG_START "\x89PNG\r\n\x1a\n\0\0\0\rIHDR"
#define PNG_HEIGHT_AT 20
#define PNG_HEIGHT_END 24

static bool is_image(const struct assay_record *record)
{
    struct assay_capture capture;

    return record->body.data != NULL &&
           assay_capture_read(record->body, &capture, NULL) == ASSAY_OK &&
           assay_ascii_has(capture.media_type, 0, "image/");
}

static bool is_picture_of(const struct assay_record *record,
                          const struct assay_id *page)
{
    const struct assay_id *owner =
        assay_record_about(record, ASSAY_REL_BELONGS_TO);

    return owner != NULL && assay_id_equal(owner, page) && is_image(record);
}

static enum assay_err find_image(struct store_view *view,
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

enum assay_err store_picture_find(struct store_view *view,
                                  const struct store_item *page,
                                  struct assay_id *picture_out)
{
    /* What belongs to a page's picture shows only a part of it. */
    if (page->row != NULL && is_image(&page->row->record) &&
        assay_record_about(&page->row->record, ASSAY_REL_BELONGS_TO) != NULL) {
        return ASSAY_E_NOT_FOUND;
    }
    return find_image(view, page, picture_out);
}

enum assay_err store_picture_find_screen(struct store_view *view,
                                         const struct assay_id *picture,
                                         struct assay_id *screen_out)
{
    struct store_row row;
    struct store_item item;
    enum assay_err err = store_item_find(view, picture, &row, &item);

    return err == ASSAY_OK ? find_image(view, &item, screen_out) : err;
}

bool store_picture_fits_screen(struct assay_bytes file)
{
    uint32_t height = 0;

    if (file.len < PNG_HEIGHT_END ||
        memcmp(file.data, PNG_START, sizeof(PNG_START) - 1) != 0) {
        return false;
    }
    for (size_t at = PNG_HEIGHT_AT; at < PNG_HEIGHT_END; at++) {
        height = height << 8 | file.data[at];
    }
    return height <= STORE_SCREEN_HEIGHT_MAX;
}
