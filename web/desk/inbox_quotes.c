/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The desk's published quotes that their source shows differently.
 */
#include "inbox_sources.h"

#include "inbox_scan.h"
#include "workflow/capture/difference.h"

struct quote_scan {
    struct web_inbox_scan scan; /* First, so that look_at_place gets both. */
    struct store_quote_search search;
};

static enum web_inbox_finding look_at_place(struct web_inbox_scan *scan,
                                            const struct assay_place *place)
{
    struct store_quote_search *search = &((struct quote_scan *)scan)->search;
    struct store_quote_difference difference = {.is_across_rows = false};
    const enum assay_err err =
        capture_difference_find(search, place, &difference);
    const bool differs = capture_difference_exists(&difference);

    scan->read_len = search->read_len;
    assay_buffer_clear(&difference.words);
    if (err != ASSAY_OK) {
        return WEB_INBOX_IS_UNKNOWN;
    }
    return differs ? WEB_INBOX_HAS_FAULT : WEB_INBOX_IS_FINE;
}

enum assay_err web_inbox_add_quotes(struct web_desk_call *call,
                                    struct web_inbox *inbox)
{
    struct quote_scan quotes = {.scan = {.call = call,
                                         .kind = WEB_INBOX_QUOTE_DIFFERS,
                                         .name = "quotes",
                                         .look_at_place = look_at_place},
                                .search.view = call->unmasked};

    return web_inbox_scan(&quotes.scan, inbox);
}
