/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ingest_internal.h - shared by the two parts of the ingest: ingest.c brings
 * records to the ledger, ingest_tell.c reports the results.
 *
 * A chunk belongs to one thread at a time: the loop fills it, a worker checks
 * it, the loop queues it, the writer writes it, the loop reports and frees it.
 */
#ifndef ASSAY_NODE_INGEST_INGEST_INTERNAL_H
#define ASSAY_NODE_INGEST_INGEST_INTERNAL_H

#include "checkers.h"
#include "ingest.h"

struct node_ingest_chunk {
    struct node_ingest_chunk *next;
    struct node_checking checking;
    struct store_unit unit;
};

struct node_ingest {
    uv_loop_t *loop;
    struct node_ingest_hooks hooks;
    uv_idle_t idle;    /* Sends off what a turn of the loop gathered. */
    uv_timer_t retry;  /* Of a batch that failed. */
    uv_work_t writing; /* The writer's. */
    uv_poll_t checked;
    struct node_checkers checkers;
    size_t open_handles;
    bool is_writing;
    bool is_blocked; /* The last batch failed; its chunks are in batch. */
    bool is_stopping;
    void (*done)(void *context);

    struct node_ingest_chunk *filling;
    struct node_ingest_chunk *first; /* Being checked, or checked; in order. */
    struct node_ingest_chunk **last;
    size_t chunk_count;
    size_t gathered_count; /* Chunks in the last batch; 0 after a pause. */
    size_t queued;         /* Records. */

    /* Only the writer's thread uses these three while is_writing. */
    struct store_writer writer;
    struct node_ingest_chunk *batch; /* To be written, in order. */
    enum assay_err write_err;

    uint64_t *forgotten; /* Sources that left since the writer rested. */
    size_t forgotten_count;

    struct node_ingest_counts counts;
    uint64_t write_began_us;
};

/* Frees the chunks of the batch. */
void node_ingest_drop_batch(struct node_ingest *ingest);

/* Reports the results of a durable batch to the hooks. */
void node_ingest_tell_all(struct node_ingest *ingest);

/* Forgets the records of sources that have left. The writer must rest. */
void node_ingest_catch_up(struct node_ingest *ingest);

#endif
