/* SPDX-License-Identifier: Apache-2.0 */
/* The checks that a node has published without knowing of their cancellation.
 * Readers may have seen them before this node withheld them. */
#include "inbox_sources.h"

#include "entries.h"
#include "protocol/rules/holding.h"
#include "store/desk/schedule.h"
#include "store/desk/stale_draft.h"
#include "store/lists.h"
#include "store/public/cover.h"
#include "store/refs.h"

/* How far back a row is found, among the ledger's retractions. */
#define RETRACTIONS_MAX 20000

static bool is_withheld(struct store_view *view,
                        const struct assay_record *publish)
{
    struct assay_validity *validity = NULL;
    bool is_cancelled = false;

    return store_view_validity(view, &validity) == ASSAY_OK &&
           assay_holding_is_cancelled(store_view_logs(view), validity, publish,
                                      &is_cancelled) == ASSAY_OK &&
           is_cancelled;
}

/* False once the desk has published the same on purpose. The planned sign-off
 * may stay behind then. */
static bool names_draft(struct store_view *view,
                        const struct assay_payload *publish)
{
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; i < publish->about_count; i++) {
        if (store_stage_find(view, &publish->about[i].id, &row, &stage) ==
                ASSAY_OK &&
            stage.waits && row.record.payload.kind != ASSAY_KIND_ENDORSE) {
            return true;
        }
    }
    return false;
}

/* Whether a withheld publication could be made again just as it was. */
static bool can_be_repeated(struct web_desk_call *call,
                            const struct assay_id *id)
{
    enum assay_err err = ASSAY_OK;
    struct store_schedule schedule;
    struct store_stage stage;
    struct store_row publish;
    struct store_row row;
    bool is_whole = store_view_by_id(call->view, id, &publish) == ASSAY_OK;

    for (size_t i = 0; is_whole && i < publish.record.payload.about_count;
         i++) {
        const struct assay_about *about = &publish.record.payload.about[i];

        if (about->relation != ASSAY_REL_RELEASES) {
            continue;
        }
        is_whole =
            store_stage_find(call->view, &about->id, &row, &stage) ==
                ASSAY_OK &&
            !stage.is_dropped &&
            !store_is_stale_draft(call->view, &call->me.team, &row.record,
                                  &err) &&
            (store_schedule_of_draft(call->view, &call->me.team, &row.record,
                                     &schedule) != ASSAY_OK ||
             schedule.state == STORE_SCHEDULE_OVER);
    }
    return is_whole;
}

/* NULL if the publish record has not come, or has done no harm. */
static const char *cause_of(struct web_desk_call *call,
                            const struct assay_id *id)
{
    struct store_row publish;

    if (store_view_by_id(call->view, id, &publish) != ASSAY_OK ||
        publish.record.payload.kind != ASSAY_KIND_PUBLISH ||
        !web_desk_is_ours(call, &publish.record)) {
        return NULL;
    }
    if (!is_withheld(call->view, &publish.record)) {
        return "public";
    }
    return names_draft(call->view, &publish.record.payload) ? "withheld" : NULL;
}

static bool has_row(const struct web_inbox *inbox, const struct assay_id *claim)
{
    for (size_t i = 0; i < inbox->count; i++) {
        if (inbox->items[i].kind == WEB_INBOX_CANCELLED &&
            assay_id_equal(&inbox->items[i].claim, claim)) {
            return true;
        }
    }
    return false;
}

static enum assay_err add_retraction(struct web_desk_call *call,
                                     const struct store_row *row,
                                     struct web_inbox *inbox)
{
    const struct assay_payload *payload = &row->record.payload;
    struct web_inbox_item item = {.kind = WEB_INBOX_CANCELLED,
                                  .order = row->lsn,
                                  .subject = row->record.id};
    struct web_wording wording;

    for (size_t i = 0; item.cause == NULL && i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CANCELS) {
            item.known_as = &payload->about[i].id;
            item.cause = cause_of(call, item.known_as);
        }
    }
    if (item.cause == NULL || !web_desk_is_ours(call, &row->record) ||
        !web_entry_find_wording(call, row, &wording) ||
        has_row(inbox, &wording.current)) {
        return ASSAY_OK;
    }
    if (strcmp(item.cause, "public") == 0 &&
        store_cover_of(call->view, &call->me.team, &wording.current)
            .is_taken_down) {
        return ASSAY_OK;
    }
    item.claim = wording.current;
    item.can_be_repeated = can_be_repeated(call, item.known_as);
    return web_inbox_add(inbox, &item, assay_bytes_of(item.cause));
}

enum assay_err web_inbox_add_by_retractions(struct web_desk_call *call,
                                            struct web_inbox *inbox,
                                            web_inbox_row_fn add)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_RETRACT,
                                           .newest_first = true};
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < RETRACTIONS_MAX; i++) {
        err = store_list_next(call->view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            err = add(call, &row, inbox);
        }
    }
    return assay_allow_not_found(err);
}

enum assay_err web_inbox_add_cancelled(struct web_desk_call *call,
                                       struct web_inbox *inbox)
{
    return web_inbox_add_by_retractions(call, inbox, add_retraction);
}

bool web_inbox_is_cancelled(struct store_view *view,
                            const struct assay_id *draft)
{
    struct store_row publish;
    uint64_t cursor = 0;

    while (store_refs_next(view, draft, ASSAY_KIND_PUBLISH, &cursor,
                           &publish) == ASSAY_OK) {
        if (is_withheld(view, &publish.record)) {
            return true;
        }
    }
    return false;
}
