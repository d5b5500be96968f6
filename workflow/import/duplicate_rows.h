/* SPDX-License-Identifier: Apache-2.0 */
/*
 * duplicate_rows.h - rows of one file that are the same check.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_DUPLICATE_ROWS_H
#define ASSAY_WORKFLOW_IMPORT_DUPLICATE_ROWS_H

#include "job.h"

/* Leaves at most one row of each check new, whatever order the rows are in: the
 * latest. If the latest rows disagree on the rating, they are refused. */
void import_duplicates_settle(struct import_job *job);

#endif
