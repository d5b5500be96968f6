/* SPDX-License-Identifier: Apache-2.0 */
/*
 * inbox_scan.h - items about the desk's published records that are found by
 * reading them all.
 *
 * That takes long, so each record is looked at once. A memo has the last such
 * record, and those that have the fault or still may. Each call goes on from
 * there within a budget, and lists those of the memo that readers get.
 */
#ifndef ASSAY_WEB_DESK_INBOX_SCAN_H
#define ASSAY_WEB_DESK_INBOX_SCAN_H

#include "inbox.h"
#include "protocol/kinds/claim.h"
#include "protocol/kinds/source.h"

enum web_inbox_finding {
    WEB_INBOX_IS_FINE,
    WEB_INBOX_HAS_FAULT,
    WEB_INBOX_IS_UNKNOWN /* For now. */
};

struct web_inbox_scan {
    struct web_desk_call *call;
    enum web_inbox_kind kind;
    const char *name; /* Of the memo; at most 16 bytes. */
    /* For each place of a claim or source. */
    enum web_inbox_finding (*look_at_place)(struct web_inbox_scan *scan,
                                            const struct assay_place *place);
    /* For the body of each claim, source and verdict. May be NULL. */
    bool (*has_fault)(struct web_inbox_scan *scan,
                      const struct assay_record *record);
    uint64_t read_len; /* Add the size of each saved file that is read. */
};

ASSAY_MUST_CHECK
enum assay_err web_inbox_scan(struct web_inbox_scan *scan,
                              struct web_inbox *inbox);

#endif
