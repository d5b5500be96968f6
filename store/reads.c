/* SPDX-License-Identifier: Apache-2.0 */
#include "reads.h"

#include "internal.h"

static _Thread_local struct store_reads *current;

void store_reads_use(struct store_reads *reads)
{
    current = reads;
}

bool store_reads_are_over_budget(const struct store_reads *reads)
{
    return reads->budget > 0 && reads->count > reads->budget;
}

const atomic_bool *store_reads_cancellation(void)
{
    return current != NULL ? current->is_cancelled : NULL;
}

struct store_reads *store_reads_current(void)
{
    return current;
}

enum assay_err store_reads_count(struct store_view *view)
{
    struct store_reads *reads = current;

    if (reads == NULL) {
        return ASSAY_OK;
    }
    reads->count++;
    if (store_reads_are_over_budget(reads) ||
        (reads->is_cancelled != NULL && *reads->is_cancelled)) {
        return store_reads_note(view, ASSAY_E_STOPPED);
    }
    return ASSAY_OK;
}

void store_reads_keep_err(struct store_view *view, enum assay_err err)
{
    if (view != NULL && view->is_doubted) {
        return;
    }
    if (view != NULL && store_view_err(view) == ASSAY_OK) {
        store_view_root(view)->err = err;
    }
    if (current != NULL && current->err == ASSAY_OK) {
        current->err = err;
    }
}

enum assay_err store_reads_err(struct store_view *view)
{
    const enum assay_err err = store_view_err(view);

    return err == ASSAY_OK && current != NULL ? current->err : err;
}

void store_reads_note_commit(void)
{
    if (current != NULL) {
        current->has_committed = true;
    }
}

void store_reads_note_bad_signature(void)
{
    if (current != NULL) {
        current->has_bad_signature = true;
    }
}

void store_reads_spare_verdicts(void)
{
    struct store_reads *reads = store_reads_current();

    if (reads != NULL) {
        reads->spares_verdicts = true;
    }
}

void store_reads_note_damaged(const struct store_damaged *damaged)
{
    struct store_reads *reads = store_reads_current();

    if (reads != NULL) {
        store_damaged_merge(&reads->damaged, damaged);
    }
}
