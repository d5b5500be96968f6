/* SPDX-License-Identifier: Apache-2.0 */
/* Edits that have crossed (store/public/unsettled.h). */
#include "inbox_sources.h"

#include "store/desk/schedule.h"
#include "store/public/unsettled.h"
#include "system/array.h"

static enum web_inbox_kind kind_of(const struct store_unsettled *found)
{
    if (found->cause == STORE_UNSETTLED_CONCURRENT) {
        return WEB_INBOX_CONCURRENT;
    }
    return found->cause == STORE_UNSETTLED_SET_ASIDE ? WEB_INBOX_SET_ASIDE
                                                     : WEB_INBOX_OVERTAKEN;
}

static enum assay_err add_item(struct web_desk_call *call,
                               const struct store_unsettled *found,
                               struct web_inbox *inbox)
{
    struct web_inbox_item item = {.kind = kind_of(found),
                                  .order = found->lsn,
                                  .subject = found->id,
                                  .other = found->other,
                                  .claim = found->claim,
                                  .cause = store_unsettled_name(found->cause),
                                  .signer_count = 1};
    struct store_schedule schedule;
    struct store_row row;
    const enum assay_err err = store_view_by_id(call->view, &found->id, &row);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    if (store_schedule_of_draft(call->view, &call->me.team, &row.record,
                                &schedule) == ASSAY_OK) {
        item.at_s = schedule.at_s;
    }
    item.signers[0] = row.record.payload.auth;
    return web_inbox_add(inbox, &item,
                         (struct assay_bytes){item.other.hash, ASSAY_ID_SIZE});
}

enum assay_err web_inbox_add_unsettled(struct web_desk_call *call,
                                       struct web_inbox *inbox)
{
    struct assay_buffer items = {0};
    enum assay_err err =
        store_unsettled_list(call->view, &call->me.team, 1, &items);
    const struct store_unsettled *list = system_array_items(&items);

    for (size_t i = 0; err == ASSAY_OK && i < items.len / sizeof(*list); i++) {
        err = add_item(call, &list[i], inbox);
    }
    assay_buffer_clear(&items);
    return err;
}
