/* SPDX-License-Identifier: Apache-2.0 */
/*
 * indexing.h - the job that keeps the search index up to date and free of
 * erased text. Both need the index alone, so they are one job.
 */
#ifndef ASSAY_NODE_JOBS_INDEXING_H
#define ASSAY_NODE_JOBS_INDEXING_H

#include "job.h"
#include "search/index/maintenance.h"

struct node_indexing {
    bool makes_index; /* Otherwise it waits until a search has made one. */
    struct search_update follow;
    struct search_embedding embedding;
    char model_trouble[SEARCH_MODEL_DETAIL_SIZE];
    uint64_t model_busy_s; /* Since when; 0 if it is not. */
    bool is_model_logged;
    uint64_t next_wipe_ms;
    enum assay_err err;
    enum assay_err logged; /* The same failure is logged once. */
};

void node_indexing_prepare(void *state, const struct node_job_shared *shared);
void node_indexing_run(struct node_job_run *run);
void node_indexing_interrupt(void);

/* Wipes a last time. */
void node_indexing_finish(struct node_job_run *run);

#endif
