/* SPDX-License-Identifier: Apache-2.0 */
/*
 * known.h - what a desk has blacked out in a check, or in the material that the
 * check quotes, as arrays of phrases (formats/quote/phrases.h). Failures are
 * those of the arrays.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_KNOWN_H
#define ASSAY_WORKFLOW_BLACKOUT_KNOWN_H

#include "same_file.h"
#include "store/fact_check/wordings.h"

/* Set the first group of members. A batch may have many records of one check,
 * and many checks of one chat, so the rest is kept for the next load. */
struct blackout_known {
    struct store_view *view;
    bool wants_material;

    struct assay_id team;
    struct store_wordings wordings;
    struct assay_buffer phrases; /* Of the check, and of the same files. */
    /* The check has private material or a local file. No hash tells a later
     * export of a chat from another chat, so all the team's phrases count. */
    bool is_private;
    bool has_all;
    struct assay_buffer all;
    struct blackout_same_file same;
};

/* Loads the phrases for a file, or for the check that a record is part of. */
void blackout_known_load(struct blackout_known *known,
                         const struct assay_id *team,
                         const struct store_row *row);

/* Passes a failure on to the result. */
void blackout_known_clear_for(struct blackout_known *known,
                              struct assay_buffer *result);

/* Adds what a team has blacked out in the check of a record. */
void blackout_phrases_of(struct store_view *view, const struct assay_id *team,
                         const struct store_row *row,
                         struct assay_buffer *phrases);

/* Adds a text with a bar for each of those phrases; a store_bar_fn. */
bool blackout_bar_known(struct store_view *view, const struct assay_id *team,
                        const struct store_row *row, struct assay_bytes text,
                        struct assay_buffer *out);

#endif
