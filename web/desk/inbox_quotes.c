/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The desk's published quotes that lack the markup of their saved page.
 */
#include "inbox_sources.h"

#include "inbox_scan.h"
#include "store/captures/page.h"
#include "store/captures/remote_marks.h"

static enum web_inbox_finding look_at_place(struct web_inbox_scan *scan,
                                            const struct assay_place *place)
{
    struct store_ledger *ledger = scan->call->desk->ledger;
    struct assay_bytes words = ASSAY_BYTES_NONE;
    struct assay_capture capture;
    struct store_page page;
    struct store_row row;

    if (!place->has_capture ||
        store_view_by_id(scan->call->unmasked, &place->capture, &row) !=
            ASSAY_OK ||
        row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &capture, NULL) != ASSAY_OK ||
        !store_page_may_differ(&capture, place)) {
        return WEB_INBOX_IS_FINE;
    }
    const struct store_cache_slot slot =
        store_page_slot(ledger, "quote differs", &capture, place);
    struct assay_buffer answer = {0};
    const bool is_known = store_cache_get(&slot, &answer);

    assay_buffer_clear(&answer);
    if (is_known) {
        return WEB_INBOX_HAS_FAULT;
    }
    if (!store_captures_has(ledger, capture.sha256) ||
        store_marks_have(ledger, capture.sha256) ||
        store_page_open(ledger, &capture, &page) != ASSAY_OK) {
        return WEB_INBOX_IS_UNKNOWN;
    }
    scan->read_len += capture.size;
    const enum assay_err err = store_page_find_difference(&page, place, &words);

    store_page_close(&page);
    if (err != ASSAY_OK) {
        return WEB_INBOX_IS_UNKNOWN;
    }
    if (words.len > 0) {
        store_cache_put(&slot, assay_bytes_of("yes"));
    }
    return words.len > 0 ? WEB_INBOX_HAS_FAULT : WEB_INBOX_IS_FINE;
}

enum assay_err web_inbox_add_quotes(struct web_desk_call *call,
                                    struct web_inbox *inbox)
{
    struct web_inbox_scan scan = {.call = call,
                                  .kind = WEB_INBOX_QUOTE_DIFFERS,
                                  .name = "quotes",
                                  .look_at_place = look_at_place};

    return web_inbox_scan(&scan, inbox);
}
