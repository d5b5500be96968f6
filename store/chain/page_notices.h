/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_notices.h - the notices about a page that are in force (RECORDS 9.8).
 * Not installed.
 *
 * A notice names no source. The ledger lists notices by their page's key, and
 * whoever reads a source looks its address up. So a notice reaches later checks
 * as well, and its withdrawal leaves nothing to undo.
 */
#ifndef ASSAY_STORE_CHAIN_PAGE_NOTICES_H
#define ASSAY_STORE_CHAIN_PAGE_NOTICES_H

#include "../lists.h"
#include "item.h"
#include "protocol/kinds/page_notice.h"

/* A notice beside a source. */
struct store_page_notice {
    struct store_item item;
    struct assay_page_notice said;
    const struct store_page_notice *next; /* An older one; or NULL. */
};

/* Begin it with store_page_notices_of, and don't copy it after that. */
struct store_page_notices {
    struct store_view *view;
    struct assay_id keys[2];
    size_t key_count;
    struct assay_id addresses[2]; /* Their post keys. */
    uint64_t lsn;
    /* The caller may set these. */
    bool takes_drafts;
    bool takes_past; /* Those that are not in force, and still have words. */

    /* The last that was found: */
    struct store_row row;
    struct store_page_notice found;
    bool is_past;
};

/* A source may give one address, and its saved copy another. Either may be
 * none. */
struct store_page_notices store_page_notices_of(struct store_view *view,
                                                struct assay_bytes url,
                                                struct assay_bytes other_url);

/* The same for a record. It finds none unless that is a source. */
struct store_page_notices
store_page_notices_on(struct store_view *view,
                      const struct assay_record *source);

/* Moves to the next notice, of any team, that is in force. ASSAY_E_NOT_FOUND at
 * the end. */
ASSAY_MUST_CHECK
enum assay_err store_page_notices_next(struct store_page_notices *search);

/* Whether a notice is about the page at an address. */
bool store_page_notice_is_about(const struct assay_page_notice *said,
                                struct assay_bytes url);

/* Whether the ledger has any. If not, the first one changes what was read. */
bool store_page_notices_exist(struct store_view *view);

/* Moves a row from an adopted notice to its original. ASSAY_E_NOT_FOUND if it
 * has none, or the ledger lacks that. */
ASSAY_MUST_CHECK
enum assay_err store_page_notice_original(struct store_view *view,
                                          struct store_row *row,
                                          struct store_item *original_out);

/* "original-corrected" or "original-withdrawn" if a notice is adopted from one
 * that is no longer in force; else NULL. */
const char *store_page_notice_outdated(struct store_view *view,
                                       struct store_row notice);

/* The first of a notice's versions that has told of its event. */
struct assay_id store_page_notice_first(struct store_view *view,
                                        const struct store_page_notice *notice);

#endif
