/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edit_again.h - applies a stale draft or an overtaken edit to the version that
 * readers have now (RECORDS 12.13 and 12.14). It is an ordinary edit: from the
 * version that its author had, to what they made of it. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_EDIT_AGAIN_H
#define ASSAY_STORE_ACTS_EDIT_AGAIN_H

#include "../desk/stale_draft.h"
#include "edit.h"
#include "system/arena.h"

/* Adds a text to a buffer, with a bar for the words that a team has blacked out
 * in the check of a record. False if the ledger knows of no such words. */
typedef bool (*store_bar_fn)(struct store_view *view,
                             const struct assay_id *team,
                             const struct store_row *row,
                             struct assay_bytes text, struct assay_buffer *out);

/* Begin with zeros and bar, don't copy it, and clear it in any case. */
struct store_again {
    /* It has the overtaken edit's cause and note, which the caller may replace.
     * Only an update or a correction brings back a retracted verdict. */
    struct store_edit edit;
    store_bar_fn bar;
    bool knows_words;   /* What bar has answered. */
    struct assay_id id; /* A verdict; or a wording or source without one. */
    enum store_missed missed; /* Nothing, unless it is a draft. */
    struct assay_id from;
    struct store_edited_verdict verdict;
    struct store_edited_claim wording;
    struct assay_buffer note;
    struct assay_buffer cites;
    struct assay_buffer sources; /* Of struct store_source_edit. */
    struct system_arena bodies;  /* Of those sources. */
    struct store_evidence evidence;
};

/* Reads the edit into copies. The act may be one that only reads. */
void store_again_read(struct store_act *act, const struct assay_id *id,
                      struct store_again *again);

/* Makes the edit, and retracts the overtaken one if the member may. If the
 * check has the changes already, the outcome is only that retraction. */
void store_again_apply(struct store_act *act, struct store_again *again);

void store_again_clear(struct store_again *again);

#endif
