/* SPDX-License-Identifier: Apache-2.0 */
/*
 * tidy.h - finishes erasures while a node runs (store/erasure/tidy.h), on the
 * worker pool.
 */
#ifndef ASSAY_NODE_INGEST_TIDY_H
#define ASSAY_NODE_INGEST_TIDY_H

#include <uv.h>

#include "../process/log.h"
#include "store/erasure/tidy.h"

/* Begins as zeros, and must outlive the loop's run. */
struct node_tidy {
    struct store_ledger *ledger;
    const struct node_log *log;
    uv_timer_t timer;
    uv_work_t work;
    enum store_tidy_mode mode;
    uint64_t took_ms;
    enum assay_err err;
    enum assay_err logged; /* The same failure is logged once. */
};

/* Tidies now, before peers can ask for old files, and then whenever it is due.
 */
void node_tidy_start(struct node_tidy *tidy, uv_loop_t *loop,
                     struct store_ledger *ledger, const struct node_log *log);

/* Stops the timer; accepts one that was not started. */
void node_tidy_stop(struct node_tidy *tidy);

/* Tidies a last time, after the loop has ended; likewise. */
void node_tidy_finish(struct node_tidy *tidy);

#endif
