/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desk_records.h - which records make a desk's file. Errors are the view's and
 * ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_DESK_RECORDS_H
#define ASSAY_STORE_TRANSFER_DESK_RECORDS_H

#include "../lsn_set.h"
#include "../view.h"

/* Adds to an empty set all of the desk's records, the public records that bear
 * on them, and the founding records of the teams that it works with. */
ASSAY_MUST_CHECK
enum assay_err store_desk_records_gather(struct store_view *view,
                                         const struct assay_id *desk,
                                         struct store_lsn_set *evidence);

/* Takes the body out of a row unless it is public or the desk's own. */
ASSAY_MUST_CHECK
enum assay_err store_desk_records_gate(struct store_view *view,
                                       const struct assay_id *desk,
                                       struct store_row *row);

#endif
