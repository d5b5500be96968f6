/* SPDX-License-Identifier: Apache-2.0 */
/*
 * loop_call.h - lets another thread run a function on the loop's thread.
 */
#ifndef ASSAY_NODE_PROCESS_LOOP_CALL_H
#define ASSAY_NODE_PROCESS_LOOP_CALL_H

#include <stdbool.h>
#include <uv.h>

struct node_loop_calls; /* Opaque. */

typedef void (*node_loop_call_fn)(void *context);

/* NULL: no memory. */
struct node_loop_calls *node_loop_calls_new(uv_loop_t *loop);

/* For other threads. False: the function has not run, and will not. */
bool node_loop_calls_run(struct node_loop_calls *loop_calls,
                         node_loop_call_fn run, void *context);

/* The same without waiting. False: the function will not run. */
bool node_loop_calls_post(struct node_loop_calls *loop_calls,
                          node_loop_call_fn run, void *context);

/* Runs what was posted, and turns all callers away, so that their threads can
 * be joined. Then close the loop_calls; the loop frees them. Both accept NULL.
 */
void node_loop_calls_refuse(struct node_loop_calls *loop_calls);
void node_loop_calls_close(struct node_loop_calls *loop_calls);

#endif
