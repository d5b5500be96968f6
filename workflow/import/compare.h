/* SPDX-License-Identifier: Apache-2.0 */
/*
 * compare.h - makes an edit of the fields that a row has changed, and says
 * what kind of difference that is. Each other field stays as readers have it.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_COMPARE_H
#define ASSAY_WORKFLOW_IMPORT_COMPARE_H

#include "job.h"

/* For a row of a check that was withdrawn, erased or corrected here. Only a
 * file's row with something new is told of. */
void import_compare_keep_out(struct import_job *job,
                             struct import_entry *entry);

/* Finds the version that a paired row would replace, and what has changed. */
void import_compare_begin(struct import_job *job, struct import_entry *entry);

/* The details that the row adds to the claim in job->held, if it changes
 * nothing else. */
unsigned import_compare_additions(const struct import_job *job,
                                  const struct import_entry *entry);

/* Once conflicts are settled: gives the row its status, and the whole check as
 * it would be signed. */
void import_compare_decide(struct import_job *job, struct import_entry *entry);

/* Notes what the check in job->held says, to show it beside the row. */
void import_compare_keep_earlier(struct import_job *job,
                                 struct import_entry *entry);

#endif
