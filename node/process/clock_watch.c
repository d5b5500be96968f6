/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A clock that was already wrong at the node's start goes unnoticed.
 */
#include "clock_watch.h"

#include "clock.h"

#include <stdlib.h>
#include <string.h>

#define DOUBT_S (INT64_C(24) * 3600)

/* The machine must have run so long since a jump, or two wrong jumps in a row
 * would end the doubt about the first at once. */
#define RUNNING_MIN_S 900

/* Jumps in the same quarter of an hour count as one, so a day's fit the list.
 */
#define QUARTER_S 900

static void log_jump(const struct node_log *log, int64_t ahead_s)
{
    struct node_log_line line;

    node_log_begin(&line, log, NODE_LOG_WARN, "clock-jumped");
    node_log_text(&line, "to", ahead_s > 0 ? "ahead" : "back");
    node_log_number(&line, "seconds", (uint64_t)llabs(ahead_s));
    node_log_end(&line);
}

struct node_clock_watch node_clock_watch_begin(const struct node_log *log)
{
    return (struct node_clock_watch){.log = log,
                                     .trusted_lead_s = node_clock_lead_s()};
}

static int64_t last_lead_s(const struct node_clock_watch *watch)
{
    return watch->doubted_count == 0
               ? watch->trusted_lead_s
               : watch->doubted[watch->doubted_count - 1].lead_s;
}

/* Only jumps ahead are steps on the way to the new time. Others are undone. */
static bool is_last_a_step(const struct node_clock_watch *watch, int64_t lead_s)
{
    return watch->trusted_lead_s < last_lead_s(watch) &&
           last_lead_s(watch) < lead_s;
}

static bool replaces_last(const struct node_clock_watch *watch,
                          struct node_clock_jump jump)
{
    const size_t count = watch->doubted_count;

    return count == NODE_CLOCK_DOUBTS_MAX ||
           !is_last_a_step(watch, jump.lead_s) ||
           watch->doubted[count - 1].at_s / QUARTER_S == jump.at_s / QUARTER_S;
}

static void add_jump(struct node_clock_watch *watch, int64_t lead_s)
{
    const struct node_clock_jump jump = {lead_s, node_clock_wall_s()};

    if (llabs(lead_s - watch->trusted_lead_s) < NODE_CLOCK_JUMP_S) {
        watch->trusted_lead_s = lead_s;
        watch->doubted_count = 0;
        return;
    }
    while (watch->doubted_count > 0 && replaces_last(watch, jump)) {
        watch->doubted_count--;
    }
    watch->doubted[watch->doubted_count++] = jump;
}

static bool is_first_old(const struct node_clock_watch *watch, uint64_t now_s)
{
    const struct node_clock_jump *first = &watch->doubted[0];
    const int64_t passed_s = (int64_t)now_s - (int64_t)first->at_s;
    const int64_t skipped_s = last_lead_s(watch) - first->lead_s;

    return passed_s >= DOUBT_S && passed_s - skipped_s >= RUNNING_MIN_S;
}

static void trust_old_jumps(struct node_clock_watch *watch, uint64_t now_s)
{
    while (watch->doubted_count > 0 && is_first_old(watch, now_s)) {
        watch->trusted_lead_s = watch->doubted[0].lead_s;
        memmove(watch->doubted, watch->doubted + 1,
                --watch->doubted_count * sizeof(watch->doubted[0]));
    }
}

int64_t node_clock_watch_look(struct node_clock_watch *watch)
{
    /* In this order, a jump between the two lines makes no other one old. */
    const uint64_t now_s = node_clock_wall_s();
    const int64_t lead_s = node_clock_lead_s();
    const int64_t step_s = lead_s - last_lead_s(watch);

    if (llabs(step_s) >= NODE_CLOCK_JUMP_S) {
        add_jump(watch, lead_s);
        log_jump(watch->log, step_s);
    } else {
        trust_old_jumps(watch, now_s);
    }
    return last_lead_s(watch) - watch->trusted_lead_s;
}

uint64_t node_clock_watch_sure_s(struct node_clock_watch *watch)
{
    /* In this order, a jump between the two lines publishes nothing. */
    const uint64_t now_s = node_clock_wall_s();
    const int64_t ahead_s = node_clock_watch_look(watch);

    if (ahead_s <= 0) {
        return now_s;
    }
    return now_s > (uint64_t)ahead_s ? now_s - (uint64_t)ahead_s : 0;
}
