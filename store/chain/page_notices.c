/* SPDX-License-Identifier: Apache-2.0 */
#include "page_notices.h"

#include "../entry.h"
#include "../inputs.h"
#include "../refs.h"
#include "../url/doi.h"
#include "../url/posts.h"
#include "../url/split.h"
#include "stale_copy.h"
#include "system/array.h"

/* A correction ends the notice for good, even if it is withdrawn later.
 * ASSAY_E_NOT_FOUND if there is none. */
static enum assay_err find_correction(struct store_view *view,
                                      const struct store_item *notice)
{
    struct store_item next;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = store_refs_next(view, &notice->id, ASSAY_KIND_PAGE_NOTICE,
                                  &lsn, &row)) == ASSAY_OK &&
           (err = store_item_fill(view, &row, false, &next)) == ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_EDIT_OF, &notice->id) &&
            next.validity.state == ASSAY_STANDS && !next.is_waiting &&
            store_items_share_team(&next, notice)) {
            break;
        }
    }
    return err;
}

/* All blacked-out addresses of a site look alike. */
static bool names_page(struct assay_bytes url)
{
    return url.len > 0 && !assay_bytes_equal(store_url_split(url).rest,
                                             assay_bytes_of(STORE_BARRED_PATH));
}

/* A study is retracted at all addresses with its DOI, but gone at only one. */
static bool holds_at(const struct assay_page_notice *said,
                     const struct assay_id *addresses, size_t count)
{
    const struct assay_id address = store_url_post_key(said->url);

    return said->event < ASSAY_PAGE_GONE ||
           system_array_has_id(addresses, count, &address);
}

bool store_page_notice_is_about(const struct assay_page_notice *said,
                                struct assay_bytes url)
{
    const struct assay_id keys[] = {store_url_page_key(said->url),
                                    store_url_page_key(url),
                                    store_url_post_key(url)};

    return names_page(url) && assay_id_equal(&keys[0], &keys[1]) &&
           holds_at(said, &keys[2], 1);
}

/* ASSAY_E_NOT_FOUND unless the search takes its row. */
static enum assay_err read_found(struct store_page_notices *search)
{
    struct store_item *item = &search->found.item;
    enum assay_err err =
        store_item_fill(search->view, &search->row, false, item);

    if (err != ASSAY_OK) {
        return err;
    }
    if ((item->is_waiting && !search->takes_drafts) ||
        !assay_page_notice_of(&search->row.record, &search->found.said) ||
        !holds_at(&search->found.said, search->addresses, 2)) {
        return ASSAY_E_NOT_FOUND;
    }
    err = find_correction(search->view, item);
    search->is_past = err == ASSAY_OK || !store_item_is_live(item);
    err = assay_allow_not_found(err);
    return err == ASSAY_OK && search->is_past && !search->takes_past
               ? ASSAY_E_NOT_FOUND
               : err;
}

struct store_page_notices store_page_notices_of(struct store_view *view,
                                                struct assay_bytes url,
                                                struct assay_bytes other_url)
{
    struct store_page_notices search = {.view = view};

    if (names_page(url)) {
        search.keys[search.key_count++] = store_url_page_key(url);
        search.addresses[0] = store_url_post_key(url);
    }
    if (names_page(other_url) && !assay_bytes_equal(url, other_url)) {
        search.keys[search.key_count] = store_url_page_key(other_url);
        search.addresses[1] = store_url_post_key(other_url);
        search.key_count += !assay_id_equal(&search.keys[0], &search.keys[1]);
    }
    return search;
}

struct store_page_notices
store_page_notices_on(struct store_view *view,
                      const struct assay_record *source)
{
    struct assay_source said;
    struct assay_capture copy = {};
    struct store_row row;

    if (source->payload.kind != ASSAY_KIND_SOURCE ||
        source->body.data == nullptr || !store_page_notices_exist(view) ||
        assay_source_read(source->body, &said, nullptr) != ASSAY_OK) {
        return (struct store_page_notices){.view = view};
    }
    const bool has_copy =
        said.place.has_capture &&
        store_view_by_id(view, &said.place.capture, &row) == ASSAY_OK &&
        row.record.payload.kind == ASSAY_KIND_CAPTURE &&
        row.record.body.data != nullptr &&
        assay_capture_read(row.record.body, &copy, nullptr) == ASSAY_OK;

    return store_page_notices_of(view, said.place.url,
                                 has_copy ? copy.url : ASSAY_BYTES_NONE);
}

enum assay_err store_page_notices_next(struct store_page_notices *search)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    while (err == ASSAY_E_NOT_FOUND && search->key_count > 0) {
        const struct store_list_query query = {
            .list = STORE_LIST_PAGE_NOTICES,
            .id = search->keys[search->key_count - 1]};

        err = store_list_next(search->view, &query, &search->lsn, &search->row);
        if (err == ASSAY_OK) {
            err = read_found(search);
        } else {
            search->key_count--;
            search->lsn = 0;
        }
    }
    return err;
}

bool store_page_notices_exist(struct store_view *view)
{
    struct store_entry entry;

    store_entry_of_kind(ASSAY_KIND_PAGE_NOTICE, 0, &entry);
    if (store_index_seek(view, &entry) == ASSAY_E_NOT_FOUND) {
        store_entry_of_kind(ASSAY_KIND_PAGE_NOTICE, 0, &entry);
        store_inputs_note(store_entry_input(&entry));
        return false;
    }
    return true;
}

enum assay_err store_page_notice_original(struct store_view *view,
                                          struct store_row *row,
                                          struct store_item *original_out)
{
    const struct assay_id *named =
        assay_record_about(&row->record, ASSAY_REL_RESTS_ON);
    const struct assay_id id = named != nullptr ? *named : (struct assay_id){};
    const enum assay_err err =
        named != nullptr ? store_item_find(view, &id, row, original_out)
                         : ASSAY_E_NOT_FOUND;

    return err == ASSAY_OK &&
                   (row->record.payload.kind != ASSAY_KIND_PAGE_NOTICE ||
                    original_out->validity.authority == nullptr)
               ? ASSAY_E_NOT_FOUND
               : err;
}

const char *store_page_notice_outdated(struct store_view *view,
                                       struct store_row notice)
{
    struct store_item original;

    if (store_page_notice_original(view, &notice, &original) != ASSAY_OK) {
        return nullptr;
    }
    if (find_correction(view, &original) == ASSAY_OK) {
        return "original-corrected";
    }
    return store_item_is_live(&original) ? nullptr : "original-withdrawn";
}

struct assay_id store_page_notice_first(struct store_view *view,
                                        const struct store_page_notice *notice)
{
    const struct assay_id *earlier =
        assay_record_about(&notice->item.row->record, ASSAY_REL_EDIT_OF);
    struct assay_id first = notice->item.id;
    struct assay_page_notice said;
    struct store_item item;
    struct store_row row;

    for (size_t step = 0; earlier != nullptr && step < ASSAY_ORIGINALS_MAX;
         step++) {
        const struct assay_id id = *earlier;

        if (store_item_find(view, &id, &row, &item) != ASSAY_OK ||
            item.is_waiting || !store_items_share_team(&item, &notice->item) ||
            (assay_page_notice_of(&row.record, &said) &&
             said.event != notice->said.event)) {
            break;
        }
        first = id;
        earlier = assay_record_about(&row.record, ASSAY_REL_EDIT_OF);
    }
    return first;
}
