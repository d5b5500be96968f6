/* SPDX-License-Identifier: Apache-2.0 */
/* The desk's reports of checks that a partner has corrected or removed. */
#include "inbox_sources.h"

#include "entries.h"
#include "reported.h"
#include "store/desk/imports.h"
#include "store/desk/stage.h"
#include "store/refs.h"

struct listing {
    struct web_desk_call *call;
    struct web_inbox *inbox;
};

static bool has_other(struct web_desk_call *call, const struct assay_id *claim,
                      enum assay_kind kind, const struct assay_id *report)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(call->unmasked, claim, kind, &lsn, &row) ==
           ASSAY_OK) {
        if (!assay_id_equal(&row.record.id, report) &&
            web_desk_is_ours(call, &row.record) &&
            store_import_is_check(&row.record) &&
            web_entry_is_live(call, &row)) {
            return true;
        }
    }
    return false;
}

/* Whether the desk has signed the claim for this report alone. */
static bool stands_alone(struct web_desk_call *call,
                         const struct web_inbox_item *item)
{
    struct store_wordings wordings;
    struct store_row row;
    bool is_alone =
        store_view_by_id(call->unmasked, &item->claim, &row) == ASSAY_OK &&
        web_desk_is_ours(call, &row.record) &&
        web_entries_wordings(call, &item->claim, &wordings) == ASSAY_OK;

    for (size_t i = 0; is_alone && i < wordings.all.count; i++) {
        const struct assay_id *claim = &wordings.all.claims[i].id;

        is_alone =
            !has_other(call, claim, ASSAY_KIND_VERDICT, &item->subject) &&
            !has_other(call, claim, ASSAY_KIND_SOURCE, &item->subject);
    }
    return is_alone;
}

static enum assay_err add_reported(void *context,
                                   const struct web_reported *reported)
{
    static const char *const causes[] = {"corrected", "withdrawn", "taken-down",
                                         "blacked-out", "erased"};
    const struct listing *listing = context;
    struct web_desk_call *call = listing->call;
    struct web_wording wording;
    struct store_stage stage;
    struct store_row row;
    const enum assay_err err =
        store_stage_find(call->unmasked, &reported->report, &row, &stage);

    if (err != ASSAY_OK || !web_entry_find_wording(call, &row, &wording)) {
        return err;
    }
    const bool is_removed = reported->cause >= WEB_REPORTED_TAKEN_DOWN;
    struct web_inbox_item item = {
        .kind = WEB_INBOX_REPORTED,
        .order = row.lsn,
        .subject = reported->report,
        .other = reported->cause == WEB_REPORTED_CORRECTED ? reported->verdict
                                                           : reported->partner,
        .claim = wording.current,
        .was_public = !stage.waits,
        .hides_words = is_removed,
        .cause = causes[reported->cause]};
    uint8_t version[1 + ASSAY_ID_SIZE] = {(uint8_t)reported->cause};

    item.stands_alone = stands_alone(call, &item);
    memcpy(version + 1, item.other.hash, ASSAY_ID_SIZE);
    return web_inbox_add(listing->inbox, &item,
                         (struct assay_bytes){version, sizeof(version)});
}

enum assay_err web_inbox_add_reported(struct web_desk_call *call,
                                      struct web_inbox *inbox)
{
    struct listing listing = {call, inbox};

    return web_reported_each(call->unmasked, &call->me.team, add_reported,
                             &listing);
}
