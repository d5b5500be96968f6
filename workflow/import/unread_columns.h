/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unread_columns.h - asks before a column with a long text is left out. It may
 * be the reasons, under a name that Assay doesn't know, or private notes. A
 * column that the map names raises no question.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_UNREAD_COLUMNS_H
#define ASSAY_WORKFLOW_IMPORT_UNREAD_COLUMNS_H

#include "job.h"

/* Asks about the rows that have a text in such a column. */
void import_unread_doubt(struct import_job *job,
                         const struct import_group *rows);

#endif
