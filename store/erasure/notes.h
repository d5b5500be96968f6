/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notes.h - what a list of erasures carries besides: the import marks of erased
 * checks, what is hidden or omitted, and what is no longer released. A note is
 * an entry that orders nothing. Not installed.
 */
#ifndef ASSAY_STORE_ERASURE_NOTES_H
#define ASSAY_STORE_ERASURE_NOTES_H

#include "../write/batch.h"
#include "list.h"

static inline bool store_erasures_is_note(const struct store_erased *entry)
{
    return entry->order == STORE_ORDER_NONE && !entry->has_by;
}

/* Adds the note, if there is one, for an entry of the table local with its tag.
 * The caller leaves out the marks of checks that are not erased. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_add_local(struct store_erasures *list,
                                        struct assay_bytes key,
                                        struct assay_bytes value);

/* Adds the notes that the folder of erasures, the list of what is hidden, or an
 * exported list carries. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_add_notes(struct store_erasures *list,
                                        struct store_view *view,
                                        enum store_carrier carrier);

/* Follows a note, unless this ledger has decided otherwise since. */
ASSAY_MUST_CHECK
enum assay_err store_erasures_take_note(struct store_batch *batch,
                                        const struct store_erased *note);

/* Whether the value of an import mark names an erased record. */
bool store_erasures_has_mark(struct store_view *view, struct assay_bytes mark);

#endif
