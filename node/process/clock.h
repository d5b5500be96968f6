/* SPDX-License-Identifier: Apache-2.0 */
/*
 * clock.h - time and randomness. Nothing else in a node reads them.
 */
#ifndef ASSAY_NODE_PROCESS_CLOCK_H
#define ASSAY_NODE_PROCESS_CLOCK_H

#include <stddef.h>
#include <stdint.h>

/* Unix time, which somebody may set back or ahead. */
uint64_t node_clock_wall_ms(void);
uint64_t node_clock_wall_s(void);

/* How far Unix time is ahead of the time since the machine started. The value
 * changes when somebody sets the clock, as a virtual machine does after a
 * pause. */
int64_t node_clock_lead_s(void);

/* A monotonic clock. */
uint64_t node_clock_ms(void);

/* How long to set a timer for so that it rings at a time of that clock: at
 * least 1, since libuv would do nothing else while a timer sets itself to 0. */
uint64_t node_clock_until_ms(uint64_t due_ms);

/* The same clock in microseconds. */
uint64_t node_clock_us(void);

/* The processor time of this thread, in microseconds. */
uint64_t node_clock_work_us(void);

/* Fills out with bytes that nobody can guess. */
void node_random(void *out, size_t len);

#endif
