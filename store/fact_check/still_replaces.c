/* SPDX-License-Identifier: Apache-2.0 */
#include "still_replaces.h"

#include "../chain/chain.h"
#include "../chain/links.h"
#include "../log.h"
#include "protocol/rules/retraction.h"
#include "wordings.h"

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
static bool is_in_force(struct store_view *view, const struct store_item *link)
{
    struct store_row retraction;

    return link->validity.state == ASSAY_STANDS && !link->is_waiting &&
           (!link->is_retracted ||
            (store_view_by_id(view, &link->retracted_by, &retraction) ==
                 ASSAY_OK &&
             assay_retraction_still_replaces(&retraction.record)));
}

static enum assay_err link_replaces(struct store_view *view,
                                    struct store_row *row, bool *does_out)
{
    const struct assay_id *old =
        assay_record_about(&row->record, ASSAY_REL_REPLACES);
    struct store_item link;
    const enum assay_err err = store_item_fill(view, row, false, &link);

    *does_out = err == ASSAY_OK && old != NULL && is_in_force(view, &link) &&
                is_of(view, old, &link.validity.authority->team);
    return err;
}

static enum assay_err claim_replaces(struct store_view *view,
                                     const struct assay_id *claim,
                                     bool *does_out)
{
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    *does_out = false;
    while (err == ASSAY_OK && !*does_out) {
        err = store_links_next(view, claim, ASSAY_REL_REPLACES, &lsn, &row);
        if (err == ASSAY_OK && assay_record_is_on(&row.record, claim)) {
            err = link_replaces(view, &row, does_out);
        }
    }
    return assay_allow_not_found(err);
}

/* To retract the newest wording alone is to undo a rewording. */
static enum assay_err middle_wording_replaces(struct store_view *view,
                                              const struct assay_id *claim,
                                              bool *does_out)
{
    struct store_wordings wordings;
    const enum assay_err err =
        store_wordings_find(view, claim, STORE_FOR_PUBLIC, &wordings);

    *does_out = false;
    return err == ASSAY_OK && wordings.all.claims[0].is_replaced
               ? claim_replaces(view, claim, does_out)
               : err;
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

enum assay_err store_still_replaces_mark(struct store_view *view,
                                         const struct assay_authority *by,
                                         bool is_whole_check,
                                         struct store_draft *retraction)
{
    const struct assay_id id = retraction->about[0].id;
    const bool erases_all =
        is_whole_check && by->role == ASSAY_ROLE_EDITOR && erases(retraction);
    bool replaces = false;
    struct store_row row;
    enum assay_err err = store_view_by_id(view, &id, &row);

    if (err != ASSAY_OK || erases_all) {
        return err;
    }
    if (row.record.payload.kind == ASSAY_KIND_CLAIM) {
        err = is_whole_check ? claim_replaces(view, &id, &replaces)
                             : middle_wording_replaces(view, &id, &replaces);
    } else if (row.record.payload.kind == ASSAY_KIND_LINK && is_whole_check) {
        err = link_replaces(view, &row, &replaces);
    }
    if (replaces) {
        retraction->about[retraction->about_count++] =
            (struct assay_about){ASSAY_REL_STILL_REPLACES, id};
    }
    return err;
}
