/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The desk's published records with an address that identifies its sender.
 */
#include "inbox_sources.h"

#include "inbox_scan.h"
#include "workflow/blackout/body.h"
#include "workflow/blackout/senders.h"
#include "workflow/capture/sender.h"

#include <inttypes.h>
#include <stdio.h>

struct look {
    struct store_ledger *ledger;
    struct assay_bytes words; /* The first that have to be blacked out. */
};

static void look_at_text(void *context, struct assay_bytes *text,
                         enum fmt_option_form form)
{
    struct look *look = context;

    if (look->words.len == 0) {
        look->words = blackout_senders_find(look->ledger, *text, form, false);
    }
}

/* False if the place's capture has yet to arrive. */
static bool look_at_capture(struct look *look, struct store_view *view,
                            const struct assay_place *place)
{
    struct assay_capture capture;
    struct store_row row;

    if (!place->has_capture) {
        return true;
    }
    if (store_view_by_id(view, &place->capture, &row) != ASSAY_OK) {
        return false;
    }
    if (row.record.body.data != NULL &&
        assay_capture_read(row.record.body, &capture, NULL) == ASSAY_OK) {
        look_at_text(look, &capture.url, FMT_TEXT_URL);
    }
    return row.record.body.data != NULL || row.is_erased;
}

static enum web_inbox_finding look_at_place(struct web_inbox_scan *scan,
                                            const struct assay_place *place)
{
    struct look look = {.ledger = scan->call->desk->ledger};

    if (!look_at_capture(&look, scan->call->unmasked, place)) {
        return WEB_INBOX_IS_UNKNOWN;
    }
    return look.words.len > 0 ? WEB_INBOX_HAS_FAULT : WEB_INBOX_IS_FINE;
}

static bool has_sender(struct web_inbox_scan *scan,
                       const struct assay_record *record)
{
    struct look look = {.ledger = scan->call->desk->ledger};
    struct blackout_body body;

    if (blackout_body_read(record, &body)) {
        blackout_body_each(&body, look_at_text, &look);
    }
    return look.words.len > 0;
}

struct assay_bytes web_inbox_sender_words(const struct web_desk_call *call,
                                          const struct web_inbox_item *item)
{
    struct look look = {.ledger = call->desk->ledger};
    const struct assay_place *place = NULL;
    struct blackout_body body;
    struct store_row row;

    if (item->kind != WEB_INBOX_SENDER ||
        store_view_by_id(call->view, &item->subject, &row) != ASSAY_OK ||
        row.record.body.data == NULL ||
        !blackout_body_read(&row.record, &body)) {
        return ASSAY_BYTES_NONE;
    }
    /* The code in a saved copy's address takes the short link along. */
    for (size_t i = 0; (place = blackout_body_place(&body, i)) != NULL; i++) {
        (void)look_at_capture(&look, call->view, place);
    }
    blackout_body_each(&body, look_at_text, &look);
    return look.words;
}

enum assay_err web_inbox_add_senders(struct web_desk_call *call,
                                     struct web_inbox *inbox)
{
    char name[sizeof("senders2-12345678")];
    struct web_inbox_scan scan = {.call = call,
                                  .kind = WEB_INBOX_SENDER,
                                  .name = name,
                                  .look_at_place = look_at_place,
                                  .has_fault = has_sender};

    /* Any record may have a short link that has just become known, so the scan
     * begins anew. */
    (void)snprintf(name, sizeof(name), "senders2-%08" PRIx32,
                   capture_short_links_version(call->desk->ledger));
    return web_inbox_scan(&scan, inbox);
}
