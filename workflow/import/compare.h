/* SPDX-License-Identifier: Apache-2.0 */
/*
 * compare.h - decides on a row that is a known check of our team. That check
 * is in job->held.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_COMPARE_H
#define ASSAY_WORKFLOW_IMPORT_COMPARE_H

#include "change.h"

/* For a version that was withdrawn, erased or corrected here. */
void import_compare_keep_out(struct import_entry *entry);

/* Whether the row is a version that was replaced or withdrawn. job->held may be
 * another check afterwards. */
bool import_compare_is_replaced(struct import_job *job, struct store_view *view,
                                const struct import_entry *entry);

/* Makes the row the check's next version. */
void import_compare_replace(struct import_job *job, struct import_entry *entry,
                            const struct import_known *known,
                            struct import_change change);

/* Gives the row its status, and fills what it lacks. is_strict is as in
 * change.h. If the row is kept out, job->held may be another check afterwards.
 */
void import_compare(struct import_job *job, struct store_view *view,
                    struct import_entry *entry,
                    const struct import_known *known, bool is_strict);

#endif
