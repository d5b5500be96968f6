/* SPDX-License-Identifier: Apache-2.0 */
/*
 * dependents.h - the records that should go with one that is withdrawn or
 * erased. Only records of its own team belong to a record. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_DEPENDENTS_H
#define ASSAY_STORE_TRANSFER_DEPENDENTS_H

#include "../view.h"
#include "lsn_set.h"

enum store_dependents {
    /* Other captures of a captured page: its archive, its picture. */
    STORE_DEPENDENTS_COPIES,
    /* Also all replies, and the sources and captures that nothing else uses. */
    STORE_DEPENDENTS_ALL
};

/* Fills an empty set with the record, first, and with what belongs to it.
 * ASSAY_E_NOT_FOUND, ASSAY_E_NOMEM and the view's errors. */
ASSAY_MUST_CHECK
enum assay_err store_dependents_gather(struct store_view *view,
                                       const struct assay_id *id,
                                       enum store_dependents which,
                                       struct store_lsn_set *set);

#endif
