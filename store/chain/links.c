/* SPDX-License-Identifier: Apache-2.0 */
#include "links.h"

#include "../internal.h"
#include "../refs.h"
#include "../view_memo.h"

/* So many links are worth a list. */
#define MANY 16

bool store_links_gives_shape(const struct assay_record *link)
{
    return assay_record_about(link, ASSAY_REL_REPLACES) != NULL ||
           assay_record_about(link, ASSAY_REL_SAME_AS) != NULL ||
           assay_record_about(link, ASSAY_REL_APART) != NULL ||
           assay_record_about(link, ASSAY_REL_PART_OF) != NULL;
}

static bool is_listed(const struct assay_record *link)
{
    return store_links_gives_shape(link) ||
           assay_record_about(link, ASSAY_REL_TRANSLATION_OF) != NULL;
}

/* Passes over others, but no more than skipped_max: ASSAY_E_LIMIT. */
static enum assay_err read_next(struct store_view *view,
                                const struct assay_id *claim,
                                size_t skipped_max, uint64_t *after_lsn,
                                struct store_row *row_out)
{
    for (size_t skipped = 0; skipped < skipped_max; skipped++) {
        const enum assay_err err =
            store_refs_next(view, claim, ASSAY_KIND_LINK, after_lsn, row_out);

        if (err != ASSAY_OK || is_listed(&row_out->record)) {
            return err;
        }
    }
    return ASSAY_E_LIMIT;
}

static enum assay_err make_list(struct store_view *view,
                                const struct assay_id *claim)
{
    struct assay_buffer lsns = {0};
    const enum assay_err err =
        store_refs_list(view, claim, ASSAY_KIND_LINK, is_listed, &lsns);

    if (err == ASSAY_OK) {
        store_view_memo_put(view, STORE_MEMO_LINKS, claim,
                            assay_buffer_bytes(&lsns));
    }
    assay_buffer_clear(&lsns);
    return err;
}

static enum assay_err read_listed(struct store_view *view,
                                  struct assay_bytes list, uint64_t *after_lsn,
                                  struct store_row *row_out)
{
    const uint64_t *lsns = (const void *)list.data;
    const size_t count = list.len / sizeof(*lsns);
    size_t low = 0;

    for (size_t high = count; low < high;) {
        const size_t middle = low + (high - low) / 2;

        if (lsns[middle] <= *after_lsn) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    if (low == count) {
        return ASSAY_E_NOT_FOUND;
    }
    *after_lsn = lsns[low];
    return store_view_by_lsn(view, *after_lsn, row_out);
}

enum assay_err store_links_next(struct store_view *view,
                                const struct assay_id *claim,
                                uint64_t *after_lsn, struct store_row *row_out)
{
    struct assay_bytes list;

    if (store_view_memo_get(view, STORE_MEMO_LINKS, claim, &list)) {
        return read_listed(view, list, after_lsn, row_out);
    }
    enum assay_err err = read_next(view, claim, MANY, after_lsn, row_out);

    if (err != ASSAY_E_LIMIT) {
        return err;
    }
    /* A mask may have made the list meanwhile. */
    if (!view->is_batch &&
        !store_view_memo_get(view, STORE_MEMO_LINKS, claim, &list)) {
        err = make_list(store_view_lowest(view), claim);
        if (err != ASSAY_OK) {
            return err;
        }
    }
    return store_view_memo_get(view, STORE_MEMO_LINKS, claim, &list)
               ? read_listed(view, list, after_lsn, row_out)
               : read_next(view, claim, SIZE_MAX, after_lsn, row_out);
}

enum assay_err store_links_next_record(void *view, const struct assay_id *claim,
                                       uint64_t *after_lsn,
                                       struct assay_record *link_out)
{
    struct store_row row;
    const enum assay_err err = store_links_next(view, claim, after_lsn, &row);

    if (err == ASSAY_OK) {
        *link_out = row.record;
    }
    return err;
}
