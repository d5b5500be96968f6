/* SPDX-License-Identifier: Apache-2.0 */
/*
 * reads.h - watches what one request or command reads of the ledger. Not
 * installed.
 *
 * Much code asks the ledger a question that has only "yes" and "no" as answers,
 * and takes a failed read for "no". So every read reports its error twice: to
 * its view (store_view_err), and to the thread's struct store_reads, which may
 * span many views. Whoever is about to answer, send or commit asks there first,
 * and throws the work away after an error. ASSAY_E_NOT_FOUND is an ordinary
 * answer, and is not kept as an error.
 *
 * The same path ends work that is too long or no longer wanted: every further
 * read then fails with ASSAY_E_STOPPED.
 */
#ifndef ASSAY_STORE_READS_H
#define ASSAY_STORE_READS_H

#include "damaged.h"

#include <stdatomic.h>

/* Begins as zeros, with the first three members if they are wanted. */
struct store_reads {
    uint64_t budget;                 /* The most reads; 0: any number. */
    const atomic_bool *is_cancelled; /* Another thread may set it. */
    bool checks_bodies;   /* In all views but batches; see damaged.h. */
    bool spares_verdicts; /* Their bodies are not checked. */
    struct store_damaged damaged;
    bool has_bad_signature; /* Of a record that is shown with that mark. */
    uint64_t count;
    enum assay_err err; /* The first. */
    bool has_committed; /* Before any error, so that write is sound. */
};

/* Holds for this thread from now on; NULL: nothing does. */
void store_reads_use(struct store_reads *reads);

bool store_reads_are_over_budget(const struct store_reads *reads);

/* The thread's is_cancelled, for work that reads nothing; or NULL. */
const atomic_bool *store_reads_cancellation(void);

/* For work on this thread that shows no verdict's text or rating. */
void store_reads_spare_verdicts(void);

/* Tells this thread of the damaged records that other threads have met. */
void store_reads_note_damaged(const struct store_damaged *damaged);

/* The rest is for the store's own files. */

/* The thread's; or NULL. */
struct store_reads *store_reads_current(void);

/* Counts a read that is about to be made. ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK enum assay_err store_reads_count(struct store_view *view);

/* A view whose rows are being checked expects errors, and keeps none. With NULL
 * only the thread hears of it. */
void store_reads_keep_err(struct store_view *view, enum assay_err err);

/* Notes how a read has ended, and returns that. It is inline so that the static
 * analyser sees that an error stays one. */
static inline enum assay_err store_reads_note(struct store_view *view,
                                              enum assay_err err)
{
    if (err != ASSAY_OK && err != ASSAY_E_NOT_FOUND) {
        store_reads_keep_err(view, err);
    }
    return err;
}

/* The same for a record that an index names, which therefore must be there. */
static inline enum assay_err store_reads_note_indexed(struct store_view *view,
                                                      enum assay_err err)
{
    return store_reads_note(view,
                            err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err);
}

/* The first error of the view, or else of the thread. */
ASSAY_MUST_CHECK enum assay_err store_reads_err(struct store_view *view);

void store_reads_note_commit(void);
void store_reads_note_bad_signature(void);

#endif
