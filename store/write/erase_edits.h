/* SPDX-License-Identifier: Apache-2.0 */
/*
 * erase_edits.h - a minor edit repeats nearly all the words of its earlier
 * version. So an operator's order to erase all of a check also erases such
 * edits when they arrive. Not installed.
 */
#ifndef ASSAY_STORE_WRITE_ERASE_EDITS_H
#define ASSAY_STORE_WRITE_ERASE_EDITS_H

#include "batch.h"

/* Gives a record that has just been stored an order of its own, if it is such
 * an edit. The batch's errors. */
ASSAY_MUST_CHECK
enum assay_err store_erase_if_edit(struct store_batch *batch,
                                   const struct assay_record *record);

#endif
