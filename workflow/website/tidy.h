/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tidy.h - what goes from DIR/websites (website.h). The calling thread must
 * have no view or batch open, and the process must not be visiting. Nothing is
 * done if the folder is missing. Errors are those of website.h.
 */
#ifndef ASSAY_WORKFLOW_WEBSITE_TIDY_H
#define ASSAY_WORKFLOW_WEBSITE_TIDY_H

#include "protocol/buffer.h"
#include "store/ledger.h"

/*
 * Finishes a team's erasures. Its websites forget the copy of a spreadsheet,
 * and each address that was read and that no record has any longer, with its
 * pending page. Loads SQLite only after an erasure.
 */
ASSAY_MUST_CHECK enum assay_err website_wipe(struct store_ledger *ledger);

/* Removes the state and the pending pages of addresses that nobody has opened
 * for 90 days, and of teams that are no longer its own. */
ASSAY_MUST_CHECK
enum assay_err website_prune(struct store_ledger *ledger, uint64_t now_s);

/* The bytes that a team's visits keep and that no record has: pending and
 * replaced pages, and spreadsheets. Leaves out a state that can't be read. */
uint64_t website_unsigned_size(struct store_ledger *ledger,
                               const struct assay_id *team);

/* Adds the store_url_key of each page that a team's visits have found to be
 * gone, and not moved. Leaves out a state that can't be read. A view may be
 * open. */
void website_list_gone(struct store_ledger *ledger, const struct assay_id *team,
                       struct assay_buffer *keys);

/* For the first visit: earlier erasures have left nothing in its state. */
struct website;
void website_note_erasures(struct website *site);

#endif
