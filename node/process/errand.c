/* SPDX-License-Identifier: Apache-2.0 */
#include "errand.h"

#include "protocol/check.h"

#include <stdlib.h>

/* Lies on its caller's stack. */
struct errand {
    node_errand_fn run;
    void *context;
    bool is_done;
    struct errand *next;
};

struct node_errands {
    uv_async_t wake;
    uv_mutex_t lock;
    uv_cond_t changed;
    struct errand *first;
    bool is_refusing;
};

static void on_wake(uv_async_t *wake)
{
    struct node_errands *errands = wake->data;

    uv_mutex_lock(&errands->lock);
    for (; errands->first != NULL; errands->first = errands->first->next) {
        errands->first->run(errands->first->context);
        errands->first->is_done = true;
    }
    uv_cond_broadcast(&errands->changed);
    uv_mutex_unlock(&errands->lock);
}

static void on_closed(uv_handle_t *wake)
{
    struct node_errands *errands = wake->data;

    uv_cond_destroy(&errands->changed);
    uv_mutex_destroy(&errands->lock);
    free(errands);
}

struct node_errands *node_errands_new(uv_loop_t *loop)
{
    struct node_errands *errands = calloc(1, sizeof(*errands));

    if (errands == NULL || uv_async_init(loop, &errands->wake, on_wake) != 0) {
        free(errands);
        return NULL;
    }
    errands->wake.data = errands;
    ASSAY_CHECK(uv_mutex_init(&errands->lock) == 0);
    ASSAY_CHECK(uv_cond_init(&errands->changed) == 0);
    return errands;
}

bool node_errands_run(struct node_errands *errands, node_errand_fn run,
                      void *context)
{
    struct errand errand = {.run = run, .context = context};

    uv_mutex_lock(&errands->lock);
    if (!errands->is_refusing) {
        errand.next = errands->first;
        errands->first = &errand;
        (void)uv_async_send(&errands->wake);
    }
    while (!errand.is_done && !errands->is_refusing) {
        uv_cond_wait(&errands->changed, &errands->lock);
    }
    uv_mutex_unlock(&errands->lock);
    return errand.is_done;
}

void node_errands_refuse(struct node_errands *errands)
{
    if (errands != NULL) {
        uv_mutex_lock(&errands->lock);
        errands->is_refusing = true;
        errands->first = NULL;
        uv_cond_broadcast(&errands->changed);
        uv_mutex_unlock(&errands->lock);
    }
}

void node_errands_close(struct node_errands *errands)
{
    if (errands != NULL) {
        uv_close((uv_handle_t *)&errands->wake, on_closed);
    }
}
