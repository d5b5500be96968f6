/* SPDX-License-Identifier: Apache-2.0 */
/* The changes that an import has left waiting, and those on a website. */
#include "sources.h"

#include "../desk/follows.h"
#include "store/public/cover.h"
#include "store/view_rules.h"
#include "workflow/stored_check.h"
#include "workflow/waiting_changes.h"
#include "workflow/website/website.h"

#include <inttypes.h>

struct search {
    struct present_inbox *inbox;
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
    struct store_view *view = search->inbox->desk->unmasked;
    struct assay_record copy = held->row.record;
    struct assay_validity *validity = nullptr;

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
    const struct present_desk *desk = search->inbox->desk;
    struct store_row *row = &search->held.row;
    struct present_inbox_item item = {.kind = PRESENT_INBOX_IMPORT_WAITS,
                                      .subject = desk->team,
                                      .other = *source,
                                      .cause = change->cause};
    char version[ASSAY_ID_SIZE + 32] = "";
    struct present_wording wording;

    if (store_view_by_id(desk->unmasked, &change->record, row) == ASSAY_OK &&
        present_desk_find_wording(desk, row, &wording)) {
        const bool has_gone = is_removed(search);

        if (has_gone && !outlives_check(change->cause)) {
            return ASSAY_OK;
        }
        item.order = row->lsn;
        item.subject = change->record;
        item.claim = wording.current;
        item.hides_words =
            has_gone || store_cover_find(&search->room, &row->record, nullptr);
    }
    memcpy(version, source->hash, ASSAY_ID_SIZE);
    (void)snprintf(version + ASSAY_ID_SIZE, sizeof(version) - ASSAY_ID_SIZE,
                   "%s %" PRIu32, change->cause, change->code);
    present_inbox_add(
        search->inbox, &item,
        (struct assay_bytes){(const uint8_t *)version, sizeof(version)});
    return ASSAY_OK;
}

/* A website whose state can't be read says so on its own screen. */
static void add_website(const struct present_follow *follow,
                        struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct website *site = nullptr;
    struct store_row note;
    uint64_t version = 0;
    char text[24];

    if (website_open(desk->ledger, &follow->team, follow->url, &site) ==
        ASSAY_OK) {
        version = website_pending_version(site);
    }
    website_close(site);
    if (version == 0 ||
        store_view_by_lsn(desk->view, follow->lsn, &note) != ASSAY_OK) {
        return;
    }
    const struct present_inbox_item item =
        present_inbox_item_of(desk, PRESENT_INBOX_WEBSITE, &note);

    (void)snprintf(text, sizeof(text), "%" PRIu64, version);
    present_inbox_add(inbox, &item, assay_bytes_of(text));
}

enum assay_err present_inbox_add_import_waits(struct present_inbox *inbox)
{
    const struct present_desk *desk = inbox->desk;
    struct search search = {

        .inbox = inbox,
        .room = store_cover_visibility(desk->unmasked, &desk->team)};
    enum assay_err err = workflow_waiting_changes_each(
        desk->ledger, &desk->team, add_change, &search);

    err = err == ASSAY_OK ? search.room.err : err;
    store_visibility_clear(&search.room);
    workflow_check_clear(&search.held);
    return err;
}

enum assay_err present_inbox_add_websites(struct present_inbox *inbox)
{
    struct present_follow follows[PRESENT_FOLLOWS_MAX];
    const size_t count =
        present_follows_find(inbox->desk->view, &inbox->desk->team, follows);

    for (size_t i = 0; i < count; i++) {
        add_website(&follows[i], inbox);
    }
    return ASSAY_OK;
}
