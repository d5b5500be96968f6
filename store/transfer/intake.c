/* SPDX-License-Identifier: Apache-2.0 */
#include "intake.h"

#include "../watch.h"
#include "../workers.h"
#include "protocol/check.h"
#include "protocol/kinds/capture.h"
#include "sequence.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

/* Read from the file at once. */
#define BUFFER_SIZE ((size_t)256 * 1024)

_Static_assert(BUFFER_SIZE > STORE_SEQUENCE_WINDOW,
               "a full buffer must hold a whole item");

struct store_intake {
    struct store_ledger *ledger;
    int fd;
    int wake[2]; /* A pipe; closing one end stops the reading. */
    size_t thread_max;
    pthread_t threads[STORE_WORKERS_MAX];
    size_t thread_count;

    struct store_intake_batch batches[2];
    struct store_intake_batch *filling; /* The threads' batch. */

    /* A thread reads a part, then checks it while another thread reads. The
     * lock is over the filling batch's count, read_to and end, and over all
     * that follows. */
    pthread_mutex_t lock;
    struct store_sequence sequence;
    uint64_t record_count;
    uint64_t media_size_max; /* The most that a record so far has announced. */
    enum assay_err read_err; /* Why the file could not be read. */
    bool has_ended;          /* There is nothing more to read. */
    size_t begin;            /* Of the bytes in the buffer. */
    size_t end;
    uint8_t buffer[BUFFER_SIZE];
};

/* Reads once, behind the bytes that are in the buffer. */
static enum assay_err read_more(struct store_intake *intake)
{
    const int stop_fds[2] = {
        intake->wake[0],
        store_watch_stop_fd(store_ledger_watcher(intake->ledger))};
    size_t left = intake->end - intake->begin;

    ASSAY_CHECK(left < BUFFER_SIZE);
    memmove(intake->buffer, intake->buffer + intake->begin, left);
    intake->begin = 0;
    intake->end = left;
    size_t len = 0;
    enum assay_err err = system_files_read_some(
        intake->fd, stop_fds, intake->buffer + left, BUFFER_SIZE - left, &len);
    intake->end += len;
    intake->has_ended = err == ASSAY_OK && len == 0;
    return err;
}

/* The next event. It is MORE only at the end of the file. */
static void next_event(struct store_intake *intake,
                       struct store_sequence_event *event)
{
    for (;;) {
        struct assay_bytes window = {intake->buffer + intake->begin,
                                     intake->end - intake->begin};

        store_sequence_next(&intake->sequence, window, event);
        intake->begin += event->used;
        if (event->type != STORE_SEQUENCE_MORE || intake->has_ended) {
            return;
        }
        intake->read_err = read_more(intake);
        if (intake->read_err != ASSAY_OK) {
            intake->has_ended = true;
        }
    }
}

/* The record of a video comes before its bytes. */
static void note_media(struct store_intake *intake, struct assay_bytes body)
{
    struct assay_capture capture;

    if (body.data != NULL &&
        assay_capture_read(body, &capture, NULL) == ASSAY_OK &&
        assay_capture_is_media(capture.media_type) &&
        capture.size > intake->media_size_max &&
        capture.size <= ASSAY_MEDIA_MAX) {
        intake->media_size_max = capture.size;
    }
}

/* Stages captured bytes; those that are too long are skipped. */
static void add_bytes(struct store_intake *intake,
                      struct store_intake_bytes *bytes,
                      struct store_sequence_event *event)
{
    bytes->is_there = true;
    bytes->offset = event->offset;
    bytes->err =
        event->left > ASSAY_CAPTURE_MAX && event->left > intake->media_size_max
            ? ASSAY_E_LIMIT
            : store_capture_stage_begin(intake->ledger, &bytes->stage);
    while (event->left > 0) {
        next_event(intake, event);
        if (event->type != STORE_SEQUENCE_PART) {
            bytes->is_there = false; /* The file is cut here. */
            return;
        }
        if (bytes->err == ASSAY_OK) {
            bytes->err = store_capture_stage_add(&bytes->stage, event->part);
        }
    }
    if (bytes->err == ASSAY_OK) {
        store_capture_stage_finish(&bytes->stage, &bytes->info);
    }
}

/* An end mark with another count: something was left out. */
static void check_count(const struct store_intake *intake,
                        const struct store_sequence_event *event,
                        struct store_intake_end *end)
{
    if (event->count != intake->record_count) {
        end->err = ASSAY_E_MALFORMED;
        end->offset = event->offset;
        end->rule = "the end mark must count the records before it";
    }
}

static void finish(const struct store_intake *intake,
                   const struct store_sequence_event *event,
                   struct store_intake_end *end)
{
    end->is_there = true;
    end->is_cut = intake->sequence.phase != STORE_SEQUENCE_AT_END;
    end->whole_offset = intake->sequence.whole_offset;
    if (event->type == STORE_SEQUENCE_BAD) {
        end->has_failed = end->whole_offset == 0;
        end->err = event->err;
        end->rule = event->rule;
        end->offset = event->offset;
    } else if (intake->read_err != ASSAY_OK) {
        end->has_failed = true;
        end->err = intake->read_err;
    }
}

static void fill(struct store_intake *intake, struct store_intake_part *part,
                 struct store_intake_end *end)
{
    struct store_sequence_event event;

    store_unit_reset(&part->unit);
    part->bytes =
        (struct store_intake_bytes){.stage = STORE_CAPTURE_STAGE_NONE};
    while (!end->is_there && !part->bytes.is_there &&
           !store_unit_is_full(&part->unit)) {
        next_event(intake, &event);
        if (event.type == STORE_SEQUENCE_RECORD) {
            store_unit_add(&part->unit, event.envelope, event.body)->cookie =
                event.offset;
            intake->record_count++;
            note_media(intake, event.body);
        } else if (event.type == STORE_SEQUENCE_BYTES) {
            add_bytes(intake, &part->bytes, &event);
        } else if (event.type == STORE_SEQUENCE_END) {
            check_count(intake, &event, end);
        } else if (event.type != STORE_SEQUENCE_HEAD) {
            finish(intake, &event, end);
        }
    }
}

/* Reads the next part of the batch; NULL if the batch is complete. */
static struct store_intake_part *read_part(struct store_intake *intake)
{
    struct store_intake_batch *batch = intake->filling;
    struct store_intake_part *part = NULL;

    ASSAY_CHECK(pthread_mutex_lock(&intake->lock) == 0);
    if (batch->count < STORE_UNITS_BATCH && !batch->end.is_there) {
        part = &batch->parts[batch->count++];
        fill(intake, part, &batch->end);
        batch->read_to = intake->sequence.offset;
    }
    ASSAY_CHECK(pthread_mutex_unlock(&intake->lock) == 0);
    return part;
}

static void *run_worker(void *context)
{
    struct store_intake_part *part = read_part(context);

    while (part != NULL) {
        store_unit_check(&part->unit);
        part = read_part(context);
    }
    return NULL;
}

static void clear_batch(struct store_intake_batch *batch)
{
    for (size_t index = 0; index < batch->count; index++) {
        store_capture_stage_drop(&batch->parts[index].bytes.stage);
    }
    batch->count = 0;
}

static void start_workers(struct store_intake *intake)
{
    if (store_workers_start(intake->threads, intake->thread_max, run_worker,
                            intake, &intake->thread_count) != ASSAY_OK &&
        intake->thread_count == 0) {
        (void)run_worker(intake); /* It takes longer without threads. */
    }
}

static void join_workers(struct store_intake *intake)
{
    store_workers_join(intake->threads, intake->thread_count);
    intake->thread_count = 0;
}

enum assay_err store_intake_begin(struct store_ledger *ledger, int fd,
                                  unsigned thread_count,
                                  struct store_intake **intake_out)
{
    /* Some 8 MB. A short file uses little of it, and the system provides only
     * the pages that are used. */
    struct store_intake *intake = calloc(1, sizeof(*intake));

    if (intake == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (pipe(intake->wake) != 0) {
        free(intake);
        return ASSAY_E_BUSY;
    }
    (void)fcntl(intake->wake[0], F_SETFD, FD_CLOEXEC);
    (void)fcntl(intake->wake[1], F_SETFD, FD_CLOEXEC);
    ASSAY_CHECK(pthread_mutex_init(&intake->lock, NULL) == 0);
    intake->ledger = ledger;
    intake->fd = fd;
    intake->thread_max = store_workers_count(thread_count);
    intake->filling = &intake->batches[0];
    store_sequence_init(&intake->sequence);
    start_workers(intake);
    *intake_out = intake;
    return ASSAY_OK;
}

struct store_intake_batch *store_intake_next(struct store_intake *intake)
{
    struct store_intake_batch *batch = intake->filling;
    struct store_intake_batch *other =
        &intake->batches[batch == &intake->batches[0] ? 1 : 0];

    join_workers(intake);
    clear_batch(other);
    other->read_to = batch->read_to;
    other->end = batch->end;
    intake->filling = other;
    if (!other->end.is_there) {
        start_workers(intake);
    }
    return batch;
}

void store_intake_end(struct store_intake *intake)
{
    if (intake == NULL) {
        return;
    }
    system_files_close(intake->wake[1]);
    join_workers(intake);
    system_files_close(intake->wake[0]);
    clear_batch(&intake->batches[0]);
    clear_batch(&intake->batches[1]);
    (void)pthread_mutex_destroy(&intake->lock);
    free(intake);
}
