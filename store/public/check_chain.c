/* SPDX-License-Identifier: Apache-2.0 */
#include "check_chain.h"

#include "../view_memo.h"
#include "cover.h"

struct asking {
    struct store_visibility room;
    bool has_page; /* The claim that is asked for. */
};

/* A check that the desk or its operator keeps back as a whole has no page with
 * which it could disagree, so they see it as it would be. */
static bool is_kept_back(struct store_visibility *room,
                         const struct assay_id *claim)
{
    struct store_cover cover;

    return claim != NULL && store_cover_find_id(room, claim, &cover) &&
           !cover.is_late &&
           (!cover.is_taken_down ||
            (room->team != NULL &&
             assay_id_equal(&cover.takedown.team, room->team)));
}

static bool has_page(struct store_visibility *room,
                     const struct assay_id *claim)
{
    struct store_row row;

    return store_visibility_is_ok(room,
                                  store_view_by_id(room->view, claim, &row)) &&
           store_visibility_withholds(room, &row.record,
                                      STORE_IS_DRAFT | STORE_IS_COVERED) == 0;
}

static bool is_withheld(void *context, const struct store_row *row)
{
    struct asking *asking = context;

    if (!store_cover_find(&asking->room, &row->record, NULL)) {
        return false;
    }
    if (row->record.payload.kind == ASSAY_KIND_LINK) {
        return asking->has_page;
    }
    return !is_kept_back(&asking->room,
                         assay_record_about(&row->record, ASSAY_REL_ON));
}

enum assay_err store_check_chain(struct store_view *view,
                                 struct store_ledger *captures_of,
                                 const struct assay_id *claim,
                                 const struct store_check_options *options,
                                 struct store_chain **chain_out)
{
    struct asking asking = {
        .room = store_cover_visibility(store_view_lowest(view), options->desk)};
    struct store_check_options ours = *options;
    struct store_chain *chain = NULL;

    asking.has_page = has_page(&asking.room, claim);
    ours.withheld = (struct store_filter){is_withheld, &asking};
    enum assay_err err =
        store_chain_walk(view, captures_of, claim, &ours, &chain);

    if (err == ASSAY_OK && !asking.has_page) {
        chain->is_kept_back = is_kept_back(&asking.room, claim);
    }
    store_visibility_clear(&asking.room);
    err = asking.room.err != ASSAY_OK ? asking.room.err : err;
    if (err == ASSAY_OK) {
        *chain_out = chain;
    } else {
        store_chain_free(chain);
    }
    return err;
}
