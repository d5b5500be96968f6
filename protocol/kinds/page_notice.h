/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_notice.h - the body of a desk's notice about a page (RECORDS 6.5).
 *
 *   { 0: salt, 1: reason, 2: url, 3: event, ? 4: new-url, ? 5: archive,
 *     ? 6: capture }
 */
#ifndef ASSAY_PROTOCOL_KINDS_PAGE_NOTICE_H
#define ASSAY_PROTOCOL_KINDS_PAGE_NOTICE_H

#include "body.h"

enum assay_page_event {
    ASSAY_PAGE_RETRACTED = 1, /* By its publisher, as is the next. */
    ASSAY_PAGE_CORRECTED = 2,
    ASSAY_PAGE_GONE = 3,
    ASSAY_PAGE_MOVED = 4
};

/* Its texts borrow from the body. */
struct assay_page_notice {
    struct assay_bytes reason;
    struct assay_bytes url;
    enum assay_page_event event;
    struct assay_bytes new_url; /* Of a page that has moved, and no other. */
    struct assay_bytes archive; /* May be none. */
    bool has_capture;
    struct assay_id capture; /* It is not in about, so it stays in the desk. */
};

/* Fails as assay_body_check. */
ASSAY_MUST_CHECK
enum assay_err assay_page_notice_read(struct assay_bytes body,
                                      struct assay_page_notice *out,
                                      struct assay_fault *fault_out);

/* False unless the record is a page notice with a well-formed body. */
bool assay_page_notice_of(const struct assay_record *record,
                          struct assay_page_notice *out);

void assay_page_notice_write(const struct assay_page_notice *notice,
                             const uint8_t salt[ASSAY_SALT_SIZE],
                             struct assay_cbor_writer *writer);

/* "retracted", "corrected", "gone" or "moved"; NULL for any other number. */
const char *assay_page_event_name(enum assay_page_event event);

#endif
