/* SPDX-License-Identifier: Apache-2.0 */
/*
 * checkers.h - the threads that check the signatures of arriving records.
 *
 * Checking can use all cores, but the writer and the search index have one
 * thread each. If those fell behind during a long sync, the other cores would
 * idle while they caught up. So the checkers have a lower priority, and can't
 * be threads of libuv's pool. They are started when needed.
 *
 * Call all functions on the loop's thread.
 */
#ifndef ASSAY_NODE_INGEST_CHECKERS_H
#define ASSAY_NODE_INGEST_CHECKERS_H

#include "store/arrivals/unit.h"
#include "store/workers.h"

#include <stdatomic.h>
#include <uv.h>

struct node_checking {
    struct store_unit *unit;
    struct node_checking *next;
    atomic_bool is_done; /* The unit is the loop's again. */
};

struct node_checkers {
    /* An eventfd that counts the units that are done. With a uv_async_t, the
     * loop would spin until the checker that has woken it runs again. */
    int done_fd;
    pthread_t threads[STORE_WORKERS_MAX];
    size_t thread_count;
    size_t thread_max;
    uv_sem_t wake;        /* Posted for each unit, and for each thread's end. */
    pthread_mutex_t lock; /* For all below. */
    struct node_checking *first;
    struct node_checking *last;
};

/* ASSAY_E_BUSY without a file descriptor. Clear it also then. */
ASSAY_MUST_CHECK
enum assay_err node_checkers_init(struct node_checkers *checkers);

/* Borrows checking and the unit until is_done. */
void node_checkers_add(struct node_checkers *checkers,
                       struct node_checking *checking, struct store_unit *unit);

/* Waits for the threads to end. */
void node_checkers_clear(struct node_checkers *checkers);

#endif
