/* SPDX-License-Identifier: Apache-2.0 */
/*
 * prove_change.h - the records that show what a team has done to a record of
 * its own. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_PROVE_CHANGE_H
#define ASSAY_STORE_TRANSFER_PROVE_CHANGE_H

#include "../lsn_set.h"
#include "../view.h"

/* Adds a record, its claim, and their other versions and wordings, with the
 * links, sign-offs, retractions and takedowns of the record's team. For any
 * that has fallen, it adds the last good records. No other draft is among them.
 * The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_change_gather(struct store_view *view,
                                   const struct assay_id *id,
                                   struct store_lsn_set *records);

#endif
