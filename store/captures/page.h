/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page.h - a capture in memory, with the text that a reader sees. Not
 * installed.
 */
#ifndef ASSAY_STORE_CAPTURES_PAGE_H
#define ASSAY_STORE_CAPTURES_PAGE_H

#include "cache.h"
#include "protocol/kinds/capture.h"
#include "protocol/rules/sighting.h"

struct store_page {
    struct assay_page page;   /* Borrows its media type from the capture. */
    struct assay_buffer kept; /* The text, then its root. */
};

/* Reads the bytes, and their text if the media type has one. Video and sound
 * are checked, but not read. ASSAY_E_NOT_FOUND, ASSAY_E_CORRUPT, ASSAY_E_NOMEM,
 * ASSAY_E_REMOTE. */
ASSAY_MUST_CHECK
enum assay_err store_page_open(struct store_ledger *ledger,
                               const struct assay_capture *capture,
                               struct store_page *page_out);
void store_page_close(struct store_page *page);

/* Where the cache keeps an answer about a quote; what names the question. */
struct store_cache_slot store_page_slot(struct store_ledger *ledger,
                                        const char *what,
                                        const struct assay_capture *capture,
                                        const struct assay_place *place);

#endif
