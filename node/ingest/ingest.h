/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ingest.h - brings records from peers into the ledger. Several threads check
 * their signatures, one writer puts all that have been checked into a batch,
 * and once the batch is durable, the node learns what became of each record.
 *
 *   put -> chunk -> checked -> batch -> durable -> settled
 *
 * While one batch is written, the next records are checked. So a batch has one
 * record on an idle node, and thousands on a busy one. Records are written in
 * the order in which they were put. Early records wait in bounded memory for
 * the record that they build on.
 *
 * If the ledger cannot be written (a full disk), no record is lost: the batch
 * is written again every few seconds. Until that succeeds, there is no room for
 * more, and the node stops reading from its peers.
 *
 * Call all functions on the loop's thread. The hooks are called there, too; the
 * policy is called on the writer's thread.
 */
#ifndef ASSAY_NODE_INGEST_INGEST_H
#define ASSAY_NODE_INGEST_INGEST_H

#include <uv.h>

#include "store/arrivals/writer.h"

/* The memory for the early records of one source. */
#define NODE_INGEST_WAIT_SOURCE_MAX ((size_t)2 * 1024 * 1024)

/* How long to wait before a failed batch is written again. */
#define NODE_INGEST_RETRY_MS 2000

struct node_ingest; /* Opaque. */

struct node_ingest_hooks {
    void *context;
    uint64_t retry_ms; /* 0: NODE_INGEST_RETRY_MS. */
    struct store_writer_policy policy;

    /* Before each batch, while the writer is idle. */
    void (*resting)(void *context);
    /* What became of a record (arrival->fate); called once its batch is
     * durable. record is NULL if it is not valid. An early record is settled a
     * second time when it leaves the memory for early records: is_waiter. All
     * arguments are valid during the call. */
    void (*settled)(void *context, const struct store_arrival *arrival,
                    const struct assay_record *record, bool is_waiter);
    /* The writer is idle again. If the batch is durable, all its records are
     * settled, and these are the LSNs of the new ones; else 0. */
    void (*rested)(void *context, uint64_t first_lsn, uint64_t last_lsn);
    /* The ledger cannot be written, or can be written again (ASSAY_OK). */
    void (*blocked)(void *context, enum assay_err err);
    /* The ledger is damaged, or can't even be read after a write failed: stop
     * the ingest. The hook may do that, and may free the ingest in done. */
    void (*failed)(void *context, enum assay_err err);
};

struct node_ingest_counts {
    size_t queued;          /* Records that were put and are not settled. */
    size_t waiting;         /* Early records. */
    uint64_t batches;       /* Durable ones. */
    uint64_t added;         /* Records that are new in the ledger. */
    uint64_t refused;       /* Invalid records. */
    uint64_t last_write_us; /* How long the last batch took. */
    bool is_blocked;
};

/* The ledger, the loop and the contexts must outlive it. ASSAY_E_NOMEM,
 * ASSAY_E_BUSY. */
ASSAY_MUST_CHECK
enum assay_err node_ingest_new(uv_loop_t *loop, struct store_ledger *ledger,
                               const struct node_ingest_hooks *hooks,
                               struct node_ingest **ingest_out);

/* Whether there is room for more records. The rest of a message, up to 512
 * records, may be put even if there is none. */
bool node_ingest_has_room(const struct node_ingest *ingest);

/* Takes a copy of a record, with the fields that the feeder sets. settled is
 * called for it later. The source is a number that no other peer ever gets.
 * ASSAY_E_NOMEM; ASSAY_E_LIMIT: longer than a record can be;
 * ASSAY_E_STOPPED. */
ASSAY_MUST_CHECK
enum assay_err node_ingest_put(struct node_ingest *ingest,
                               const struct store_arrival *item);

/* Drops the early records of a peer that has disconnected, and those that are
 * not being written yet; the latter are settled with ASSAY_E_STOPPED. */
void node_ingest_forget(struct node_ingest *ingest, uint64_t source);

/* Takes no more records, writes those it has unless the ledger cannot be
 * written, and calls done, perhaps before it returns. Call it once. */
void node_ingest_stop(struct node_ingest *ingest, void (*done)(void *context));

/* Frees an ingest that has stopped or was just made. The loop closes its
 * handles afterwards. Accepts NULL. */
void node_ingest_free(struct node_ingest *ingest);

void node_ingest_count(const struct node_ingest *ingest,
                       struct node_ingest_counts *counts_out);

#endif
