/* SPDX-License-Identifier: Apache-2.0 */
/*
 * losses.h - the speaker, sources and appearances that were signed from a page,
 * and that the page no longer has.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_LOSSES_H
#define ASSAY_WORKFLOW_IMPORT_LOSSES_H

#include "job.h"

/* Lists them in the row's difference. review is what the check in job->held was
 * signed from. The row gets the appearances that its claim is to have; true if
 * one is lost. */
bool import_losses_find(struct import_job *job, struct import_entry *entry,
                        const struct import_entry *review);

#endif
