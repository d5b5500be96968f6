/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unsettled.h - what the versions of a desk's checks leave for people to decide
 * (RECORDS 12.13). Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_UNSETTLED_H
#define ASSAY_STORE_PUBLIC_UNSETTLED_H

#include "../view.h"
#include "protocol/buffer.h"

enum store_unsettled_cause {
    /* The last of a row of overtaken edits, or a stale draft. */
    STORE_UNSETTLED_OVERTAKEN,
    STORE_UNSETTLED_RETRACTED, /* The same, and no version is current. */
    STORE_UNSETTLED_REMOVED,   /* A draft whose claim was withdrawn. */
    STORE_UNSETTLED_SET_ASIDE, /* A wording without a verdict. */
    STORE_UNSETTLED_CONCURRENT
};

struct store_unsettled {
    enum store_unsettled_cause cause;
    struct assay_id claim; /* The check's current wording. */
    struct assay_id id;    /* The version or wording. */
    uint64_t kind;
    uint64_t lsn;
    /* The version that an overtaken edit began from, or a second concurrent
     * one; else zeros. */
    struct assay_id other;
};

/* Fills an empty array for some teams: by cause, then by check. Time is linear
 * in the edits, once ../desk/stale_causes.h has its memo. */
ASSAY_MUST_CHECK
enum assay_err store_unsettled_list(struct store_view *view,
                                    const struct assay_id *teams,
                                    size_t team_count,
                                    struct assay_buffer *items);

/* Finds the version that an overtaken or stale edit began from, or its
 * blacked-out copy. ASSAY_E_NOT_FOUND for a first verdict. */
ASSAY_MUST_CHECK
enum assay_err store_unsettled_began_from(struct store_view *view,
                                          const struct assay_record *edit,
                                          struct assay_id *from_out);

/* "overtaken", "set-aside" and so on; static and stable. */
const char *store_unsettled_name(enum store_unsettled_cause cause);

#endif
