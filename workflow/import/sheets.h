/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sheets.h - has a person confirm what the columns of a spreadsheet hold. No
 * rule can tell a finding from a rumour, or a checker from a speaker.
 *
 * A sheet is known by the names of its columns of claims and speakers, so
 * choosing another column asks again. Marks (store/desk/imports.h) remember the
 * confirmation for a file, but not for a pipe. Releases up to 0.6.0 left none,
 * so a file that they have imported counts as confirmed.
 *
 * A column that is added later has a question of its own, so the answer on the
 * claims and speakers stays. The map's lines and marks name the earlier
 * columns.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_SHEETS_H
#define ASSAY_WORKFLOW_IMPORT_SHEETS_H

#include "job.h"

/* Asks about the sheet of each row, and about each row of a mixed sheet. The
 * answer drop is for the caller to follow. */
void import_sheets_doubt(struct import_job *job,
                         const struct import_group *rows);

/* Leaves the marks of a row's file. */
void import_sheets_mark(struct import_job *job,
                        const struct import_entry *entry,
                        const struct import_marker *marker);

#endif
