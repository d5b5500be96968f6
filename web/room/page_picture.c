/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Of a screenshot that is higher than one screen, readers get only the separate
 * picture of the first screen that was signed with it. If there is none, as for
 * a page from a web archive, they get no picture.
 */
#include "page_picture.h"

#include "store/captures/cache.h"
#include "store/chain/picture.h"
#include "store/refs.h"

/* Finds what a capture belongs to, unless it is hidden or withdrawn. */
static bool find_owner(struct present_visit *visit, const struct assay_id *part,
                       struct store_row *owner_out)
{
    struct store_row row;
    struct store_item item;

    if (store_item_find(visit->view, part, &row, &item) != ASSAY_OK ||
        row.record.body.data == NULL || item.is_retracted) {
        return false;
    }
    const struct assay_id *owner =
        assay_record_about(&row.record, ASSAY_REL_BELONGS_TO);

    return owner != NULL &&
           store_view_by_id(visit->view, owner, owner_out) == ASSAY_OK;
}

/* A first screen belongs to the whole picture, and goes when that goes. */
static bool find_page(struct present_visit *visit,
                      const struct assay_id *picture,
                      struct store_row *page_out)
{
    if (!find_owner(visit, picture, page_out)) {
        return false;
    }
    const struct assay_id owner = page_out->record.id;

    return assay_record_about(&page_out->record, ASSAY_REL_BELONGS_TO) ==
               NULL ||
           find_owner(visit, &owner, page_out);
}

static bool has_claim(struct present_visit *visit, const struct assay_id *page)
{
    struct store_row claim;
    uint64_t after = 0;

    while (store_refs_next(visit->view, page, ASSAY_KIND_CLAIM, &after,
                           &claim) == ASSAY_OK) {
        if (claim.record.body.data != NULL &&
            present_visit_shows(visit, &claim)) {
            return true;
        }
    }
    return false;
}

/* The answer is cached, since reading a capture hashes all of it. */
static bool file_fits(struct store_ledger *ledger,
                      const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const struct assay_bytes question = assay_bytes_of("fits a screen/1");
    const struct store_cache_slot slot =
        store_cache_slot(ledger, sha256, &question, 1);
    struct assay_buffer kept = {0};
    struct assay_bytes file;
    uint8_t fits = 0;

    if (store_cache_get(&slot, &kept)) {
        fits = kept.len == 1 && kept.data[0] != 0;
        assay_buffer_clear(&kept);
    } else if (store_captures_read(ledger, sha256, &file) == ASSAY_OK) {
        fits = store_picture_fits_screen(file);
        store_captures_release(file);
        store_cache_put(&slot, (struct assay_bytes){&fits, 1});
    }
    return fits != 0;
}

static bool fits_screen(struct present_visit *visit,
                        const struct assay_id *picture)
{
    struct assay_capture capture;
    struct store_row row;

    return store_view_by_id(visit->view, picture, &row) == ASSAY_OK &&
           row.record.body.data != NULL &&
           assay_capture_read(row.record.body, &capture, NULL) == ASSAY_OK &&
           file_fits(visit->room->ledger, capture.sha256);
}

bool web_page_picture_is_public(struct present_visit *visit,
                                const struct assay_id *picture)
{
    struct store_row page;

    return find_page(visit, picture, &page) &&
           has_claim(visit, &page.record.id) &&
           (present_visit_releases(visit, &page.record.id) ||
            present_visit_releases(visit, picture) ||
            fits_screen(visit, picture));
}

bool web_page_picture_choose(struct present_visit *visit,
                             const struct assay_id *picture,
                             struct assay_id *shown_out)
{
    struct assay_id shown = *picture;

    if (!web_page_picture_is_public(visit, picture) &&
        (store_picture_find_screen(visit->view, picture, &shown) != ASSAY_OK ||
         !web_page_picture_is_public(visit, &shown))) {
        return false;
    }
    *shown_out = shown;
    return true;
}
