/* SPDX-License-Identifier: Apache-2.0 */
/*
 * progress.h - how far a desk is with a check. Only the desk's members get it.
 */
#ifndef ASSAY_PRESENT_DESK_PROGRESS_H
#define ASSAY_PRESENT_DESK_PROGRESS_H

#include "desk.h"
#include "store/presented/check.h"

/* A check can be in several lists of work, such as a published one whose
 * correction waits. */
enum present_list {
    PRESENT_LIST_OPEN,
    PRESENT_LIST_WAITING,
    PRESENT_LIST_SCHEDULED,
    PRESENT_LIST_PUBLISHED,
    PRESENT_LIST_CORRECTED,
    PRESENT_LIST_WITHDRAWN,
    PRESENT_LISTS
};

struct present_lists {
    bool has[PRESENT_LISTS];
    uint64_t at_s;                       /* Of a scheduled check. */
    const struct store_verdict *waiting; /* The desk's last such; or NULL. */
};

struct present_lists present_lists_of(const struct present_desk *desk,
                                      const struct store_check *check);

/* Whether this wording stands for its check in the desk's lists. */
bool present_lists_wording(const struct present_desk *desk,
                           const struct store_check *check);

/* In the order of the work. */
enum present_step {
    PRESENT_STEP_NOT_BEGUN,
    PRESENT_STEP_WRITING,
    PRESENT_STEP_APPROVAL, /* Its verdict lacks sign-offs. */
    PRESENT_STEP_READY,    /* Its verdict waits to be published. */
    PRESENT_STEP_SCHEDULED,
    PRESENT_STEP_PUBLISHED,
    PRESENT_STEP_ELSEWHERE, /* Not begun here, but another desk has rated it. */
    PRESENT_STEP_WITHDRAWN, /* Or taken down. */
    PRESENT_STEPS
};

#define PRESENT_PROGRESS_NAMES_MAX 8

struct present_progress {
    struct assay_id claim;
    enum present_step step;
    bool is_change;    /* What waits would change a published check. */
    bool is_sent_back; /* A verdict waits, but is with its author again. */
    bool is_apart; /* From its thread, for readers. A thread's work sets it. */
    struct assay_id verdict; /* Its own that waits, if any; else zeros. */
    uint64_t at_s;           /* When it is scheduled for. */
    /* Who writes it, or who can approve it. They borrow from the view. */
    struct assay_bytes names[PRESENT_PROGRESS_NAMES_MAX];
    size_t name_count;
};

/* A split claim is as far as the least advanced verdict that waits on it or on
 * a part. Needs the desk's team, time and views. The view's errors;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err present_progress_of(const struct present_desk *desk,
                                   const struct store_check *check,
                                   struct present_progress *progress_out);

/* "not-begun", "writing" and so on; static and stable. */
const char *present_step_name(enum present_step step);

#endif
