/* SPDX-License-Identifier: Apache-2.0 */
/*
 * losses.h - the speaker, sources and appearances that were signed from a page,
 * and that the page no longer has.
 *
 * A correction is signed with a new copy of the page while a removal still
 * waits. So the copies of earlier versions are searched, too.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_LOSSES_H
#define ASSAY_WORKFLOW_IMPORT_LOSSES_H

#include "job.h"

/* Lists them in the row's difference. review is what the check in job->held was
 * signed from. The row gets the check's appearances and the page's new ones. */
void import_losses_find(struct import_job *job, struct import_entry *entry,
                        const struct import_entry *review);

/* Takes the lost speaker and appearances out of the row's claim. */
void import_losses_apply(struct import_job *job, struct import_entry *entry);

/* The code of their question. Signing the rest of the row doesn't change it. */
uint32_t import_losses_code(const struct import_entry *entry);

#endif
