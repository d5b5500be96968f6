/* SPDX-License-Identifier: Apache-2.0 */
#include "takedowns.h"

#include "../entry.h"
#include "../erased.h"
#include "../internal.h"
#include "../lists.h"
#include "../local.h"
#include "../teams/awaited.h"
#include "../teams/choices.h"
#include "../teams/mirrored.h"
#include "protocol/key.h"
#include "system/array.h"

static enum assay_err add_erased(struct store_view *view,
                                 struct assay_buffer *ids)
{
    struct store_erased entry = {.order = STORE_ORDER_NONE};
    enum assay_err err;

    while ((err = store_erased_next(view, &entry)) == ASSAY_OK) {
        if (entry.order != STORE_ORDER_NONE || entry.has_by) {
            SYSTEM_ARRAY_ADD(ids, entry.id);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? assay_buffer_err(ids) : err;
}

enum assay_err store_takedowns_list_signed(struct store_view *view,
                                           struct assay_buffer *ids)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_TAKEDOWN};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err;

    /* A mask would read the records that are taken down. */
    while ((err = store_list_next(store_view_root(view), &query, &lsn, &row)) ==
           ASSAY_OK) {
        const struct assay_id *on =
            assay_record_about(&row.record, ASSAY_REL_ON);

        if (on != NULL) {
            SYSTEM_ARRAY_ADD(ids, *on);
        }
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = store_awaited_list(view, ids);
    }
    return err;
}

enum assay_err store_takedowns_list(struct store_view *view,
                                    struct assay_buffer *ids)
{
    enum assay_err err = store_choice_list_ever_hidden(view, ids);

    if (err == ASSAY_OK) {
        err = store_takedowns_list_signed(view, ids);
    }
    return err == ASSAY_OK ? add_erased(view, ids) : err;
}

enum assay_err store_takedowns_find_first(struct store_view *view,
                                          uint64_t *lsn_out)
{
    struct store_entry entry;

    store_entry_of_kind(ASSAY_KIND_TAKEDOWN, 0, &entry);
    const enum assay_err err = store_index_seek(view, &entry);

    *lsn_out = store_entry_lsn(&entry);
    return err == ASSAY_OK && *lsn_out > view->last_lsn ? ASSAY_E_NOT_FOUND
                                                        : err;
}

enum assay_err store_takedowns_version(struct store_view *view,
                                       uint64_t *version_out)
{
    struct store_cursor_base base = {.erasures = 0};
    enum assay_err err = store_mirrored_base(view, &base);
    const uint64_t numbers[] = {base.erasures, store_heard_changes(view)};
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash((struct assay_bytes){(const uint8_t *)numbers, sizeof(numbers)},
               hash);
    if (err == ASSAY_OK && (err = store_awaited_exist(view)) == ASSAY_OK) {
        err = store_local_hash(view, STORE_LOCAL_DOMAIN, hash);
    }
    *version_out = store_get_u64(hash);
    return assay_allow_not_found(err);
}
