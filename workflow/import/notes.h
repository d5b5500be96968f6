/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notes.h - the note that tells readers why a check has changed. It comes from
 * the map, or is new in an article's markup. Without one, no cause is stated.
 * The check is in job->held.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_NOTES_H
#define ASSAY_WORKFLOW_IMPORT_NOTES_H

#include "job.h"

/* Whether the article has a note that readers have not had. */
bool import_notes_are_new(struct import_job *job,
                          const struct import_entry *entry);

/* Sets the note of the row's difference. */
void import_notes_choose(struct import_job *job, struct import_entry *entry);

#endif
