/* SPDX-License-Identifier: Apache-2.0 */
#include "stays_replaced.h"

#include "../chain/chain.h"
#include "../chain/links.h"
#include "../log.h"

/* Leaves room for the other marks of a retraction. */
#define NAMED_MAX 8

static bool is_of(struct store_view *view, const struct assay_id *id,
                  const struct assay_id *team)
{
    struct store_row row;
    struct store_log log;

    return store_view_by_id(view, id, &row) == ASSAY_OK &&
           store_log_find(view, assay_record_log(&row.record), &log) ==
               ASSAY_OK &&
           assay_id_equal(&log.team, team);
}

/* The link may have been retracted a moment ago, with the rest of the check. */
static bool is_in_force(struct store_view *view, const struct store_item *link,
                        const struct assay_id *old)
{
    struct store_row retraction;

    return link->validity.state == ASSAY_STANDS && !link->is_waiting &&
           (!link->is_retracted ||
            (store_view_by_id(view, &link->retracted_by, &retraction) ==
                 ASSAY_OK &&
             assay_record_names(&retraction.record, ASSAY_REL_STAYS_REPLACED,
                                old)));
}

static enum assay_err add_replaced(struct store_view *view,
                                   struct store_row *row,
                                   struct store_draft *retraction)
{
    const struct assay_id *old =
        assay_record_about(&row->record, ASSAY_REL_REPLACES);
    struct store_item link;
    const enum assay_err err = store_item_fill(view, row, false, &link);

    if (err == ASSAY_OK && old != NULL && retraction->about_count < NAMED_MAX &&
        is_in_force(view, &link, old) &&
        is_of(view, old, &link.validity.authority->team)) {
        retraction->about[retraction->about_count++] =
            (struct assay_about){ASSAY_REL_STAYS_REPLACED, *old};
    }
    return err;
}

static bool erases(const struct store_draft *retraction)
{
    for (size_t i = 0; i < retraction->about_count; i++) {
        if (retraction->about[i].relation == ASSAY_REL_ERASES) {
            return true;
        }
    }
    return false;
}

enum assay_err store_stays_replaced_mark(struct store_view *view,
                                         bool is_whole_check,
                                         struct store_draft *retraction)
{
    const struct assay_id id = retraction->about[0].id;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = store_view_by_id(view, &id, &row);

    if (err != ASSAY_OK || (is_whole_check && erases(retraction))) {
        return err;
    }
    if (row.record.payload.kind == ASSAY_KIND_LINK && is_whole_check) {
        return add_replaced(view, &row, retraction);
    }
    if (row.record.payload.kind != ASSAY_KIND_CLAIM) {
        return ASSAY_OK;
    }
    while (err == ASSAY_OK &&
           (err = store_links_next(view, &id, ASSAY_REL_REPLACES, &lsn,
                                   &row)) == ASSAY_OK) {
        if (assay_record_is_on(&row.record, &id)) {
            err = add_replaced(view, &row, retraction);
        }
    }
    return assay_allow_not_found(err);
}
