/* SPDX-License-Identifier: Apache-2.0 */
#include "schedules.h"

#include "../process/clock.h"
#include "../process/clock_watch.h"
#include "protocol/kinds/roster.h"
#include "protocol/rules/holding.h"
#include "store/acts/admit.h"
#include "store/desk/schedule.h"
#include "store/teams/grants.h"
#include "store/teams/hosted.h"
#include "store/view_rules.h"

/* While an hour is set, the clock is read this often: somebody may set the
 * clock, and the machine may sleep. */
#define LOOK_MS 250

/* After a failure, such as a full disk, and while the server is away. */
#define RETRY_S 10

/* If the clock was not read for longer than this, the machine has slept. */
#define SLEPT_S 5

/* More than a desk has. */
#define SERVERS_MAX 32

/* How surely a node is its desk's server. */
enum rank { BY_MEMBER, BY_ROOT, HOSTING, WITH_ADDRESS };

struct servers {
    struct assay_key keys[SERVERS_MAX];
    size_t count;
};

static bool has_address(const struct assay_desk_node *node)
{
    return assay_desk_address(&node->record).len > 0;
}

static enum rank rank_of(struct store_view *view,
                         const struct assay_desk_node *node)
{
    struct assay_key member;

    if (has_address(node)) {
        return WITH_ADDRESS;
    }
    return node->by->is_root &&
                   !store_admission_carried_for(view, node, &member)
               ? BY_ROOT
               : BY_MEMBER;
}

/* A node that lives for one sync has no list of peers, and may dial any. A
 * node that is only remembered may be a laptop that is shut. */
static bool dials(const struct node_schedules *schedules,
                  const struct assay_desk_node *node)
{
    return !assay_key_equal(&node->key, &schedules->given->key->pair.key) &&
           (schedules->given->is_alone || has_address(node) ||
            (node_neighbours_is_kept(schedules->neighbours, &node->key) &&
             !node_neighbours_dials_from_memory(schedules->neighbours,
                                                &node->key)));
}

static enum assay_err add_servers(const struct node_schedules *schedules,
                                  struct store_view *view,
                                  const struct assay_id *team,
                                  struct servers *servers)
{
    /* Inviting a colleague makes no server of a laptop. */
    struct assay_id own_record = {{0}};
    const bool only_invites =
        store_hosted_only_invites(view, team, &own_record);
    enum rank own =
        store_hosted_has(view, team) && !only_invites ? HOSTING : BY_MEMBER;
    struct assay_desk_node node = {.cursor = 0};
    enum assay_err err;

    while ((err = store_team_next_node(view, team, &node)) == ASSAY_OK) {
        if (assay_key_equal(&node.key, &schedules->given->key->pair.key) &&
            !assay_id_equal(&node.record.id, &own_record) &&
            rank_of(view, &node) > own) {
            own = rank_of(view, &node);
        }
    }
    /* Of several servers with an address, each stands in for the others. */
    if (err != ASSAY_E_NOT_FOUND || own == WITH_ADDRESS) {
        return assay_allow_not_found(err);
    }
    node.cursor = 0;
    while ((err = store_team_next_node(view, team, &node)) == ASSAY_OK) {
        if (rank_of(view, &node) >= own && dials(schedules, &node) &&
            servers->count < SERVERS_MAX) {
            servers->keys[servers->count++] = node.key;
        }
    }
    return assay_allow_not_found(err);
}

static enum assay_err find_servers(const struct node_schedules *schedules,
                                   const struct store_schedule *schedule,
                                   struct servers *servers_out)
{
    const struct assay_authority *by = NULL;
    struct store_view *view = NULL;
    struct store_row row;
    enum assay_err err =
        store_view_begin(schedules->given->ledger, STORE_NOW, &view);

    servers_out->count = 0;
    if (err == ASSAY_OK) {
        err = store_view_by_lsn(view, schedule->lsn, &row);
    }
    if (err == ASSAY_OK) {
        err = store_view_authority(view, assay_record_log(&row.record), &by);
    }
    if (err == ASSAY_OK && by != NULL) {
        err = add_servers(schedules, view, &by->team, servers_out);
    }
    store_view_end(view);
    return err;
}

static bool is_among(const struct servers *servers, const struct assay_key *key)
{
    for (size_t i = 0; i < servers->count; i++) {
        if (assay_key_equal(&servers->keys[i], key)) {
            return true;
        }
    }
    return false;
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

/* Asks the servers that are connected for a comparison. Any other begins with
 * one when it connects. */
static void ask(struct node_schedules *schedules,
                const struct store_schedule *schedule,
                const struct servers *servers)
{
    char id[ASSAY_ID_TEXT_MAX];
    struct node_log_line line;

    for (size_t i = 0; i < servers->count; i++) {
        compare(node_links_to(schedules->links, &servers->keys[i]));
    }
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
    assay_id_format(ASSAY_ID_NODE, servers->keys[0].bytes, id);
    node_log_text(&line, "node", id);
    node_log_end(&line);
}

/* Returns when to look at the schedule again. */
static uint64_t look_at(struct node_schedules *schedules,
                        const struct store_schedule *schedule, uint64_t now_s)
{
    struct servers servers;

    if (schedule->at_s > now_s) {
        return schedule->at_s;
    }
    if (find_servers(schedules, schedule, &servers) != ASSAY_OK) {
        return now_s + 1;
    }
    schedules->is_holding = schedules->overdue.is_waiting;
    if (servers.count > 0) {
        ask(schedules, schedule, &servers);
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

/* Publishes what has waited for this comparison, if the peer is a server. */
static void hear_server(struct node_schedules *schedules,
                        const struct node_link *link, bool is_equal)
{
    const bool is_settled =
        is_equal || schedules->unequal_count + 1 >= NODE_UNEQUAL_MAX;
    struct store_schedule schedule;
    struct servers servers;
    uint64_t cursor = 0;
    bool is_server = false;

    while (schedules->is_waiting &&
           store_schedule_next(schedules->given->ledger, &cursor, &schedule) ==
               ASSAY_OK) {
        if (schedule.at_s > schedules->asked_s ||
            find_servers(schedules, &schedule, &servers) != ASSAY_OK ||
            !is_among(&servers, link->node)) {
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
