/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The desk's published records with an address that identifies its sender.
 */
#include "inbox_sources.h"

#include "formats/url/senders.h"
#include "inbox_scan.h"
#include "workflow/blackout/body.h"
#include "workflow/capture/sender.h"

static enum web_inbox_finding look_at_place(struct web_inbox_scan *scan,
                                            const struct assay_place *place)
{
    struct assay_capture capture;
    struct store_row row;

    if (capture_is_short_link(scan->call->desk->ledger, place->url)) {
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

static void look_at_text(void *has_out, struct assay_bytes *text,
                         enum fmt_option_form form)
{
    *(bool *)has_out |= form == FMT_TEXT_URL ? fmt_sender_is_in_url(*text)
                                             : fmt_sender_is_in_text(*text);
}

static bool has_sender(const struct assay_record *record)
{
    struct blackout_body body;
    bool has = false;

    if (blackout_body_read(record, &body)) {
        blackout_body_each(&body, look_at_text, &has);
    }
    return has;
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
