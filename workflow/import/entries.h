/* SPDX-License-Identifier: Apache-2.0 */
/*
 * entries.h - makes a check of each row: whose it is, its rating, and whether
 * records can hold it.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_ENTRIES_H
#define ASSAY_WORKFLOW_IMPORT_ENTRIES_H

#include "formatting.h"

/* Makes the job's entries. profile is that of the team that signs. */
void import_entries_make(struct import_job *job,
                         const struct assay_profile *profile,
                         const struct import_formatting *formatting);

/* Refuses an entry that is to be written, if its records would lack something
 * or be too large. */
void import_entries_check(struct import_job *job, struct import_entry *entry);

#endif
