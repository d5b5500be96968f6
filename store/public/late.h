/* SPDX-License-Identifier: Apache-2.0 */
/*
 * late.h - the records that a removal had not seen, and that nobody has let out
 * since (RECORDS 15.5). Rooms withhold them through cover.h. Failures are noted
 * in the visibility. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_LATE_H
#define ASSAY_STORE_PUBLIC_LATE_H

#include "visibility.h"

/* Both can hold at once. */
struct store_late {
    bool needs_editor;      /* It is late for a signed removal. */
    bool needs_operator;    /* It is late for an order to erase all of: */
    struct assay_id erased; /* this wording, */
    uint64_t erased_s;      /* given at this time. */
};

/* False only if no team has a signed removal. */
bool store_late_is_possible(struct store_visibility *visibility);

/* Judges the record itself, not what it is on. */
struct store_late store_late_find(struct store_visibility *visibility,
                                  const struct assay_record *record);

/* The same for a claim, which need not be held. */
struct store_late store_late_find_claim(struct store_visibility *visibility,
                                        const struct assay_id *claim);

#endif
