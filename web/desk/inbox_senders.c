/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The desk's published records with an address that identifies its sender.
 */
#include "inbox_sources.h"

#include "formats/url/senders.h"
#include "inbox_scan.h"
#include "workflow/capture/sender.h"

static enum web_inbox_finding look_at_place(struct web_inbox_scan *scan,
                                            const struct assay_place *place)
{
    struct assay_capture capture;
    struct store_row row;

    if (fmt_sender_is_in_url(place->url) ||
        capture_is_short_link(scan->call->desk->ledger, place->url)) {
        return WEB_INBOX_HAS_FAULT;
    }
    if (!place->has_capture) {
        return WEB_INBOX_IS_FINE;
    }
    if (store_view_by_id(scan->call->unmasked, &place->capture, &row) !=
            ASSAY_OK ||
        (row.record.body.data == NULL && !row.is_erased)) {
        return WEB_INBOX_IS_UNKNOWN;
    }
    return row.record.body.data != NULL &&
                   assay_capture_read(row.record.body, &capture, NULL) ==
                       ASSAY_OK &&
                   fmt_sender_is_in_url(capture.url)
               ? WEB_INBOX_HAS_FAULT
               : WEB_INBOX_IS_FINE;
}

static bool has_sender(const struct assay_verdict *verdict)
{
    return fmt_sender_is_in_url(verdict->review_url) ||
           fmt_sender_is_in_text(verdict->rationale);
}

enum assay_err web_inbox_add_senders(struct web_desk_call *call,
                                     struct web_inbox *inbox)
{
    struct web_inbox_scan scan = {.call = call,
                                  .kind = WEB_INBOX_SENDER,
                                  .name = "senders",
                                  .look_at_place = look_at_place,
                                  .has_fault = has_sender};

    return web_inbox_scan(&scan, inbox);
}
