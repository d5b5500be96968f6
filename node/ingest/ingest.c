/* SPDX-License-Identifier: Apache-2.0 */
#include "ingest_internal.h"

#include "../process/clock.h"
#include "protocol/check.h"

#include <stdlib.h>
#include <sys/eventfd.h>

static void pump(struct node_ingest *ingest);

static void on_checked(uv_poll_t *handle, int status, int events)
{
    struct node_ingest *ingest = handle->data;
    eventfd_t count;

    (void)status;
    (void)events;
    (void)eventfd_read(ingest->checkers.done_fd, &count);
    pump(ingest);
}

/* Sends the chunk that is being filled to the checkers. */
static void send_off(struct node_ingest *ingest)
{
    struct node_ingest_chunk *chunk = ingest->filling;

    if (chunk == NULL) {
        return;
    }
    ingest->filling = NULL;
    *ingest->last = chunk;
    ingest->last = &chunk->next;
    node_checkers_add(&ingest->checkers, &chunk->checking, &chunk->unit);
}

static void on_idle(uv_idle_t *handle)
{
    ASSAY_CHECK(uv_idle_stop(handle) == 0);
    send_off(handle->data);
}

/* Begins a chunk. It is sent off before the loop sleeps. */
static enum assay_err begin_chunk(struct node_ingest *ingest)
{
    struct node_ingest_chunk *chunk = malloc(sizeof(*chunk));

    if (chunk == NULL) {
        return ASSAY_E_NOMEM;
    }
    chunk->next = NULL;
    store_unit_reset(&chunk->unit);
    ingest->filling = chunk;
    ingest->chunk_count++;
    ASSAY_CHECK(uv_idle_start(&ingest->idle, on_idle) == 0);
    return ASSAY_OK;
}

enum assay_err node_ingest_put(struct node_ingest *ingest,
                               const struct store_arrival *item)
{
    enum assay_err err = ASSAY_OK;

    if (ingest->is_stopping) {
        return ASSAY_E_STOPPED;
    }
    if (item->envelope.len > ASSAY_RECORD_MAX ||
        item->body.len > ASSAY_RECORD_MAX - item->envelope.len) {
        return ASSAY_E_LIMIT;
    }
    if (ingest->filling != NULL && store_unit_is_full(&ingest->filling->unit)) {
        send_off(ingest);
    }
    if (ingest->filling == NULL) {
        err = begin_chunk(ingest);
    }
    if (err == ASSAY_OK) {
        struct store_arrival *arrival =
            store_unit_add(&ingest->filling->unit, item->envelope, item->body);

        arrival->source = item->source;
        arrival->cookie = item->cookie;
        arrival->is_named = item->is_named;
        ingest->queued++;
    }
    return err;
}

bool node_ingest_has_room(const struct node_ingest *ingest)
{
    return !ingest->is_stopping && !ingest->is_blocked &&
           ingest->chunk_count < STORE_UNITS_MAX;
}

static void on_retry(uv_timer_t *timer)
{
    pump(timer->data);
}

/* On the pool. */
static void write_batch(uv_work_t *work)
{
    struct node_ingest *ingest = work->data;
    struct store_writer *writer = &ingest->writer;
    enum assay_err err = store_writer_begin(writer, node_clock_wall_s());

    for (struct node_ingest_chunk *chunk = ingest->batch;
         err == ASSAY_OK && chunk != NULL; chunk = chunk->next) {
        err = store_writer_take(writer, &chunk->unit);
    }
    if (err == ASSAY_OK) {
        err = store_writer_commit(writer);
    }
    if (err != ASSAY_OK) {
        store_writer_abort(writer);
    }
    ingest->write_err = err;
}

/* The batch failed. Its chunks are written again after a while, or dropped if
 * the ingest is stopping. After some failed writes, LMDB refuses to read, too;
 * then the ledger must be opened again. */
static void on_failed(struct node_ingest *ingest, enum assay_err err)
{
    const struct node_ingest_hooks *hooks = &ingest->hooks;
    bool was_blocked = ingest->is_blocked;
    bool was_stopping = ingest->is_stopping;
    struct store_view *view = NULL;
    bool is_readable =
        store_view_begin(ingest->writer.ledger, STORE_NOW, &view) == ASSAY_OK;

    store_view_end(view);
    ingest->is_blocked = true;
    ASSAY_CHECK(uv_timer_start(&ingest->retry, on_retry, hooks->retry_ms, 0) ==
                0);
    hooks->rested(hooks->context, 0, 0);
    if (err == ASSAY_E_CORRUPT || !is_readable) {
        hooks->failed(hooks->context, err); /* It may free the ingest. */
    } else if (!was_blocked) {
        hooks->blocked(hooks->context, err);
    }
    if (was_stopping) {
        pump(ingest);
    }
}

static void after_write(uv_work_t *work, int status)
{
    struct node_ingest *ingest = work->data;
    enum assay_err err = ingest->write_err;

    ASSAY_CHECK(status == 0);
    ingest->is_writing = false;
    ingest->counts.last_write_us = node_clock_us() - ingest->write_began_us;
    node_ingest_catch_up(ingest);
    if (err != ASSAY_OK) {
        on_failed(ingest, err);
        return;
    }
    ingest->counts.batches++;
    if (ingest->is_blocked) {
        ingest->is_blocked = false;
        ingest->hooks.blocked(ingest->hooks.context, ASSAY_OK);
    }
    node_ingest_tell_all(ingest);
    pump(ingest);
}

/* Makes a batch of the checked chunks, up to the first unchecked one. Small
 * batches cost more, so while records keep coming, each waits to be twice as
 * large as the last. After a pause nothing waits, so that a forger is refused
 * at once. A batch that failed is kept. */
static void gather(struct node_ingest *ingest)
{
    struct node_ingest_chunk **end = &ingest->first;
    size_t count = 0;

    if (ingest->batch != NULL) {
        return;
    }
    while (count < STORE_UNITS_BATCH && *end != NULL &&
           (*end)->checking.is_done) {
        end = &(*end)->next;
        count++;
    }
    if (*end != NULL && count < STORE_UNITS_BATCH &&
        count < 2 * ingest->gathered_count) {
        return;
    }
    ingest->gathered_count = count;
    if (end != &ingest->first) {
        ingest->batch = ingest->first;
        ingest->first = *end;
        *end = NULL;
    }
    if (ingest->first == NULL) {
        ingest->last = &ingest->first;
    }
}

/* Calls done, once. */
static void end(struct node_ingest *ingest)
{
    void (*done)(void *context) = ingest->done;

    ingest->done = NULL;
    if (done != NULL) {
        done(ingest->hooks.context);
    }
}

/* Starts the writer if it is idle and there is something to write. If the
 * ingest is stopping and the ledger cannot be written, drops everything
 * instead. */
static void pump(struct node_ingest *ingest)
{
    bool gives_up = ingest->is_stopping && ingest->is_blocked;

    if (gives_up) {
        (void)uv_timer_stop(&ingest->retry);
    }
    if (ingest->is_writing ||
        uv_is_active((const uv_handle_t *)&ingest->retry)) {
        return;
    }
    gather(ingest);
    while (gives_up && ingest->batch != NULL) {
        node_ingest_drop_batch(ingest);
        gather(ingest); /* There may be more than one batch. */
    }
    if (ingest->batch != NULL ||
        (!gives_up && store_waiting_has_awake(ingest->writer.waiting))) {
        ingest->hooks.resting(ingest->hooks.context);
        ingest->write_began_us = node_clock_us();
        ingest->is_writing = true;
        ingest->writing.data = ingest;
        ASSAY_CHECK(uv_queue_work(ingest->loop, &ingest->writing, write_batch,
                                  after_write) == 0);
    } else if (ingest->is_stopping && ingest->first == NULL) {
        end(ingest);
    }
}

enum assay_err node_ingest_new(uv_loop_t *loop, struct store_ledger *ledger,
                               const struct node_ingest_hooks *hooks,
                               struct node_ingest **ingest_out)
{
    struct node_ingest *ingest = calloc(1, sizeof(*ingest));
    enum assay_err err = ASSAY_E_NOMEM;

    if (ingest == NULL) {
        return ASSAY_E_NOMEM;
    }
    ingest->loop = loop;
    ingest->hooks = *hooks;
    if (ingest->hooks.retry_ms == 0) {
        ingest->hooks.retry_ms = NODE_INGEST_RETRY_MS;
    }
    ingest->last = &ingest->first;
    err = node_checkers_init(&ingest->checkers);
    if (err == ASSAY_OK) {
        err = store_writer_init(&ingest->writer, ledger,
                                NODE_INGEST_WAIT_SOURCE_MAX,
                                &ingest->hooks.policy);
    }
    if (err != ASSAY_OK) {
        node_checkers_clear(&ingest->checkers);
        free(ingest);
        return err;
    }
    ASSAY_CHECK(uv_idle_init(loop, &ingest->idle) == 0);
    ASSAY_CHECK(uv_timer_init(loop, &ingest->retry) == 0);
    ASSAY_CHECK(
        uv_poll_init(loop, &ingest->checked, ingest->checkers.done_fd) == 0);
    ASSAY_CHECK(uv_poll_start(&ingest->checked, UV_READABLE, on_checked) == 0);
    ingest->open_handles = 3;
    ingest->checked.data = ingest;
    ingest->idle.data = ingest;
    ingest->retry.data = ingest;
    *ingest_out = ingest;
    return ASSAY_OK;
}

void node_ingest_stop(struct node_ingest *ingest, void (*done)(void *context))
{
    ASSAY_CHECK(!ingest->is_stopping);
    send_off(ingest);
    ingest->is_stopping = true;
    ingest->done = done;
    pump(ingest);
}

static void on_close(uv_handle_t *handle)
{
    struct node_ingest *ingest = handle->data;

    ingest->open_handles--;
    if (ingest->open_handles == 0) {
        free(ingest);
    }
}

void node_ingest_free(struct node_ingest *ingest)
{
    if (ingest == NULL) {
        return;
    }
    ASSAY_CHECK(!ingest->is_writing && ingest->first == NULL &&
                ingest->filling == NULL && ingest->batch == NULL);
    store_writer_clear(&ingest->writer);
    free(ingest->forgotten);
    uv_close((uv_handle_t *)&ingest->checked, on_close);
    node_checkers_clear(&ingest->checkers);
    uv_close((uv_handle_t *)&ingest->idle, on_close);
    uv_close((uv_handle_t *)&ingest->retry, on_close);
}

void node_ingest_count(const struct node_ingest *ingest,
                       struct node_ingest_counts *counts_out)
{
    *counts_out = ingest->counts;
    counts_out->queued = ingest->queued;
    counts_out->is_blocked = ingest->is_blocked;
    /* While the writer is busy, only it may use the early records. */
    if (!ingest->is_writing) {
        counts_out->waiting = store_waiting_count(ingest->writer.waiting);
    }
}
