/* SPDX-License-Identifier: Apache-2.0 */
/*
 * withheld.h - why readers don't get a record. Several reasons can hold at
 * once, so they are bits. Each takes look-ups, so callers name those that they
 * want. Not installed.
 */
#ifndef ASSAY_STORE_CHAIN_WITHHELD_H
#define ASSAY_STORE_CHAIN_WITHHELD_H

#include "../view.h"

enum store_reason {
    STORE_IS_DRAFT = 1,
    STORE_IS_UNAPPROVED = 2, /* A verdict that lacks sign-offs. */
    STORE_IS_FALLEN = 4,     /* It doesn't stand. */
    STORE_IS_RETRACTED = 8,  /* Also by a black-out. */
    /* These depend on the room; store_visibility_withholds adds them. */
    STORE_IS_TAKEN_DOWN = 16,
    STORE_IS_HIDDEN = 32,
    STORE_IS_LATE = 64
};

#define STORE_IS_COVERED (STORE_IS_TAKEN_DOWN | STORE_IS_HIDDEN | STORE_IS_LATE)

/* Those of the reasons asked for that hold. After a failure, which the view
 * keeps, all of them do. */
unsigned store_why_withheld(struct store_view *view,
                            const struct assay_record *record, unsigned asked);

/* Both are false if id is NULL, or the record is not held. */
bool store_is_draft(struct store_view *view, const struct assay_id *id);
bool store_is_published(struct store_view *view, const struct assay_id *id);

#endif
