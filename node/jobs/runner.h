/* SPDX-License-Identifier: Apache-2.0 */
/*
 * runner.h - runs a table of background jobs, and owns their timers and
 * threads.
 *
 *   paused -- timer --> prepare --> run --> publish --> paused
 *                       (loop)   (pool or   (loop)
 *                               own thread)
 *
 * A job that waits for news (news.h) rests after its pause, until there is some
 * or a minute has passed. One timer looks for news on behalf of all jobs.
 *
 * Every timer is on the loop, also for a job with its own thread: that thread
 * sleeps until the loop wakes it for one run. The next pause begins only when
 * the run is back. So a job never overlaps with itself, its state belongs to
 * one thread at a time, and it needs no lock. Different jobs do run side by
 * side. A run can't reach the configuration, which a reload replaces at any
 * time.
 *
 * A stop never waits for a run. It closes the timers and signals the watch,
 * which ends the jobs' waits. A run that has not begun is skipped. One that is
 * under way keeps the loop alive until it is back; nothing is cancelled by
 * force, since it may hold the ledger's lock. When the loop has ended, no job
 * runs and no thread is left, and node_runner_close lets each job finish.
 */
#ifndef ASSAY_NODE_JOBS_RUNNER_H
#define ASSAY_NODE_JOBS_RUNNER_H

#include <uv.h>

#include "job.h"

struct node_runner; /* Opaque. */

/* The jobs and shared outlive the runner. Stop and close *runner_out in any
 * case. ASSAY_E_NOMEM; ASSAY_E_BUSY without a thread or a descriptor. */
ASSAY_MUST_CHECK
enum assay_err node_runner_open(uv_loop_t *loop, const struct node_job *jobs,
                                size_t count, struct node_job_shared *shared,
                                struct node_runner **runner_out);

/* On the loop: ends the rest of all jobs, after a reload or a command's
 * request. */
void node_runner_wake(struct node_runner *runner);

/* On the loop. Accepts NULL, and may be called more than once. */
void node_runner_stop(struct node_runner *runner);

/* After the loop has ended: finishes the jobs in their order. Accepts NULL. */
void node_runner_close(struct node_runner *runner);

#endif
