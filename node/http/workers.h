/* SPDX-License-Identifier: Apache-2.0 */
/*
 * workers.h - threads that make answers, and the queue in front of them. All
 * functions are for the thread that owns the queue.
 */
#ifndef ASSAY_NODE_HTTP_WORKERS_H
#define ASSAY_NODE_HTTP_WORKERS_H

#include "protocol/err.h"

#include <stdatomic.h>
#include <stdbool.h>
#include <sys/queue.h>
#include <uv.h>

/* Each may take one of the ledger's 512 slots for readers. */
#define NODE_WORKERS_MAX 32

struct node_job {
    TAILQ_ENTRY(node_job) link;
    uint64_t client;
    uint64_t path;  /* A hash of it, without the query. 0: none. */
    uint64_t topic; /* Jobs of one topic run one after the other. 0: none. */
    void *context;
};

typedef void (*node_work_fn)(void *context);

struct node_worker {
    struct node_workers *all;
    uv_thread_t thread;
    uv_sem_t start;
    struct node_job *job; /* NULL: the worker is free. */
    atomic_bool is_done;
};

struct node_workers {
    int niceness; /* May be set before the start. */
    node_work_fn work;
    int done_fd; /* An eventfd that is written after each job. */
    TAILQ_HEAD(, node_job) queue;
    struct node_worker list[NODE_WORKERS_MAX];
    size_t count;
};

/* Starts the threads of a zeroed struct. Stop them after ASSAY_E_NOMEM, too. */
ASSAY_MUST_CHECK
enum assay_err node_workers_start(struct node_workers *all, size_t count,
                                  node_work_fn work, int done_fd);

void node_workers_queue(struct node_workers *all, struct node_job *job);
size_t node_workers_count_queued(const struct node_workers *all);

/* Whether one more job would find a free worker. */
bool node_workers_have_room(const struct node_workers *all);

/* If a worker is free, takes the oldest of the jobs whose client and path
 * occupy the fewest workers off the queue. So neither one client nor a crowd
 * that asks for one page holds up others. Run the job or drop it. Else NULL. */
struct node_job *node_workers_next(struct node_workers *all);
void node_workers_run(struct node_workers *all, struct node_job *job);

/* Takes a finished job from its worker; NULL if there is none. */
struct node_job *node_workers_collect(struct node_workers *all);

/* Waits for the running jobs and ends the threads. Then collect those jobs, and
 * drop the others. Accepts zeros. */
void node_workers_stop(struct node_workers *all);

#endif
