/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ready.h - a file that appears when a node is ready, for scripts that start
 * one on a free port.
 *
 *   node=node1...
 *   listen=127.0.0.1:41234         one line for each
 *   metrics=127.0.0.1:9117
 *   http=127.0.0.1:8420
 *   control=/var/lib/assay/control.sock
 *   pid=4711
 */
#ifndef ASSAY_NODE_READY_H
#define ASSAY_NODE_READY_H

#include "net/listener.h"

struct node_ready {
    const char *node;    /* The node's id as text; NULL: left out. */
    const char *control; /* NULL: left out. */
    const struct node_listeners *listeners;
    const struct node_listeners *metrics; /* NULL: left out. */
    const struct node_listeners *http;    /* NULL: left out. */
};

/* Writes the file. ASSAY_E_NOT_FOUND (no such folder), ASSAY_E_ACCESS,
 * ASSAY_E_FULL, ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err node_ready_write(const char *path,
                                const struct node_ready *ready);

#endif
