/* SPDX-License-Identifier: Apache-2.0 */
/*
 * losses.h - what a repair could not save, kept so that it can be fetched and
 * recognised. Not installed.
 */
#ifndef ASSAY_STORE_INTEGRITY_LOSSES_H
#define ASSAY_STORE_INTEGRITY_LOSSES_H

#include "../view.h"
#include "integrity.h"
#include "page_reader.h"

/* Adds a loss to the list of a repair. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_losses_add(struct store_repaired *repaired,
                                const struct store_loss *loss);

/* Notes the log of a record that verifies and was left out (teams/lost.h). */
ASSAY_MUST_CHECK
enum assay_err store_losses_note_record(struct store_view *view,
                                        const struct assay_record *record);

/* Notes each log that had more records in the old database than in the view. */
ASSAY_MUST_CHECK
enum assay_err store_losses_note_logs(struct store_view *view,
                                      struct store_reader *old);

/* Whether the ledger has the record, or its text, again. */
bool store_loss_is_back(struct store_view *view, const struct store_loss *loss);

/* Counts the records of an earlier copy of the ledger that the view lacks, or
 * whose text it lacks without having erased it. */
ASSAY_MUST_CHECK
enum assay_err store_losses_count(struct store_view *view,
                                  struct store_ledger *earlier,
                                  uint64_t *count_out);

#endif
