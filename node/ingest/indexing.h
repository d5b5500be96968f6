/* SPDX-License-Identifier: Apache-2.0 */
/*
 * indexing.h - keeps the search index up to date and free of erased text, in
 * steps on the worker pool.
 */
#ifndef ASSAY_NODE_INGEST_INDEXING_H
#define ASSAY_NODE_INGEST_INDEXING_H

#include <uv.h>

#include "../process/log.h"
#include "search/index/maintenance.h"

/* The caller sets the first members; the others begin as zeros. It must outlive
 * the loop's run. */
struct node_indexing {
    struct store_ledger *ledger;
    const struct node_log *log;
    bool makes_index; /* Otherwise it waits until a search has made one. */

    uv_timer_t timer;
    uv_work_t work;
    struct search_update follow;
    struct search_embedding embedding;
    char model_trouble[SEARCH_MODEL_DETAIL_SIZE];
    bool is_model_logged;
    uint64_t next_wipe_ms;
    enum assay_err err;
    enum assay_err logged; /* The same failure is logged once. */
};

void node_indexing_start(struct node_indexing *indexing, uv_loop_t *loop);

/* Stops the timer; accepts one that was not started. */
void node_indexing_stop(struct node_indexing *indexing);

/* Wipes a last time, after the loop has ended; likewise. */
void node_indexing_finish(struct node_indexing *indexing);

#endif
