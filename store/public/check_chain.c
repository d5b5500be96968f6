/* SPDX-License-Identifier: Apache-2.0 */
#include "check_chain.h"

#include "../handle.h"
#include "../view_memo.h"
#include "cover.h"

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

static bool is_covered(void *room, const struct store_row *verdict)
{
    return store_cover_find(room, &verdict->record, NULL) &&
           !is_kept_back(room,
                         assay_record_about(&verdict->record, ASSAY_REL_ON));
}

enum assay_err store_check_chain(struct store_view *view,
                                 struct store_ledger *captures_of,
                                 const struct assay_id *claim,
                                 const struct store_chain_options *options,
                                 struct store_chain **chain_out)
{
    struct store_visibility room = {.ledger = store_view_ledger(view),
                                    .view = store_view_lowest(view),
                                    .team = options->desk,
                                    .ignores_hidden_teams = true};
    struct store_chain_options ours = *options;
    struct store_chain *chain = NULL;

    ours.withheld = (struct store_filter){is_covered, &room};
    enum assay_err err =
        store_chain_walk(view, captures_of, claim, &ours, &chain);

    store_visibility_clear(&room);
    err = room.err != ASSAY_OK ? room.err : err;
    if (err == ASSAY_OK) {
        *chain_out = chain;
    } else {
        store_chain_free(chain);
    }
    return err;
}
