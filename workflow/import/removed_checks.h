/* SPDX-License-Identifier: Apache-2.0 */
/*
 * removed_checks.h - keeps out the rows that would bring back a check that is
 * taken down, hidden, erased or blacked out, also in other words. Errors go to
 * the job's table.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_REMOVED_CHECKS_H
#define ASSAY_WORKFLOW_IMPORT_REMOVED_CHECKS_H

#include "job.h"

/* Notes the articles that the team's retractions have erased. The job's room
 * borrows the view while the plan is made. */
void import_removed_begin(struct import_job *job, struct store_view *view);

/* Notes the team's check in job->held if it is taken down, hidden or blacked
 * out, and returns which. known is NULL for a check of an import that was taken
 * back. */
unsigned import_removed_note(struct import_job *job,
                             const struct import_known *known);

/* Looks at a row that would be written. */
void import_removed_keep_out(struct import_job *job,
                             struct import_entry *entry);

#endif
