/* SPDX-License-Identifier: Apache-2.0 */
/* Reports results, and forgets the records of peers that have left. */
#include "ingest_internal.h"
#include "system/array.h"

#include <stdlib.h>

void node_ingest_drop_batch(struct node_ingest *ingest)
{
    while (ingest->batch != NULL) {
        struct node_ingest_chunk *chunk = ingest->batch;

        ingest->batch = chunk->next;
        ingest->queued -= chunk->unit.count;
        ingest->chunk_count--;
        free(chunk);
    }
}

static void tell(struct node_ingest *ingest,
                 const struct store_arrival *arrival, bool is_waiter)
{
    struct assay_record record;

    if (arrival->is_valid) {
        store_arrival_record(arrival, &record);
    }
    ingest->counts.added += arrival->fate == ASSAY_FATE_ACCEPTED ? 1 : 0;
    ingest->counts.refused += arrival->fate == ASSAY_FATE_INVALID ? 1 : 0;
    ingest->hooks.settled(ingest->hooks.context, arrival,
                          arrival->is_valid ? &record : NULL, is_waiter);
}

void node_ingest_tell_all(struct node_ingest *ingest)
{
    struct store_writer *writer = &ingest->writer;
    uint64_t first_lsn = writer->first_lsn;
    uint64_t last_lsn = writer->last_lsn;

    /* Records of a peer that has left are reported, too: other peers want to
     * hear of those that were stored, and may have those that were not. */
    for (const struct node_ingest_chunk *chunk = ingest->batch; chunk != NULL;
         chunk = chunk->next) {
        for (size_t i = 0; i < chunk->unit.count; i++) {
            tell(ingest, &chunk->unit.arrivals[i], false);
        }
    }
    for (const struct store_waiter *waiter = writer->settled; waiter != NULL;
         waiter = waiter->next) {
        tell(ingest, &waiter->arrival, true);
    }
    node_ingest_drop_batch(ingest);
    store_writer_settle(writer);
    ingest->hooks.rested(ingest->hooks.context, first_lsn, last_lsn);
}

static void forget_in(struct node_ingest_chunk *chunk, uint64_t source)
{
    for (; chunk != NULL; chunk = chunk->next) {
        for (size_t i = 0; i < chunk->unit.count; i++) {
            if (chunk->unit.arrivals[i].source == source) {
                chunk->unit.arrivals[i].is_withdrawn = true;
            }
        }
    }
}

void node_ingest_catch_up(struct node_ingest *ingest)
{
    for (size_t i = 0; i < ingest->forgotten_count; i++) {
        forget_in(ingest->filling, ingest->forgotten[i]);
        forget_in(ingest->first, ingest->forgotten[i]);
        forget_in(ingest->batch, ingest->forgotten[i]);
        store_waiting_forget(ingest->writer.waiting, ingest->forgotten[i]);
    }
    ingest->forgotten_count = 0;
}

void node_ingest_forget(struct node_ingest *ingest, uint64_t source)
{
    if (SYSTEM_ARRAY_PUSH(ingest->forgotten, ingest->forgotten_count,
                          &source) != ASSAY_OK) {
        return; /* Its early records stay; their memory is limited. */
    }
    if (!ingest->is_writing) {
        node_ingest_catch_up(ingest);
    }
}
