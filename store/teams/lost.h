/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lost.h - the logs that have lost records to damage. Their teams are followed
 * until the records are back, trusted or not. Not installed.
 */
#ifndef ASSAY_STORE_TEAMS_LOST_H
#define ASSAY_STORE_TEAMS_LOST_H

#include "../view.h"

struct store_lost_log {
    struct assay_id grant;
    struct assay_id team;
    uint64_t record_count; /* Before the damage. */
};

/* Reads an entry of the table local, without its tag. False if it is damaged.
 */
bool store_lost_read(struct assay_bytes key, struct assay_bytes value,
                     struct store_lost_log *log_out);

/* Notes a log in the view of a batch, if it has fewer records now. */
ASSAY_MUST_CHECK
enum assay_err store_lost_note(struct store_view *view,
                               const struct store_lost_log *log);

/* Moves on to the next log that still lacks records; begin with zeros.
 * ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err store_lost_next(struct store_view *view,
                               struct store_lost_log *log);

/* Removes the notes on a team's logs, in the view of a batch. */
ASSAY_MUST_CHECK
enum assay_err store_lost_forget(struct store_view *view,
                                 const struct assay_id *team);

#endif
