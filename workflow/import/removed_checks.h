/* SPDX-License-Identifier: Apache-2.0 */
/*
 * removed_checks.h - keeps a row from bringing back a check that is taken down,
 * hidden, erased or blacked out, also in other words. Errors go to the job's
 * table.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_REMOVED_CHECKS_H
#define ASSAY_WORKFLOW_IMPORT_REMOVED_CHECKS_H

#include "job.h"

/* Notes the articles that the team's retractions have erased. */
void import_removed_begin(struct import_job *job);

/* Notes the team's check in job->held if it is taken down, hidden or blacked
 * out, and returns which. known is NULL for a check of an import that was taken
 * back. */
unsigned import_removed_note(struct import_job *job,
                             struct import_known *known);

/* The text with a bar for all words that the team has blacked out. */
struct assay_bytes import_removed_bar(struct import_job *job,
                                      struct assay_bytes text);

/* If the check in job->held had a black-out, the row gets its bars, and loses
 * the links and topics with those words. So the two can be compared. */
void import_removed_bar_row(struct import_job *job, struct import_entry *entry);

/* Keeps out a row that would be written, or gives it its obstacle. */
void import_removed_check_row(struct import_job *job,
                              struct import_entry *entry);

/* Damaged letters can hide removed words from any search. So if the row's check
 * has lost words or is covered, the row gets its obstacle, and this is true. */
bool import_removed_block_damaged(struct import_job *job,
                                  struct import_entry *entry);

#endif
