/* SPDX-License-Identifier: Apache-2.0 */
/*
 * undone.h - checks whose import was taken back, and that a row doesn't
 * sign again without an answer. The job's table has the memory.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_UNDONE_H
#define ASSAY_WORKFLOW_IMPORT_UNDONE_H

#include "job.h"

/* Notes the check in job->held. */
void import_undone_add(struct import_job *job);

/* The LSN of such a check that the row would sign again; or 0. Uses
 * job->held. */
uint64_t import_undone_find(struct import_job *job,
                            const struct import_entry *entry);

#endif
