/* SPDX-License-Identifier: Apache-2.0 */
/*
 * job.h - what a background job is. table.c lists the jobs; runner.h runs them.
 */
#ifndef ASSAY_NODE_JOBS_JOB_H
#define ASSAY_NODE_JOBS_JOB_H

#include "../config/config.h"
#include "../process/clock_watch.h"
#include "news.h"
#include "store/desk/files.h"
#include "store/watch.h"
#include "system/process.h"
#include "workflow/conditions.h"

struct store_node_key;

struct node_job_figures {
    uint64_t free_bytes; /* On the ledger's disk. */
    uint64_t backup_s;   /* When the last whole backup was made; or 0. */
};

/* What the node shares with its jobs. Only the loop's thread may use it. */
struct node_job_shared {
    struct store_ledger *ledger;
    const struct store_node_key *key;
    const struct node_config *config; /* A reload changes it, and the log. */
    const struct node_log *log;
    struct node_clock_watch *clock;
    bool is_sync_once; /* The node lives for one sync. */
    bool has_room;
    /* The HTTP address that it was started for; empty if it has none, or has a
     * public address in its settings. */
    char served[NODE_ENDPOINT_TEXT_MAX];
    struct store_files_missing missing_files; /* For the metrics. */
    struct node_job_figures figures;
};

/* All that a job may use while it runs. */
struct node_job_run {
    struct store_ledger *ledger;
    struct node_log log;
    const struct store_watch *watch; /* Every long wait must end with it. */
    void *state; /* The job's own. It begins as zeros and lasts to the end. */
    uint64_t pause_ms; /* The job's interval; a run may set another pause. */
    /* Without news, the next run comes only so long after this one's end. A run
     * that has left work shortens that. */
    uint64_t rest_ms;
};

enum node_job_thread {
    NODE_JOB_POOL,
    NODE_JOB_OWN_THREAD /* For a job that mostly waits for the network. */
};

enum node_job_start {
    NODE_JOB_WITH_LOOP, /* The first run begins when the loop does. */
    NODE_JOB_AFTER_INTERVAL,
    NODE_JOB_BEFORE_LOOP /* The node's start waits for the first run. */
};

/* Of the functions, only run is required. */
struct node_job {
    const char *name;      /* An own thread has it, too; at most 15 bytes. */
    uint64_t interval_ms;  /* From the end of a run to the next. */
    unsigned pause_factor; /* Adds so many times the length of the run. */
    unsigned waits_for;    /* enum node_news. With 0, the job never rests. */
    enum node_job_thread thread;
    enum node_job_start start;
    size_t state_size;

    /* Asked once, at the start. */
    bool (*is_enabled)(const struct node_job_shared *shared);
    /* On the loop, before each run: copies settings into the state. */
    void (*prepare)(void *state, const struct node_job_shared *shared);
    void (*run)(struct node_job_run *run);
    /* On the loop, after each run: copies results out of the state. */
    void (*publish)(const void *state, struct node_job_shared *shared);
    /* On the loop, at a stop during a run: ends a wait that doesn't follow the
     * watch. The state belongs to the run then. */
    void (*interrupt)(void);
    /* After the loop has ended, even if the job never ran or is not enabled. */
    void (*finish)(struct node_job_run *run);
};

/* Sets a condition of the node, or with NULL clears it. */
void node_job_report(const struct node_job_run *run,
                     enum workflow_condition_kind kind, const char *detail);

/* Ends the rest after this run at a time of node_clock_ms, at the latest. */
void node_job_wake_at(struct node_job_run *run, uint64_t due_ms);

bool node_job_is_stopping(const struct node_job_run *run);

/* Runs the program assay until it ends or the node stops. Returns its exit
 * code. The result begins as zeros, and the caller clears it. */
int node_job_run_assay(const struct node_job_run *run, const char *const *argv,
                       struct system_output *result);

#endif
