/* SPDX-License-Identifier: Apache-2.0 */
#include "links.h"

#include "../internal.h"
#include "../refs.h"
#include "../view_memo.h"
#include "system/array.h"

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

static bool is_wanted(const struct assay_record *link, uint64_t relation)
{
    return relation == STORE_LINKS_ANY
               ? is_listed(link)
               : assay_record_about(link, relation) != NULL;
}

/* Reads no more than count_max links: ASSAY_E_LIMIT. */
static enum assay_err find_next(struct store_view *view,
                                const struct assay_id *claim, uint64_t relation,
                                size_t count_max, uint64_t *lsn)
{
    struct assay_record link;

    for (size_t count = 0; count < count_max; count++) {
        const enum assay_err err =
            store_refs_peek(view, claim, ASSAY_KIND_LINK, lsn, &link);

        if (err != ASSAY_OK || is_wanted(&link, relation)) {
            return err;
        }
    }
    return ASSAY_E_LIMIT;
}

static enum assay_err make_list(struct store_view *view,
                                const struct assay_id *claim)
{
    struct assay_buffer lsns = {0};
    uint64_t lsn = 0;
    enum assay_err err;

    while ((err = find_next(view, claim, STORE_LINKS_ANY, SIZE_MAX, &lsn)) ==
           ASSAY_OK) {
        SYSTEM_ARRAY_ADD(&lsns, lsn);
    }
    err = err == ASSAY_E_NOT_FOUND ? assay_buffer_err(&lsns) : err;
    if (err == ASSAY_OK) {
        store_view_memo_put(view, STORE_MEMO_LINKS, claim,
                            assay_buffer_bytes(&lsns));
    }
    assay_buffer_clear(&lsns);
    return err;
}

static enum assay_err find_listed(struct assay_bytes list, uint64_t *lsn)
{
    const uint64_t *lsns = (const void *)list.data;
    const size_t count = list.len / sizeof(*lsns);
    size_t low = 0;

    for (size_t high = count; low < high;) {
        const size_t middle = low + (high - low) / 2;

        if (lsns[middle] <= *lsn) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    if (low == count) {
        return ASSAY_E_NOT_FOUND;
    }
    *lsn = lsns[low];
    return ASSAY_OK;
}

/* A view's list may also give a link with another relation. */
static enum assay_err find(struct store_view *view,
                           const struct assay_id *claim, uint64_t relation,
                           uint64_t *lsn)
{
    struct assay_bytes list;

    if (store_view_memo_get(view, STORE_MEMO_LINKS, claim, &list)) {
        return find_listed(list, lsn);
    }
    enum assay_err err = find_next(view, claim, relation, MANY, lsn);

    if (err != ASSAY_E_LIMIT) {
        return err;
    }
    err = view->is_batch ? ASSAY_OK : make_list(view, claim);
    if (err != ASSAY_OK) {
        return err;
    }
    return store_view_memo_get(view, STORE_MEMO_LINKS, claim, &list)
               ? find_listed(list, lsn)
               : find_next(view, claim, relation, SIZE_MAX, lsn);
}

enum assay_err store_links_next(struct store_view *view,
                                const struct assay_id *claim, uint64_t relation,
                                uint64_t *after_lsn, struct store_row *row_out)
{
    enum assay_err err;

    do {
        err = find(view, claim, relation, after_lsn);
        if (err == ASSAY_OK) {
            err = store_view_by_lsn(view, *after_lsn, row_out);
        }
    } while (err == ASSAY_OK && !is_wanted(&row_out->record, relation));
    return err;
}

enum assay_err store_links_next_record(void *view, const struct assay_id *claim,
                                       uint64_t *after_lsn,
                                       struct assay_record *link_out)
{
    struct store_row row;
    const enum assay_err err =
        store_links_next(view, claim, STORE_LINKS_ANY, after_lsn, &row);

    if (err == ASSAY_OK) {
        *link_out = row.record;
    }
    return err;
}
