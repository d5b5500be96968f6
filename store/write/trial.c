/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A record's id doesn't depend on its signature. So a dry run can make the real
 * write without a signing key.
 */
#include "trial.h"

#include "batch_internal.h"

#include <stdlib.h>

static bool picks_all(void *context, const struct store_row *row)
{
    (void)context;
    (void)row;
    return true;
}

void store_trial_mark(struct store_batch *batch)
{
    batch->is_trial = true;
}

bool store_trial_is_marked(const struct store_batch *batch)
{
    return batch->is_trial;
}

enum assay_err store_trial_begin(struct store_batch *batch,
                                 struct store_trial *trial_out)
{
    struct store_ledger *ledger = batch->view.ledger;
    enum assay_err err = store_erase_follow(batch);

    *trial_out = (struct store_trial){NULL, NULL};
    if (err == ASSAY_OK) {
        batch->request_count = 0;
        err = store_batch_logs_write(batch);
    }
    /* Nobody else can write, so the map stays as it is. */
    if (err == ASSAY_OK) {
        err = store_view_begin(ledger, STORE_NOW, &trial_out->before);
    }
    if (err != ASSAY_OK) {
        return err;
    }
    struct store_view *after = malloc(sizeof(*after));
    if (after == NULL) {
        return ASSAY_E_NOMEM;
    }
    /* A view with a mask borrows its transaction. */
    store_view_over(after, ledger, batch->view.txn, batch->view.last_lsn);
    after->mask.picks = picks_all;
    after->is_trial = true;
    trial_out->after = after;
    return ASSAY_OK;
}

void store_trial_end(struct store_trial *trial)
{
    store_view_end(trial->after);
    store_view_end(trial->before);
    *trial = (struct store_trial){NULL, NULL};
}
