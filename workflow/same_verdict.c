/* SPDX-License-Identifier: Apache-2.0 */
#include "same_verdict.h"

#include "store/chain/chain.h"
#include "store/handle.h"
#include "store/public/cover.h"

enum assay_err workflow_same_verdict_check(
    struct store_view *view, const struct assay_id *team,
    const struct assay_id *verdict, enum workflow_same_verdict *answer_out)
{
    struct store_visibility room = {.ledger = store_view_ledger(view),
                                    .view = view,
                                    .team = team,
                                    .ignores_hidden_teams = true};
    struct store_item item;
    struct store_row row;
    const enum assay_err err = store_item_find(view, verdict, &row, &item);

    if (err != ASSAY_OK) {
        return err;
    }
    if (item.body != STORE_BODY_HELD ||
        store_cover_find(&room, &row.record, NULL)) {
        *answer_out = WORKFLOW_SAME_REMOVED;
    } else if (item.review.is_open) {
        *answer_out = WORKFLOW_SAME_UNDER_REVIEW;
    } else {
        *answer_out = WORKFLOW_SAME_ALLOWED;
    }
    store_visibility_clear(&room);
    return room.err;
}
