/* SPDX-License-Identifier: Apache-2.0 */
/*
 * work.h - what a worker does with a request. For lanes.c.
 */
#ifndef ASSAY_NODE_HTTP_WORK_H
#define ASSAY_NODE_HTTP_WORK_H

/* A node_work_fn for a struct node_exchange. It sets the exchange's `reply`, or
 * sets `put_off` if the answer must wait. Without memory it sets neither. */
void node_work(void *context);

#endif
