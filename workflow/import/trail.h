/* SPDX-License-Identifier: Apache-2.0 */
/*
 * trail.h - a row of a removed check may change step by step. So it leaves a
 * trail: a mark for each new address or wording, by which the next row is
 * doubtful, too.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_TRAIL_H
#define ASSAY_WORKFLOW_IMPORT_TRAIL_H

#include "job.h"

/* Whether an earlier row with the same key has left a mark. */
bool import_trail_has(struct import_job *job, const struct import_entry *entry,
                      enum import_key shared);

/* A change to the row of a removed check is told by one import only. */
void import_trail_tell_once(struct import_job *job, struct import_entry *entry);

/* For a row that is not signed. */
void import_trail_mark(struct import_job *job, const struct import_entry *entry,
                       const struct import_marker *marker);

#endif
