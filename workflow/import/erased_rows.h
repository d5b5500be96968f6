/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erased_rows.h - whether the row of an erased or blacked-out check has
 * changed. It stays out either way, but only a change is worth a report.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_ERASED_ROWS_H
#define ASSAY_WORKFLOW_IMPORT_ERASED_ROWS_H

#include "job.h"

/* For the erased version in job->held.row, as import_known_is_erased leaves it.
 * Without a blacked-out copy, nothing is left to differ from. */
bool import_erased_row_is_old(struct import_job *job, struct store_view *view,
                              const struct import_entry *entry);

#endif
