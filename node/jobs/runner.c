/* SPDX-License-Identifier: Apache-2.0 */
#include "runner.h"

#include "../process/clock.h"
#include "protocol/check.h"
#include "store/workers.h"
#include "system/files.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>

constexpr uint64_t LOOK_MS = 500;

/* Hours and patience are counted in minutes. */
constexpr uint64_t REST_MS = 60000;

/* A job's own thread. */
struct worker {
    pthread_t thread;
    size_t thread_count; /* 0 or 1. */
    uv_sem_t wake;       /* Posted for each run, and for the end. */
    uv_async_t done;
    atomic_bool is_busy; /* Clearing it hands the state back to the loop. */
};

struct slot {
    struct node_runner *runner;
    const struct node_job *job;
    struct node_job_run run;
    bool is_started;
    bool is_running; /* The run belongs to another thread. */
    bool is_resting;
    bool has_news; /* Since its last run began. */
    uint64_t rest_end_ms;
    uv_timer_t timer;
    uv_work_t work;
    struct worker worker;
};

struct node_runner {
    uv_loop_t *loop;
    struct node_job_shared *shared;
    struct store_watch watch;
    atomic_bool is_stopping;
    uv_timer_t look; /* Only with a job that waits for news. */
    struct node_news_seen seen;
    size_t count;
    struct slot slots[];
};

/* --- On the job's thread */

static void execute(struct slot *slot)
{
    const uint64_t began_ms = node_clock_ms();

    if (!slot->runner->is_stopping) {
        slot->job->run(&slot->run);
        slot->run.pause_ms +=
            slot->job->pause_factor * (node_clock_ms() - began_ms);
    }
}

static void on_pool(uv_work_t *work)
{
    execute(work->data);
}

static void *on_own_thread(void *context)
{
    struct slot *slot = context;
    struct worker *worker = &slot->worker;

    (void)prctl(PR_SET_NAME, slot->job->name);
    for (;;) {
        uv_sem_wait(&worker->wake);
        if (!worker->is_busy) {
            return NULL;
        }
        execute(slot);
        worker->is_busy = false;
        ASSAY_CHECK(uv_async_send(&worker->done) == 0);
    }
}

/* --- On the loop */

/* The thread has no run, so it ends at once. It may still be inside
 * uv_async_send, which is why the handle is closed last. */
static void end_worker(struct worker *worker)
{
    if (worker->done.data != NULL) {
        uv_sem_post(&worker->wake);
        store_workers_join(&worker->thread, worker->thread_count);
        uv_sem_destroy(&worker->wake);
        uv_close((uv_handle_t *)&worker->done, NULL);
    }
}

static void on_timer(uv_timer_t *timer);

static void begin_pause(struct slot *slot, uint64_t pause_ms)
{
    ASSAY_CHECK(uv_timer_start(&slot->timer, on_timer, pause_ms, 0) == 0);
}

static void begin_run(struct slot *slot)
{
    const struct node_job_shared *shared = slot->runner->shared;

    slot->run.log = *shared->log;
    slot->run.pause_ms = slot->job->interval_ms;
    slot->run.rest_ms = slot->job->waits_for != 0 ? REST_MS : 0;
    slot->has_news = false;
    if (slot->job->prepare != NULL) {
        slot->job->prepare(slot->run.state, shared);
    }
    slot->is_running = true;
}

static void end_run(struct slot *slot)
{
    slot->is_running = false;
    if (slot->runner->is_stopping) {
        end_worker(&slot->worker);
        return;
    }
    if (slot->job->publish != NULL) {
        slot->job->publish(slot->run.state, slot->runner->shared);
    }
    slot->rest_end_ms = node_clock_ms() + slot->run.rest_ms;
    begin_pause(slot, slot->run.pause_ms);
}

static void tell_news(struct node_runner *runner, unsigned news)
{
    for (size_t i = 0; !runner->is_stopping && i < runner->count; i++) {
        struct slot *slot = &runner->slots[i];

        slot->has_news |= (slot->job->waits_for & news) != 0;
        if (slot->has_news && slot->is_resting) {
            slot->is_resting = false;
            begin_pause(slot, 0);
        }
    }
}

static void on_look(uv_timer_t *timer)
{
    struct node_runner *runner = timer->data;

    tell_news(runner, node_news_look(runner->shared->ledger, &runner->seen));
}

static void after_pool(uv_work_t *work, int status)
{
    ASSAY_CHECK(status == 0); /* Work is never cancelled. */
    end_run(work->data);
}

static void after_own_thread(uv_async_t *done)
{
    struct slot *slot = done->data;

    ASSAY_CHECK(!slot->worker.is_busy);
    end_run(slot);
}

static void on_timer(uv_timer_t *timer)
{
    struct slot *slot = timer->data;
    const uint64_t now_ms = node_clock_ms();

    slot->is_resting = !slot->has_news && now_ms < slot->rest_end_ms;
    if (slot->is_resting) {
        begin_pause(slot, slot->rest_end_ms - now_ms);
        return;
    }
    begin_run(slot);
    if (slot->job->thread == NODE_JOB_OWN_THREAD) {
        slot->worker.is_busy = true;
        uv_sem_post(&slot->worker.wake);
    } else {
        ASSAY_CHECK(
            uv_queue_work(timer->loop, &slot->work, on_pool, after_pool) == 0);
    }
}

static enum assay_err start_worker(struct slot *slot)
{
    struct worker *worker = &slot->worker;

    ASSAY_CHECK(uv_sem_init(&worker->wake, 0) == 0);
    ASSAY_CHECK(uv_async_init(slot->runner->loop, &worker->done,
                              after_own_thread) == 0);
    worker->done.data = slot;
    return store_workers_start(&worker->thread, 1, on_own_thread, slot,
                               &worker->thread_count);
}

static void start_looking(struct node_runner *runner)
{
    ASSAY_CHECK(uv_timer_init(runner->loop, &runner->look) == 0);
    runner->look.data = runner;
    ASSAY_CHECK(uv_timer_start(&runner->look, on_look, 0, LOOK_MS) == 0);
}

static enum assay_err start_job(struct slot *slot)
{
    if (slot->job->waits_for != 0 && slot->runner->look.data == nullptr) {
        start_looking(slot->runner);
    }
    ASSAY_CHECK(uv_timer_init(slot->runner->loop, &slot->timer) == 0);
    slot->timer.data = slot;
    slot->work.data = slot;
    slot->is_started = true;
    switch (slot->job->start) {
    case NODE_JOB_WITH_LOOP:
        begin_pause(slot, 0);
        break;
    case NODE_JOB_AFTER_INTERVAL:
        begin_pause(slot, slot->job->interval_ms);
        break;
    case NODE_JOB_BEFORE_LOOP:
        begin_run(slot);
        execute(slot);
        end_run(slot);
        break;
    }
    return slot->job->thread == NODE_JOB_OWN_THREAD ? start_worker(slot)
                                                    : ASSAY_OK;
}

static enum assay_err add_job(struct node_runner *runner,
                              const struct node_job *job)
{
    struct slot *slot = &runner->slots[runner->count];

    if (job->state_size > 0) {
        slot->run.state = calloc(1, job->state_size);
        if (slot->run.state == NULL) {
            return ASSAY_E_NOMEM;
        }
    }
    runner->count++;
    slot->runner = runner;
    slot->job = job;
    slot->run.ledger = runner->shared->ledger;
    slot->run.watch = &runner->watch;
    if (job->is_enabled != NULL && !job->is_enabled(runner->shared)) {
        return ASSAY_OK;
    }
    return start_job(slot);
}

static void stop_job(struct slot *slot)
{
    uv_close((uv_handle_t *)&slot->timer, NULL);
    if (!slot->is_running) {
        end_worker(&slot->worker);
    } else if (slot->job->interrupt != NULL) {
        slot->job->interrupt();
    }
}

enum assay_err node_runner_open(uv_loop_t *loop, const struct node_job *jobs,
                                size_t count, struct node_job_shared *shared,
                                struct node_runner **runner_out)
{
    struct node_runner *runner =
        calloc(1, sizeof(*runner) + count * sizeof(struct slot));

    if (runner == NULL) {
        return ASSAY_E_NOMEM;
    }
    *runner_out = runner;
    runner->loop = loop;
    runner->shared = shared;
    runner->watch.stop_fd = eventfd(0, EFD_CLOEXEC);
    enum assay_err err = runner->watch.stop_fd < 0 ? ASSAY_E_BUSY : ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        err = add_job(runner, &jobs[i]);
    }
    return err;
}

void node_runner_wake(struct node_runner *runner)
{
    tell_news(runner, NODE_NEWS_ANY);
}

void node_runner_stop(struct node_runner *runner)
{
    if (runner == NULL || runner->is_stopping) {
        return;
    }
    runner->is_stopping = true;
    (void)eventfd_write(runner->watch.stop_fd, 1);
    if (runner->look.data != nullptr) {
        uv_close((uv_handle_t *)&runner->look, nullptr);
    }
    for (size_t i = 0; i < runner->count; i++) {
        if (runner->slots[i].is_started) {
            stop_job(&runner->slots[i]);
        }
    }
}

void node_runner_close(struct node_runner *runner)
{
    if (runner == NULL) {
        return;
    }
    for (size_t i = 0; i < runner->count; i++) {
        struct slot *slot = &runner->slots[i];

        ASSAY_CHECK(runner->is_stopping && !slot->is_running);
        if (slot->job->finish != NULL) {
            slot->run.log = *runner->shared->log;
            slot->job->finish(&slot->run);
        }
        free(slot->run.state);
    }
    system_files_close(runner->watch.stop_fd);
    free(runner);
}
