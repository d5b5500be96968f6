/* SPDX-License-Identifier: Apache-2.0 */
#include "loop_call.h"

#include "protocol/check.h"

#include <stdlib.h>

/* Lies on its caller's stack, unless it was posted. */
struct loop_call {
    node_loop_call_fn run;
    void *context;
    bool is_posted;
    bool is_done;
    struct loop_call *next;
};

struct node_loop_calls {
    uv_async_t wake;
    uv_mutex_t lock;
    uv_cond_t changed;
    struct loop_call *first;
    bool is_refusing;
};

/* Empties the list, under the lock. */
static void run_all(struct node_loop_calls *loop_calls)
{
    while (loop_calls->first != NULL) {
        struct loop_call *call = loop_calls->first;

        loop_calls->first = call->next;
        if (call->is_posted) {
            call->run(call->context);
            free(call);
        } else if (!loop_calls->is_refusing) {
            call->run(call->context);
            call->is_done = true;
        }
    }
    uv_cond_broadcast(&loop_calls->changed);
}

static void on_wake(uv_async_t *wake)
{
    struct node_loop_calls *loop_calls = wake->data;

    uv_mutex_lock(&loop_calls->lock);
    run_all(loop_calls);
    uv_mutex_unlock(&loop_calls->lock);
}

/* Under the lock. */
static bool add(struct node_loop_calls *loop_calls, struct loop_call *call)
{
    if (!loop_calls->is_refusing) {
        call->next = loop_calls->first;
        loop_calls->first = call;
        (void)uv_async_send(&loop_calls->wake);
    }
    return !loop_calls->is_refusing;
}

static void on_closed(uv_handle_t *wake)
{
    struct node_loop_calls *loop_calls = wake->data;

    uv_cond_destroy(&loop_calls->changed);
    uv_mutex_destroy(&loop_calls->lock);
    free(loop_calls);
}

struct node_loop_calls *node_loop_calls_new(uv_loop_t *loop)
{
    struct node_loop_calls *loop_calls = calloc(1, sizeof(*loop_calls));

    if (loop_calls == NULL ||
        uv_async_init(loop, &loop_calls->wake, on_wake) != 0) {
        free(loop_calls);
        return NULL;
    }
    loop_calls->wake.data = loop_calls;
    ASSAY_CHECK(uv_mutex_init(&loop_calls->lock) == 0);
    ASSAY_CHECK(uv_cond_init(&loop_calls->changed) == 0);
    return loop_calls;
}

bool node_loop_calls_run(struct node_loop_calls *loop_calls,
                         node_loop_call_fn run, void *context)
{
    struct loop_call loop_call = {.run = run, .context = context};

    uv_mutex_lock(&loop_calls->lock);
    (void)add(loop_calls, &loop_call);
    while (!loop_call.is_done && !loop_calls->is_refusing) {
        uv_cond_wait(&loop_calls->changed, &loop_calls->lock);
    }
    uv_mutex_unlock(&loop_calls->lock);
    return loop_call.is_done;
}

bool node_loop_calls_post(struct node_loop_calls *loop_calls,
                          node_loop_call_fn run, void *context)
{
    struct loop_call *call = malloc(sizeof(*call));

    if (call == NULL) {
        return false;
    }
    *call =
        (struct loop_call){.run = run, .context = context, .is_posted = true};
    uv_mutex_lock(&loop_calls->lock);
    const bool is_added = add(loop_calls, call);
    uv_mutex_unlock(&loop_calls->lock);
    if (!is_added) {
        free(call);
    }
    return is_added;
}

void node_loop_calls_refuse(struct node_loop_calls *loop_calls)
{
    if (loop_calls != NULL) {
        uv_mutex_lock(&loop_calls->lock);
        loop_calls->is_refusing = true;
        run_all(loop_calls);
        uv_mutex_unlock(&loop_calls->lock);
    }
}

void node_loop_calls_close(struct node_loop_calls *loop_calls)
{
    if (loop_calls != NULL) {
        uv_close((uv_handle_t *)&loop_calls->wake, on_closed);
    }
}
