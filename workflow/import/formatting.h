/* SPDX-License-Identifier: Apache-2.0 */
/*
 * formatting.h - asks about a workbook's hidden rows and struck-out words.
 *
 * A row with struck-out words has two readings, with and without them. The
 * answer chooses one; while it is open, the row is shown without them. But an
 * earlier import may have signed the other reading, and such a row must neither
 * be asked about nor change. So a trial plan, made with the other reading of
 * every row, first finds those that the ledger has.
 *
 * A question's code covers all hidden or all struck rows of the file, signed or
 * not. So it stays the same after the import, and changes with any further row.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_FORMATTING_H
#define ASSAY_WORKFLOW_IMPORT_FORMATTING_H

#include "job.h"

/* Starts as zeros. */
struct import_formatting {
    bool is_trial;
    bool *has_other_reading; /* For each row, after the trial. */
};

bool import_formatting_needs_trial(const struct import_job *job);

/* Gives each new entry its row, in the reading that counts, and its questions.
 * Skips those that an answer leaves out. */
void import_formatting_ask(struct import_job *job,
                           const struct import_formatting *formatting);

/* Learns from the trial's plan, and resets the job. */
void import_formatting_end_trial(struct import_job *job,
                                 struct import_formatting *formatting);

/* Adds a remark on the struck-out words of a row that waits, or that the ledger
 * has with them. */
void import_formatting_note(struct import_job *job, struct import_entry *entry);

#endif
