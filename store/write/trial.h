/* SPDX-License-Identifier: Apache-2.0 */
/*
 * trial.h - looks at what a batch would make of the ledger. Not installed.
 */
#ifndef ASSAY_STORE_WRITE_TRIAL_H
#define ASSAY_STORE_WRITE_TRIAL_H

#include "batch.h"

/* Makes a batch one that can only be aborted. It touches no file, and
 * store_author_write needs only the public half of a secret in it. */
void store_trial_mark(struct store_batch *batch);
bool store_trial_is_marked(const struct store_batch *batch);

/* The ledger without the batch, and as its commit would leave it. */
struct store_trial {
    struct store_view *before;
    struct store_view *after;
};

/* Begins both views. End them, in any case, before anything else is done with
 * the batch. Errors are those of store_batch_commit and store_view_begin. */
ASSAY_MUST_CHECK
enum assay_err store_trial_begin(struct store_batch *batch,
                                 struct store_trial *trial_out);
void store_trial_end(struct store_trial *trial);

#endif
