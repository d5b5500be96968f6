/* SPDX-License-Identifier: Apache-2.0 */
#include "turns.h"

#include "../process/clock.h"

/* A turn should take about a second: a few round trips are lost between two. */
#define QUICK_MS 500
#define PATIENCE_MIN_MS 2000
#define PATIENCE_MAX_MS 64000
#define PORTION_MIN 256
#define PORTION_MAX 32768

/* After so long without a turn, the line may be another one. */
#define FORGET_MS 300000

/* A peer closes the connection if it waits for ASSAY_SYNC_TURN_MS. */
#define WAIT_MAX_MS 90000

/* A stranger that wants to be a neighbour says so within a round trip. */
#define STRANGER_WAIT_MS 500

static struct assay_session_stats stats_of(const struct node_link *link)
{
    struct assay_session_stats stats = {.turn = ASSAY_TURN_NONE};

    if (link != NULL && link->state != NODE_LINK_OVER) {
        node_peer_stats(link->peer, &stats);
    }
    return stats;
}

static void give(struct node_link *link)
{
    struct assay_session *session = node_peer_session(link->peer);

    link->turn.wanted_ms = 0;
    if (session != NULL) {
        assay_session_give_turn(session);
    }
}

static void set_portion(struct node_link *link, uint64_t portion)
{
    struct assay_session *session = node_peer_session(link->peer);

    if (session != NULL) {
        assay_session_set_portion(session, portion);
    }
}

static uint64_t within(uint64_t min, uint64_t value, uint64_t max)
{
    if (value < min) {
        return min;
    }
    return value < max ? value : max;
}

static void adapt(struct node_turns *turns, bool was_quick)
{
    turns->patience_ms =
        within(PATIENCE_MIN_MS,
               was_quick ? turns->patience_ms / 2 : turns->patience_ms * 2,
               PATIENCE_MAX_MS);
    turns->portion =
        within(PORTION_MIN, was_quick ? turns->portion * 2 : turns->portion / 2,
               PORTION_MAX);
}

/* A peer that sends without a limit keeps its turn while it sends fast, or
 * faster than this node can write. */
static bool does_well(const struct node_turns *turns,
                      const struct assay_session_stats *stats)
{
    const uint64_t brought = stats->records_accepted - turns->accepted;

    return brought >= ASSAY_RECONCILE_PORTION_FIRST ||
           (brought > 0 && stats->unjudged_count >= PORTION_MIN);
}

/* Ends the turn if it is over, or too slow. */
static void look_at_holder(struct node_turns *turns, uint64_t now_ms)
{
    struct node_link *link = node_links_by_number(turns->links, turns->holder);
    const struct assay_session_stats stats = stats_of(link);

    if (stats.turn != ASSAY_TURN_TAKEN) {
        if (link != NULL && now_ms < turns->began_ms + QUICK_MS &&
            stats.records_accepted >= turns->accepted + PORTION_MIN) {
            link->turn.was_slow = false;
            adapt(turns, true);
        }
        turns->holder = 0;
    } else if (now_ms < turns->looked_ms + turns->patience_ms) {
        return;
    } else if (does_well(turns, &stats)) {
        turns->looked_ms = now_ms;
        turns->accepted = stats.records_accepted;
    } else {
        /* A peer that sends nothing at all says nothing about our line. */
        if (stats.records_accepted > turns->accepted) {
            adapt(turns, false);
        }
        link->turn.was_slow = true;
        turns->holder = 0;
    }
}

/* Anybody can connect to an open node, and must not get into its queue. */
static bool is_stranger(const struct node_link *link)
{
    return link->purpose == NODE_FROM_OUTSIDE && !link->is_listed &&
           link->state != NODE_LINK_NEIGHBOUR;
}

static bool goes_before(const struct node_link *link,
                        const struct node_link *other)
{
    if (link->turn.was_slow != other->turn.was_slow) {
        return other->turn.was_slow;
    }
    return link->turn.wanted_ms < other->turn.wanted_ms;
}

struct queue {
    struct node_link *first;
    size_t count;
    uint64_t due_ms; /* When one will have waited too long. */
};

/* Lets those go at once that don't have to wait, or can't any longer. */
static struct queue find_queue(const struct node_turns *turns, uint64_t now_ms)
{
    struct queue queue = {.due_ms = UINT64_MAX};
    struct node_link *link = NULL;

    while ((link = node_links_after(turns->links, link)) != NULL) {
        if (stats_of(link).turn != ASSAY_TURN_WANTED) {
            link->turn.wanted_ms = 0;
            continue;
        }
        if (link->turn.wanted_ms == 0) {
            link->turn.wanted_ms = now_ms;
        }
        const uint64_t limit_ms =
            link->turn.wanted_ms +
            (is_stranger(link) ? STRANGER_WAIT_MS : WAIT_MAX_MS);

        if (now_ms >= limit_ms) {
            set_portion(link, is_stranger(link) ? 0 : PORTION_MIN);
            give(link);
            continue;
        }
        queue.due_ms = limit_ms < queue.due_ms ? limit_ms : queue.due_ms;
        if (is_stranger(link)) {
            continue;
        }
        queue.count++;
        if (queue.first == NULL || goes_before(link, queue.first)) {
            queue.first = link;
        }
    }
    return queue;
}

/* The portion is for the link's next turn. Alone, it needs none. */
static void begin(struct node_turns *turns, const struct queue *queue,
                  uint64_t now_ms)
{
    if (turns->portion == 0 || now_ms > turns->looked_ms + FORGET_MS) {
        turns->patience_ms = PATIENCE_MIN_MS;
        turns->portion = ASSAY_RECONCILE_PORTION_FIRST;
    }
    turns->holder = queue->first->number;
    turns->began_ms = now_ms;
    turns->looked_ms = now_ms;
    turns->accepted = stats_of(queue->first).records_accepted;
    turns->is_shared = queue->count > 1;
    set_portion(queue->first, turns->is_shared ? turns->portion : 0);
    give(queue->first);
}

uint64_t node_turns_work(struct node_turns *turns)
{
    const uint64_t now_ms = node_clock_ms();

    if (turns->holder != 0) {
        look_at_holder(turns, now_ms);
    }
    const struct queue queue = find_queue(turns, now_ms);

    if (turns->holder == 0 && queue.count == 0) {
        return queue.due_ms;
    }
    if (turns->holder == 0) {
        begin(turns, &queue, now_ms);
    } else if (queue.count > 0 && !turns->is_shared) {
        turns->is_shared = true;
        set_portion(node_links_by_number(turns->links, turns->holder),
                    turns->portion);
    }
    const uint64_t look_ms = turns->looked_ms + turns->patience_ms;

    return look_ms < queue.due_ms ? look_ms : queue.due_ms;
}
