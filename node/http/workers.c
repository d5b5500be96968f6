/* SPDX-License-Identifier: Apache-2.0 */
#include "workers.h"

#include "protocol/check.h"

#include <sys/eventfd.h>
#include <sys/resource.h>

static void serve(void *context)
{
    struct node_worker *worker = context;

    /* On Linux, this concerns only the calling thread. */
    if (worker->all->niceness != 0) {
        (void)setpriority(PRIO_PROCESS, 0,
                          getpriority(PRIO_PROCESS, 0) + worker->all->niceness);
    }
    for (;;) {
        uv_sem_wait(&worker->start);
        if (worker->job == NULL || atomic_load(&worker->is_done)) {
            return; /* A start without a new job. */
        }
        worker->all->work(worker->job->context);
        atomic_store(&worker->is_done, true);
        /* The loop often takes the worker's core at once. After uv_async_send,
         * it would spin until the worker gets a core again. */
        (void)eventfd_write(worker->all->done_fd, 1);
    }
}

static struct node_worker *free_worker(struct node_workers *all)
{
    for (size_t i = 0; i < all->count; i++) {
        if (all->list[i].job == NULL) {
            return &all->list[i];
        }
    }
    return NULL;
}

/* A worker counts twice if it has both the job's client and its path. */
static size_t count_occupied(const struct node_workers *all,
                             const struct node_job *job)
{
    size_t count = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct node_job *running = all->list[i].job;

        if (running != NULL) {
            count += running->client == job->client;
            count += running->path == job->path && job->path != 0;
        }
    }
    return count;
}

static bool must_wait(const struct node_workers *all,
                      const struct node_job *job)
{
    for (size_t i = 0; job->topic != 0 && i < all->count; i++) {
        if (all->list[i].job != NULL && all->list[i].job->topic == job->topic) {
            return true;
        }
    }
    return false;
}

enum assay_err node_workers_start(struct node_workers *all, size_t count,
                                  node_work_fn work, int done_fd)
{
    all->work = work;
    all->done_fd = done_fd;
    TAILQ_INIT(&all->queue);
    for (; all->count < count && all->count < NODE_WORKERS_MAX; all->count++) {
        struct node_worker *worker = &all->list[all->count];

        worker->all = all;
        if (uv_sem_init(&worker->start, 0) != 0) {
            return ASSAY_E_NOMEM;
        }
        if (uv_thread_create(&worker->thread, serve, worker) != 0) {
            uv_sem_destroy(&worker->start);
            return ASSAY_E_NOMEM;
        }
    }
    return ASSAY_OK;
}

void node_workers_queue(struct node_workers *all, struct node_job *job)
{
    TAILQ_INSERT_TAIL(&all->queue, job, link);
}

size_t node_workers_count_queued(const struct node_workers *all)
{
    size_t count = 0;

    for (const struct node_job *job = TAILQ_FIRST(&all->queue); job != NULL;
         job = TAILQ_NEXT(job, link)) {
        count++;
    }
    return count;
}

bool node_workers_have_room(const struct node_workers *all)
{
    size_t count = node_workers_count_queued(all);

    for (size_t i = 0; i < all->count; i++) {
        count += all->list[i].job != NULL;
    }
    return count < all->count;
}

struct node_job *node_workers_next(struct node_workers *all)
{
    struct node_job *best = NULL;
    size_t fewest = SIZE_MAX;

    if (free_worker(all) == NULL) {
        return NULL;
    }
    for (struct node_job *job = TAILQ_FIRST(&all->queue);
         job != NULL && fewest > 0; job = TAILQ_NEXT(job, link)) {
        const size_t count = count_occupied(all, job);

        if (count < fewest && !must_wait(all, job)) {
            fewest = count;
            best = job;
        }
    }
    if (best != NULL) {
        TAILQ_REMOVE(&all->queue, best, link);
    }
    return best;
}

void node_workers_run(struct node_workers *all, struct node_job *job)
{
    struct node_worker *worker = free_worker(all);

    ASSAY_CHECK(worker != NULL);
    worker->job = job;
    uv_sem_post(&worker->start);
}

struct node_job *node_workers_collect(struct node_workers *all)
{
    for (size_t i = 0; i < all->count; i++) {
        struct node_job *job = all->list[i].job;

        if (job != NULL && atomic_exchange(&all->list[i].is_done, false)) {
            all->list[i].job = NULL;
            return job;
        }
    }
    return NULL;
}

void node_workers_stop(struct node_workers *all)
{
    for (size_t i = 0; i < all->count; i++) {
        uv_sem_post(&all->list[i].start);
        ASSAY_CHECK(uv_thread_join(&all->list[i].thread) == 0);
        uv_sem_destroy(&all->list[i].start);
    }
}
