/* SPDX-License-Identifier: Apache-2.0 */
/*
 * clock_watch.h - notices that somebody has set the machine's clock.
 *
 * The node can't know whether the old time was right or the new one. So it
 * doubts each jump until the clock is set back, the node is restarted, or the
 * new time has moved on by a day. A publication can't be undone, so schedules
 * meanwhile follow whichever of the two times is earlier.
 *
 * A machine that has slept has not jumped. But a virtual machine that was
 * paused has, and may do so every night. So later jumps neither prolong the
 * doubt about an earlier one, nor share its end. Only the loop's thread may use
 * a watch.
 */
#ifndef ASSAY_NODE_PROCESS_CLOCK_WATCH_H
#define ASSAY_NODE_PROCESS_CLOCK_WATCH_H

#include "log.h"

/* Smaller steps are normal clock correction (NTP), not a jump. */
#define NODE_CLOCK_JUMP_S 60

/* Beyond so many, the last jumps count as one. */
#define NODE_CLOCK_DOUBTS_MAX 128

/* The leads are those of node_clock_lead_s. */
struct node_clock_jump {
    int64_t lead_s; /* After it. */
    uint64_t at_s;  /* By the new time. */
};

struct node_clock_watch {
    const struct node_log *log;
    int64_t trusted_lead_s;
    struct node_clock_jump doubted[NODE_CLOCK_DOUBTS_MAX]; /* Oldest first. */
    size_t doubted_count;
};

/* The log outlives the watch. */
struct node_clock_watch node_clock_watch_begin(const struct node_log *log);

/* Logs a new jump. Returns how far the clock is ahead of the trusted time; 0
 * without doubt. */
int64_t node_clock_watch_look(struct node_clock_watch *watch);

/* Looks, and returns the Unix time that has come by both clocks. */
uint64_t node_clock_watch_sure_s(struct node_clock_watch *watch);

#endif
