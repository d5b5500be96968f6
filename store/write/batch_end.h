/* SPDX-License-Identifier: Apache-2.0 */
/*
 * batch_end.h - ends a batch according to how its work went. Not installed.
 */
#ifndef ASSAY_STORE_WRITE_BATCH_END_H
#define ASSAY_STORE_WRITE_BATCH_END_H

#include "batch.h"

/* Commits if err is ASSAY_OK. Otherwise aborts the batch, which may be NULL,
 * and returns err. */
ASSAY_MUST_CHECK
static inline enum assay_err store_batch_end(struct store_batch *batch,
                                             enum assay_err err)
{
    if (err == ASSAY_OK) {
        return store_batch_commit(batch);
    }
    store_batch_abort(batch);
    return err;
}

#endif
