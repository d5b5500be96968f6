/* SPDX-License-Identifier: Apache-2.0 */
/*
 * changed_checks.h - a desk's checks that readers no longer get as it published
 * them, because of another desk, a rewording or an upgrade. ../desk/stale.h has
 * those whose sources or basis have changed. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_CHANGED_CHECKS_H
#define ASSAY_STORE_PUBLIC_CHANGED_CHECKS_H

#include "../view.h"
#include "protocol/buffer.h"

enum store_check_change {
    STORE_CHECK_UNCHANGED,
    STORE_CHECK_COPY_WITHHELD, /* It repeats words that were removed. */
    /* Of another desk's claim: */
    STORE_CHECK_WORDS_REMOVED,
    STORE_CHECK_WITHDRAWN,
    STORE_CHECK_REWORDED,
    STORE_CHECK_BLACKED_OUT,
    STORE_CHECK_AWAITED, /* Or of its basis: only a proof of the change is here.
                          */
    /* Also of its own: */
    STORE_CHECK_UNRATED, /* It was reworded, and not rated again. */
    STORE_CHECK_HIDDEN   /* With an earlier wording. */
};

struct store_changed_check {
    uint64_t verdict_lsn;
    struct assay_id wording; /* The claim's newest. */
    enum store_check_change change;
    bool is_desks_claim;
};

/* Adds the changed checks of some teams to an array, the newest verdict first.
 * The view's errors and ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_changed_checks_list(struct store_view *view,
                                         const struct assay_id *teams,
                                         size_t team_count,
                                         struct assay_buffer *checks);

/* "copy-withheld", "words-removed" and so on; static and stable. */
const char *store_check_change_name(enum store_check_change change);

#endif
