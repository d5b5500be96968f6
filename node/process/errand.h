/* SPDX-License-Identifier: Apache-2.0 */
/*
 * errand.h - lets another thread run a function on the loop's thread, and wait
 * for it.
 */
#ifndef ASSAY_NODE_PROCESS_ERRAND_H
#define ASSAY_NODE_PROCESS_ERRAND_H

#include <stdbool.h>
#include <uv.h>

struct node_errands; /* Opaque. */

typedef void (*node_errand_fn)(void *context);

/* NULL: no memory. */
struct node_errands *node_errands_new(uv_loop_t *loop);

/* For other threads. False: the function has not run, and will not. */
bool node_errands_run(struct node_errands *errands, node_errand_fn run,
                      void *context);

/* Turns all callers away, so that their threads can be joined. Then close the
 * errands; the loop frees them. Both accept NULL. */
void node_errands_refuse(struct node_errands *errands);
void node_errands_close(struct node_errands *errands);

#endif
