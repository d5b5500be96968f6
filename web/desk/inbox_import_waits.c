/* SPDX-License-Identifier: Apache-2.0 */
/* The changes that an import has left waiting. */
#include "inbox_sources.h"

#include "entries.h"
#include "store/public/cover.h"
#include "store/view_rules.h"
#include "workflow/stored_check.h"
#include "workflow/waiting_changes.h"

#include <inttypes.h>

struct search {
    struct web_desk_call *call;
    struct web_inbox *inbox;
    struct store_visibility room;
    struct workflow_check held;
};

/* These may ask whether a removed check is to come back. */
static bool outlives_check(const char *cause)
{
    return strcmp(cause, "resembles") == 0 || strcmp(cause, "question") == 0;
}

/* A black-out replaces the record, but its check goes on. */
static bool is_removed(struct search *search)
{
    struct workflow_check *held = &search->held;
    struct store_view *view = search->call->unmasked;
    struct assay_record copy = held->row.record;
    struct assay_validity *validity = NULL;

    return store_view_validity(view, &validity) != ASSAY_OK ||
           assay_publication_follow(store_view_logs(view), validity, &copy) !=
               ASSAY_OK ||
           store_view_by_id(view, &copy.id, &held->row) != ASSAY_OK ||
           workflow_check_read(view, held) != ASSAY_OK || held->is_withdrawn;
}

static enum assay_err add_change(void *context, const struct assay_id *source,
                                 const struct workflow_waiting_change *change)
{
    struct search *search = context;
    struct web_desk_call *call = search->call;
    struct store_row *row = &search->held.row;
    struct web_inbox_item item = {.kind = WEB_INBOX_IMPORT_WAITS,
                                  .subject = call->me.team,
                                  .other = *source,
                                  .cause = change->cause};
    char version[ASSAY_ID_SIZE + 32] = "";
    struct web_wording wording;

    if (store_view_by_id(call->unmasked, &change->record, row) == ASSAY_OK &&
        web_entry_find_wording(call, row, &wording)) {
        const bool has_gone = is_removed(search);

        if (has_gone && !outlives_check(change->cause)) {
            return ASSAY_OK;
        }
        item.order = row->lsn;
        item.subject = change->record;
        item.claim = wording.current;
        item.hides_words =
            has_gone || store_cover_find(&search->room, &row->record, NULL);
    }
    memcpy(version, source->hash, ASSAY_ID_SIZE);
    (void)snprintf(version + ASSAY_ID_SIZE, sizeof(version) - ASSAY_ID_SIZE,
                   "%s %" PRIu32, change->cause, change->code);
    return web_inbox_add(
        search->inbox, &item,
        (struct assay_bytes){(const uint8_t *)version, sizeof(version)});
}

enum assay_err web_inbox_add_import_waits(struct web_desk_call *call,
                                          struct web_inbox *inbox)
{
    struct search search = {
        .call = call,
        .inbox = inbox,
        .room = store_cover_visibility(call->unmasked, &call->me.team)};
    enum assay_err err = workflow_waiting_changes_each(
        call->desk->ledger, &call->me.team, add_change, &search);

    err = err == ASSAY_OK ? search.room.err : err;
    store_visibility_clear(&search.room);
    workflow_check_clear(&search.held);
    return err;
}

json_t *web_inbox_import_source(const struct web_desk_call *call,
                                const struct web_inbox_item *item)
{
    json_t *source = item->kind == WEB_INBOX_IMPORT_WAITS
                         ? workflow_waiting_changes_source(
                               call->desk->ledger, &call->me.team, &item->other)
                         : NULL;

    return source != NULL ? source : json_null();
}
