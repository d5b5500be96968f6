/* SPDX-License-Identifier: Apache-2.0 */
/* The drafts that a member has withdrawn while an editor published them on
 * another node. Such a retraction doesn't count (RECORDS 12.7). */
#include "inbox_sources.h"

#include "entries.h"
#include "protocol/rules/holding.h"
#include "store/chain/withheld.h"
#include "store/public/cover.h"

static bool is_part_of_check(uint64_t kind)
{
    return kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_SOURCE ||
           kind == ASSAY_KIND_CLAIM || kind == ASSAY_KIND_CAPTURE;
}

/* The retraction is marked as a draft, since its subject was one. */
static bool find_still_public(struct web_desk_call *call,
                              const struct assay_record *retraction,
                              struct store_row *row_out)
{
    const struct assay_id *on = assay_record_about(retraction, ASSAY_REL_ON);
    struct store_item item;

    if (on == NULL || !assay_holding_is_marked(retraction) ||
        store_view_by_id(call->view, on, row_out) != ASSAY_OK ||
        !is_part_of_check(row_out->record.payload.kind) ||
        !web_desk_is_ours(call, retraction) ||
        !web_desk_is_ours(call, &row_out->record) ||
        store_item_fill(call->view, row_out, false, &item) != ASSAY_OK ||
        item.is_waiting || !store_item_is_live(&item) ||
        store_why_withheld(call->view, retraction, STORE_IS_FALLEN) != 0) {
        return false;
    }
    const struct store_cover cover =
        store_cover_of(call->view, &call->me.team, on);

    return !cover.is_taken_down && !cover.is_hidden;
}

static bool has_row(const struct web_inbox *inbox, const struct assay_id *id)
{
    for (size_t i = 0; i < inbox->count; i++) {
        if (inbox->items[i].kind == WEB_INBOX_WITHDRAWN &&
            assay_id_equal(&inbox->items[i].subject, id)) {
            return true;
        }
    }
    return false;
}

static enum assay_err add_retraction(struct web_desk_call *call,
                                     const struct store_row *retraction,
                                     struct web_inbox *inbox)
{
    struct web_wording wording = {.is_stranded = false};
    struct store_row row;

    if (!find_still_public(call, &retraction->record, &row) ||
        has_row(inbox, &row.record.id)) {
        return ASSAY_OK;
    }
    const bool has_claim = web_entry_find_wording(call, &row, &wording);
    const struct web_inbox_item item = {
        .kind = WEB_INBOX_WITHDRAWN,
        .order = retraction->lsn,
        .subject = row.record.id,
        .other = retraction->record.id,
        .claim = has_claim ? wording.current : (struct assay_id){{0}},
        .cause = assay_record_about(&retraction->record, ASSAY_REL_ERASES)
                     ? "erase"
                     : "retract",
        .signers = {retraction->record.payload.auth},
        .signer_count = 1};

    return web_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
}

enum assay_err web_inbox_add_withdrawn(struct web_desk_call *call,
                                       struct web_inbox *inbox)
{
    return web_inbox_add_by_retractions(call, inbox, add_retraction);
}
