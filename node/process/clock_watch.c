/* SPDX-License-Identifier: Apache-2.0 */
#include "clock_watch.h"

#include "clock.h"

#include <stdlib.h>

#define DOUBT_MS (UINT64_C(24) * 3600 * 1000)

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
    const int64_t lead_s = node_clock_lead_s();

    return (struct node_clock_watch){
        .log = log, .trusted_lead_s = lead_s, .lead_s = lead_s};
}

int64_t node_clock_watch_look(struct node_clock_watch *watch)
{
    const int64_t lead_s = node_clock_lead_s();

    if (llabs(lead_s - watch->lead_s) >= NODE_CLOCK_JUMP_S) {
        watch->jumped_ms = node_clock_ms();
        log_jump(watch->log, lead_s - watch->lead_s);
        watch->lead_s = lead_s;
    }
    if (llabs(watch->lead_s - watch->trusted_lead_s) < NODE_CLOCK_JUMP_S ||
        node_clock_ms() - watch->jumped_ms >= DOUBT_MS) {
        watch->trusted_lead_s = watch->lead_s;
    }
    return watch->lead_s - watch->trusted_lead_s;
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
