/* SPDX-License-Identifier: Apache-2.0 */
/*
 * belongings.h - the records that should go with one that is withdrawn or
 * erased. Only records of its own team belong to a record. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_BELONGINGS_H
#define ASSAY_STORE_TRANSFER_BELONGINGS_H

#include "../view.h"
#include "lsn_set.h"

enum store_belongings {
    /* Other captures of a captured page: its archive, its picture. */
    STORE_BELONGINGS_COPIES,
    /* Also all replies, and the sources and captures that nothing else uses. */
    STORE_BELONGINGS_ALL
};

/* Fills an empty set with the record, first, and with what belongs to it.
 * ASSAY_E_NOT_FOUND, ASSAY_E_NOMEM and the view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_belongings_gather(struct store_view *view,
                                       const struct assay_id *id,
                                       enum store_belongings which,
                                       struct store_lsn_set *set);

#endif
