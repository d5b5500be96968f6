/* SPDX-License-Identifier: Apache-2.0 */
/*
 * differences.h - how a review differs from the check that pairing.h has found.
 *
 * There are three versions: today's page, the saved copy that was signed, and
 * the check in the ledger. Only what has changed between the first two is news
 * (page_edits.h). So what people have added or corrected by hand stays, and a
 * better reader of pages changes nothing, since it reads both. Without a copy,
 * the page is compared like a row of a sheet, and nothing counts as removed.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_DIFFERENCES_H
#define ASSAY_WORKFLOW_IMPORT_DIFFERENCES_H

#include "job.h"

/* "moved" */
const char *import_difference_name(const struct import_entry *entry);

/* Takes from the check in job->held all that the page has not changed. */
void import_difference_keep_edits(struct import_job *job,
                                  struct import_entry *entry);

/* Gives a paired row its status and its difference. */
void import_difference_find(struct import_job *job, struct store_view *view,
                            struct import_entry *entry,
                            const struct import_known *known);

/* Asks about removals, and about checks that are back. A correction or a move
 * never waits for a removal in the same article. */
void import_differences_doubt(struct import_job *job);

#endif
