/* SPDX-License-Identifier: Apache-2.0 */
#include "whole.h"

#include "../chain/links.h"

/* Parts of parts. Anything deeper counts as a circle. */
#define DEPTH_MAX 8

static bool is_by(const struct store_item *item, const struct assay_id *team)
{
    return item->validity.authority != NULL &&
           assay_id_equal(&item->validity.authority->team, team);
}

static enum assay_err find_wordings(struct store_view *view,
                                    const struct store_whole_query *query,
                                    const struct assay_id *claim,
                                    struct store_wordings *wordings_out)
{
    struct store_item item;
    struct store_row row;
    const enum assay_err err = store_item_find(view, claim, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    return store_wordings_find(view, claim,
                               is_by(&item, &query->team) ? query->reader
                                                          : STORE_FOR_PUBLIC,
                               wordings_out);
}

static bool may_follow(const struct store_whole_query *query,
                       const struct store_item *item)
{
    return store_item_is_live(item) &&
           (query->reader == STORE_FOR_DESK || !item->is_waiting) &&
           store_filter_picks(query->filter, item->row);
}

/* ASSAY_E_NOT_FOUND unless the link counts, and its whole can be shown. */
static enum assay_err follow(struct store_view *view,
                             const struct store_whole_query *query,
                             struct store_row *link, struct assay_id *whole_out)
{
    struct store_wordings wordings;
    struct store_item item;
    struct store_row row;
    enum assay_err err = store_item_fill(view, link, false, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (!is_by(&item, &query->team) || !may_follow(query, &item)) {
        return ASSAY_E_NOT_FOUND;
    }
    err = find_wordings(view, query,
                        assay_record_about(&link->record, ASSAY_REL_PART_OF),
                        &wordings);
    if (err == ASSAY_OK) {
        err = store_item_find(view, &wordings.current, &row, &item);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.payload.kind != ASSAY_KIND_CLAIM ||
        !may_follow(query, &item)) {
        return ASSAY_E_NOT_FOUND;
    }
    *whole_out = wordings.current;
    return ASSAY_OK;
}

/* Goes one level up from any wording; ASSAY_E_NOT_FOUND at the top. */
static enum assay_err step_up(struct store_view *view,
                              const struct store_whole_query *query,
                              const struct store_wordings *wordings,
                              struct assay_id *whole_out)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (size_t i = 0; err == ASSAY_E_NOT_FOUND && i < wordings->all.count;
         i++) {
        const struct assay_id *part = &wordings->all.claims[i].id;
        struct store_row link;
        uint64_t lsn = 0;

        while ((err = store_links_next(view, part, ASSAY_REL_PART_OF, &lsn,
                                       &link)) == ASSAY_OK) {
            err = assay_record_is_on(&link.record, part)
                      ? follow(view, query, &link, whole_out)
                      : ASSAY_E_NOT_FOUND;
            if (err != ASSAY_E_NOT_FOUND) {
                break;
            }
        }
    }
    return err;
}

enum assay_err store_whole_find(struct store_view *view,
                                const struct store_whole_query *query,
                                const struct assay_id *claim,
                                struct assay_id *whole_out)
{
    struct store_wordings wordings;
    enum assay_err err = find_wordings(view, query, claim, &wordings);

    if (err != ASSAY_OK) {
        return err;
    }
    const struct assay_id own = wordings.current;
    struct assay_id whole = own;

    for (size_t depth = 0; err == ASSAY_OK && depth <= DEPTH_MAX; depth++) {
        err = step_up(view, query, &wordings, &whole);
        if (err == ASSAY_OK) {
            err = find_wordings(view, query, &whole, &wordings);
        }
    }
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    *whole_out = err == ASSAY_OK ? own : whole;
    return ASSAY_OK;
}
