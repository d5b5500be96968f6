/* SPDX-License-Identifier: Apache-2.0 */
/*
 * memory.h - when freed memory goes back to the system. Both functions do
 * nothing with another C library than glibc.
 */
#ifndef ASSAY_NODE_PROCESS_MEMORY_H
#define ASSAY_NODE_PROCESS_MEMORY_H

/* Keeps as much as one request needs. glibc would return it at once, and the
 * next request would pay for each page again. */
void node_memory_keep_freed(void);

/* Returns all that is free, after work that has needed much. */
void node_memory_trim(void);

#endif
