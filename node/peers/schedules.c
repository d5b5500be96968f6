/* SPDX-License-Identifier: Apache-2.0 */
#include "schedules.h"

#include "../process/clock.h"
#include "../process/clock_watch.h"
#include "store/acts/servers.h"
#include "store/desk/schedule.h"
#include "store/view_rules.h"
#include "system/array.h"

/* While an hour is set, the clock is read this often: somebody may set the
 * clock, and the machine may sleep. */
#define LOOK_MS 250

/* After a failure, such as a full disk, and while the server is away. */
#define RETRY_S 10

/* If the clock was not read for longer than this, the machine has slept. */
#define SLEPT_S 5

/* What a node's servers mean for a schedule. */
struct duty {
    bool has_server;
    struct assay_key server; /* One of them. */
    /* To the server after whose comparison this node publishes; or NULL. */
    const struct node_link *equal;
};

/* No node knows another's settings. But if equal nodes dial each other, in a
 * pair or a ring, some of them see that an equal has called. A laptop that a
 * colleague dials sees that, too, so in a ring the server's clock has to agree.
 * A node that lives for one sync has no list of peers, and may dial any. */
static struct duty duty_among(const struct node_schedules *schedules,
                              const struct assay_buffer *candidates)
{
    const struct store_server *list = system_array_items(candidates);
    const struct node_link *dialled = nullptr;
    struct duty duty = {};
    bool is_called = false;

    for (size_t i = 0; i < candidates->len / sizeof(*list); i++) {
        const struct node_link *link =
            node_links_to(schedules->links, &list[i].key);
        const bool has_called =
            link != NULL && link->purpose == NODE_FROM_OUTSIDE;

        is_called |= has_called && list[i].is_equal;
        if (!schedules->given->is_alone && !list[i].is_announced &&
            !node_neighbours_is_dialled(schedules->neighbours, &list[i].key)) {
            continue;
        }
        if (!list[i].is_equal) {
            return (struct duty){.has_server = true, .server = list[i].key};
        }
        duty.has_server = true;
        duty.server = list[i].key;
        if (has_called) {
            duty.equal = link;
        } else if (link != NULL && node_peer_session(link->peer) != NULL &&
                   !link->is_clock_behind) {
            dialled = link;
        }
    }
    if (duty.equal == NULL && is_called) {
        duty.equal = dialled;
    }
    return duty;
}

static enum assay_err find_duty(const struct node_schedules *schedules,
                                const struct store_schedule *schedule,
                                struct duty *duty_out)
{
    const struct assay_authority *by = NULL;
    struct assay_buffer candidates = {};
    struct store_view *view = NULL;
    struct store_row row;
    enum assay_err err =
        store_view_begin(schedules->given->ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_view_by_lsn(view, schedule->lsn, &row);
    }
    if (err == ASSAY_OK) {
        err = store_view_authority(view, assay_record_log(&row.record), &by);
    }
    if (err == ASSAY_OK && by != NULL) {
        err = store_servers_list(view, &by->team,
                                 &schedules->given->key->pair.key, &candidates);
    }
    *duty_out = duty_among(schedules, &candidates);
    assay_buffer_clear(&candidates);
    store_view_end(view);
    return err;
}

/* Returns when to look at the schedule again. */
static uint64_t publish(const struct node_given *given,
                        const struct store_schedule *schedule, uint64_t now_s)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct node_log_line line;
    enum assay_err err =
        store_schedule_keep(given->ledger, &schedule->id, now_s);

    assay_id_format(ASSAY_ID_RECORD, schedule->id.hash, id);
    if (err == ASSAY_OK) {
        node_log_event(given->log, NODE_LOG_INFO, "published", "schedule", id);
    }
    if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
        return UINT64_MAX;
    }
    node_log_begin(&line, given->log, NODE_LOG_ERROR, "publish-failed");
    node_log_text(&line, "schedule", id);
    node_log_err(&line, err);
    node_log_end(&line);
    return now_s + RETRY_S;
}

/* Accepts NULL. */
static void compare(const struct node_link *link)
{
    struct assay_session *session =
        link == NULL ? NULL : node_peer_session(link->peer);

    if (session != NULL) {
        assay_session_sync(session);
    }
}

/* Leaves a schedule to the server. An equal one is asked for a comparison, and
 * begins with one when it connects. */
static void leave(struct node_schedules *schedules,
                  const struct store_schedule *schedule,
                  const struct duty *duty)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct node_log_line line;

    compare(duty->equal);
    schedules->is_waiting = true;
    if (schedule->at_s <= schedules->asked_s &&
        schedule->lsn <= schedules->asked_lsn) {
        return; /* It is in the log. */
    }
    if (schedule->lsn > schedules->asked_lsn) {
        schedules->asked_lsn = schedule->lsn;
    }
    node_log_begin(&line, schedules->given->log, NODE_LOG_INFO,
                   "publish-waiting");
    assay_id_format(ASSAY_ID_RECORD, schedule->id.hash, id);
    node_log_text(&line, "schedule", id);
    assay_id_format(ASSAY_ID_NODE, duty->server.bytes, id);
    node_log_text(&line, "node", id);
    node_log_end(&line);
}

/* Returns when to look at the schedule again. */
static uint64_t look_at(struct node_schedules *schedules,
                        const struct store_schedule *schedule, uint64_t now_s)
{
    struct duty duty;

    if (schedule->at_s > now_s) {
        return schedule->at_s;
    }
    if (find_duty(schedules, schedule, &duty) != ASSAY_OK) {
        return now_s + 1;
    }
    schedules->is_holding = schedules->overdue.is_waiting;
    if (duty.has_server) {
        leave(schedules, schedule, &duty);
    } else if (!schedules->is_holding) {
        return publish(schedules->given, schedule, now_s);
    }
    return now_s + RETRY_S;
}

/* Returns when to look again. */
static uint64_t look(struct node_schedules *schedules, uint64_t now_s)
{
    const bool was_holding = schedules->is_holding;
    struct store_schedule schedule;
    uint64_t due_s = UINT64_MAX;
    uint64_t cursor = 0;
    enum assay_err err;

    schedules->is_waiting = false;
    schedules->is_holding = false;
    while ((err = store_schedule_next(schedules->given->ledger, &cursor,
                                      &schedule)) == ASSAY_OK) {
        uint64_t at_s = look_at(schedules, &schedule, now_s);

        due_s = at_s < due_s ? at_s : due_s;
    }
    if (schedules->is_holding && !was_holding) {
        node_log_event(schedules->given->log, NODE_LOG_INFO, "publish-overdue",
                       NULL, NULL);
    }
    if (schedules->is_waiting) {
        schedules->asked_s = now_s;
    } else {
        schedules->unequal_count = 0;
    }
    return err == ASSAY_E_NOT_FOUND ? due_s : now_s + 1;
}

static void end_wait_if_over(struct node_schedules *schedules)
{
    if (schedules->overdue.is_waiting &&
        !node_overdue_must_wait(&schedules->overdue, schedules->given,
                                schedules->links, schedules->neighbours)) {
        schedules->overdue.is_waiting = false;
        schedules->due_s = 0;
    }
}

/* Publishes what has waited for this comparison with an equal server. */
static void hear_server(struct node_schedules *schedules,
                        const struct node_link *link, bool is_equal)
{
    const bool is_settled =
        is_equal || schedules->unequal_count + 1 >= NODE_UNEQUAL_MAX;
    struct store_schedule schedule;
    struct duty duty;
    uint64_t cursor = 0;
    bool is_server = false;

    while (schedules->is_waiting &&
           store_schedule_next(schedules->given->ledger, &cursor, &schedule) ==
               ASSAY_OK) {
        if (schedule.at_s > schedules->asked_s ||
            find_duty(schedules, &schedule, &duty) != ASSAY_OK ||
            duty.equal != link) {
            continue;
        }
        is_server = true;
        if (is_settled && !schedules->overdue.is_waiting) {
            (void)publish(schedules->given, &schedule,
                          node_clock_watch_sure_s(schedules->given->clock));
        }
    }
    if (is_server) {
        schedules->unequal_count =
            is_settled ? 0 : schedules->unequal_count + 1;
    }
}

void node_schedules_note(struct node_schedules *schedules)
{
    schedules->due_s = 0;
}

bool node_schedules_synced(struct node_schedules *schedules,
                           const struct node_link *link, bool is_equal)
{
    const bool needs_another =
        node_overdue_synced(&schedules->overdue, link->node, is_equal);

    end_wait_if_over(schedules);
    hear_server(schedules, link, is_equal);
    /* A node that lives for one sync has no neighbours to tell. It publishes
     * now, and the peer gets the records by one more comparison. */
    if (schedules->is_holding &&
        (needs_another || schedules->given->is_alone)) {
        (void)node_schedules_work(schedules);
        compare(link);
        return true;
    }
    return false;
}

uint64_t node_schedules_work(struct node_schedules *schedules)
{
    uint64_t now_s = node_clock_watch_sure_s(schedules->given->clock);

    /* The first call finds such a gap, too. */
    if (now_s > schedules->seen_s && now_s - schedules->seen_s > SLEPT_S) {
        node_overdue_begin(&schedules->overdue, schedules->links);
    }
    end_wait_if_over(schedules);
    /* While the node catches up, a cancellation may be on its way. */
    if (schedules->due_s <= now_s &&
        !node_links_are_withholding(schedules->links)) {
        schedules->due_s = look(schedules, now_s);
    }
    schedules->seen_s = schedules->due_s == UINT64_MAX ? UINT64_MAX : now_s;
    return schedules->due_s == UINT64_MAX
               ? UINT64_MAX
               : (node_clock_ms() / LOOK_MS + 1) * LOOK_MS;
}
