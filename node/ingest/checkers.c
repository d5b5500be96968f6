/* SPDX-License-Identifier: Apache-2.0 */
#include "checkers.h"

#include "protocol/check.h"
#include "system/files.h"

#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/resource.h>

/* Beside another busy thread, a checker still gets a quarter of a core. */
#define NICENESS 5

static void check(struct node_checkers *checkers,
                  struct node_checking *checking)
{
    store_unit_check(checking->unit);
    checking->is_done = true;
    (void)eventfd_write(checkers->done_fd, 1);
}

/* NULL if the thread is to end. */
static struct node_checking *take(struct node_checkers *checkers)
{
    uv_sem_wait(&checkers->wake);
    (void)pthread_mutex_lock(&checkers->lock);
    struct node_checking *checking = checkers->first;

    if (checking != NULL) {
        checkers->first = checking->next;
    }
    (void)pthread_mutex_unlock(&checkers->lock);
    return checking;
}

static void *serve(void *checkers)
{
    struct node_checking *checking;

    /* On Linux, this concerns only the calling thread. */
    (void)setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) + NICENESS);
    while ((checking = take(checkers)) != NULL) {
        check(checkers, checking);
    }
    return NULL;
}

/* One for each core, unless the operator has made the pool smaller. */
static size_t count_threads(void)
{
    const char *pool_size = getenv("UV_THREADPOOL_SIZE");
    const size_t cores = store_workers_count(uv_available_parallelism());
    const size_t limit =
        pool_size != NULL ? strtoul(pool_size, NULL, 10) : cores;

    if (limit == 0) {
        return 1;
    }
    return limit < cores ? limit : cores;
}

enum assay_err node_checkers_init(struct node_checkers *checkers)
{
    *checkers = (struct node_checkers){
        .done_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK),
        .thread_max = count_threads(),
        .lock = PTHREAD_MUTEX_INITIALIZER};
    ASSAY_CHECK(uv_sem_init(&checkers->wake, 0) == 0);
    return checkers->done_fd < 0 ? ASSAY_E_BUSY : ASSAY_OK;
}

void node_checkers_add(struct node_checkers *checkers,
                       struct node_checking *checking, struct store_unit *unit)
{
    *checking = (struct node_checking){.unit = unit};
    if (checkers->thread_count < checkers->thread_max &&
        store_workers_start(checkers->threads, 1, serve, checkers,
                            &checkers->thread_count) != ASSAY_OK &&
        checkers->thread_count == 0) {
        check(checkers, checking);
        return;
    }
    (void)pthread_mutex_lock(&checkers->lock);
    if (checkers->first == NULL) {
        checkers->first = checking;
    } else {
        checkers->last->next = checking;
    }
    checkers->last = checking;
    (void)pthread_mutex_unlock(&checkers->lock);
    uv_sem_post(&checkers->wake);
}

void node_checkers_clear(struct node_checkers *checkers)
{
    for (size_t i = 0; i < checkers->thread_count; i++) {
        uv_sem_post(&checkers->wake);
    }
    store_workers_join(checkers->threads, checkers->thread_count);
    system_files_close(checkers->done_fd);
    uv_sem_destroy(&checkers->wake);
}
