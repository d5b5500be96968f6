/* SPDX-License-Identifier: Apache-2.0 */
/*
 * page_edits.h - compares each field of today's page with the saved copy that
 * was signed, and applies the difference to the check in job->held.
 *
 * A field that the page has edited counts as it is now, also if it is empty.
 * Each other field stays as the ledger has it. A rating and its reasons are one
 * field, but a new title alone changes only the title. A verdict keeps a date
 * or a language that its page no longer states, and losses.h has the speakers,
 * sources and appearances that are gone.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_PAGE_EDITS_H
#define ASSAY_WORKFLOW_IMPORT_PAGE_EDITS_H

#include "job.h"

/* Sets entry->edited_fields and the entry's single texts. copy is the same
 * review in the saved copy; if it is NULL, nothing counts as edited. */
void import_page_edits_take(struct import_job *job, struct import_entry *entry,
                            const struct import_entry *copy);

/* The same for its lists, once the row is sure to replace the held check. */
void import_page_edits_take_lists(struct import_job *job,
                                  struct import_entry *entry,
                                  const struct import_entry *copy);

#endif
