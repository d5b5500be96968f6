/* SPDX-License-Identifier: Apache-2.0 */
/*
 * losses.h - the speaker, sources and appearances that were signed from a row,
 * and that the row no longer has. They go only after an answer, and the rest of
 * the row doesn't wait for that. A column that is missing has lost nothing.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_LOSSES_H
#define ASSAY_WORKFLOW_IMPORT_LOSSES_H

#include "job.h"

/* Whether the row drops places without a question, as a minor edit. It must
 * still have some, and be from the file that the check came from. */
bool import_losses_drops_places(const struct import_job *job,
                                const struct import_entry *entry);

/* Lists them in the row's difference. The check is in job->held. */
void import_losses_find(struct import_job *job, struct import_entry *entry);

/* Takes the lost speaker and appearances out of the row's claim. */
void import_losses_apply(struct import_job *job, struct import_entry *entry);

/* Asks about those of the rows that are written. */
void import_losses_ask(struct import_job *job);

/* A code of the row's cells and losses. */
uint32_t import_losses_row_code(const struct import_entry *entry);

/* Whether the map says to keep what a row has lost. */
bool import_losses_are_declined(struct import_job *job,
                                const struct import_entry *entry);

#endif
