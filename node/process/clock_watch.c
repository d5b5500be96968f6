/* SPDX-License-Identifier: Apache-2.0 */
#include "clock_watch.h"

#include "clock.h"

#include <stdlib.h>
#include <string.h>

#define DOUBT_S (UINT64_C(24) * 3600)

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

static void add_jump(struct node_clock_watch *watch, int64_t lead_s)
{
    if (llabs(lead_s - watch->trusted_lead_s) < NODE_CLOCK_JUMP_S) {
        watch->trusted_lead_s = lead_s;
        watch->doubted_count = 0;
        return;
    }
    while (watch->doubted_count == NODE_CLOCK_DOUBTS_MAX ||
           (watch->doubted_count > 0 && !is_last_a_step(watch, lead_s))) {
        watch->doubted_count--;
    }
    watch->doubted[watch->doubted_count++] =
        (struct node_clock_jump){lead_s, node_clock_wall_s()};
}

static void trust_old_jumps(struct node_clock_watch *watch, uint64_t now_s)
{
    while (watch->doubted_count > 0 &&
           now_s >= watch->doubted[0].at_s + DOUBT_S) {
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
