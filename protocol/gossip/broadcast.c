/* SPDX-License-Identifier: Apache-2.0 */
#include "broadcast.h"

#include "../check.h"
#include "seen.h"

#include <stdlib.h>

/* Neighbours have places from 0 on, so that a set of them is a 64-bit mask. */
#define NO_PLACE ASSAY_ACTIVE_MAX

_Static_assert(ASSAY_RANDOM_SEED_SIZE >= crypto_shorthash_KEYBYTES,
               "the seed is the key of the table");

struct neighbour {
    uint32_t peer;
    uint64_t told_count;   /* Of the ids to announce, those it was told. */
    uint32_t repeat_count; /* Copies in a row that it had sent before. */

    /* What it was asked for since a time, and whether it has sent a record. */
    uint64_t asked_ms;
    uint32_t asked_count;
    bool has_sent;
};

struct assay_broadcast {
    uint64_t up; /* The places that are taken. */
    struct neighbour neighbours[ASSAY_ACTIVE_MAX];
    struct assay_seen_table seen;

    /* Ids to announce, in a ring, and how many there ever were. */
    struct assay_id news[ASSAY_NEWS_MAX];
    uint64_t news_count;
    uint64_t deadline_ms;
};

/* What one step works on. */
struct run {
    struct assay_broadcast *broadcast;
    const struct assay_broadcast_event *event;
    struct assay_broadcast_actions *out;
    size_t place; /* Of the event's peer. */
    uint64_t bit;
};

static uint64_t bit_of(size_t place)
{
    return UINT64_C(1) << place;
}

static size_t find_neighbour(const struct assay_broadcast *broadcast,
                             uint32_t peer)
{
    size_t place = 0;

    while (place < ASSAY_ACTIVE_MAX &&
           ((broadcast->up & bit_of(place)) == 0 ||
            broadcast->neighbours[place].peer != peer)) {
        place++;
    }
    return place;
}

static void act(struct run *run, enum assay_broadcast_action_type type,
                size_t place)
{
    ASSAY_CHECK(run->out->count < ASSAY_BROADCAST_ACTIONS_MAX);
    run->out->items[run->out->count++] = (struct assay_broadcast_action){
        .type = type,
        .peer = run->broadcast->neighbours[place].peer,
        .id = run->event->id};
}

/* --- Neighbours */

static void on_up(struct run *run)
{
    struct assay_broadcast *broadcast = run->broadcast;

    if (run->place != NO_PLACE || ~broadcast->up == 0) {
        return;
    }
    size_t place = (size_t)__builtin_ctzll(~broadcast->up);
    broadcast->neighbours[place] = (struct neighbour){
        .peer = run->event->peer, .told_count = broadcast->news_count};
    broadcast->up |= bit_of(place);
}

static void on_down(struct run *run)
{
    run->broadcast->up &= ~run->bit;
    assay_seen_forget(&run->broadcast->seen, run->bit);
}

/* --- Records on their way out */

/* Sends the record to all neighbours that are not known to have it. */
static void pass_on(struct run *run, struct assay_seen *seen)
{
    uint64_t to = run->broadcast->up & ~seen->knowing;

    seen->state = ASSAY_SEEN_PASSED;
    seen->knowing |= to;
    for (size_t place = 0; place < ASSAY_ACTIVE_MAX; place++) {
        if ((to & bit_of(place)) != 0) {
            act(run, ASSAY_BROADCAST_SEND_RECORD, place);
        }
    }
}

/* The record was written here, or came as gossip and is good. */
static void on_good(struct run *run)
{
    pass_on(run, assay_seen_add(&run->broadcast->seen, &run->event->id));
}

/* A comparison of ledgers brings many records that others may have long since,
 * so they are announced. But one that also came as gossip is new. */
static void on_announce(struct run *run)
{
    struct assay_broadcast *broadcast = run->broadcast;
    struct assay_seen *seen = assay_seen_add(&broadcast->seen, &run->event->id);

    if (seen->state == ASSAY_SEEN_PASSED) {
        return;
    }
    if (seen->giving != 0) {
        pass_on(run, seen);
        return;
    }
    seen->state = ASSAY_SEEN_PASSED;
    broadcast->news[broadcast->news_count++ % ASSAY_NEWS_MAX] = seen->id;
    if (broadcast->deadline_ms == UINT64_MAX) {
        broadcast->deadline_ms = run->event->now_ms + ASSAY_HAVE_MS;
    }
}

static void on_tick(struct run *run)
{
    struct assay_broadcast *broadcast = run->broadcast;

    if (run->event->now_ms < broadcast->deadline_ms) {
        return;
    }
    broadcast->deadline_ms = UINT64_MAX;
    for (size_t place = 0; place < ASSAY_ACTIVE_MAX; place++) {
        if ((broadcast->up & bit_of(place)) != 0 &&
            broadcast->neighbours[place].told_count < broadcast->news_count) {
            act(run, ASSAY_BROADCAST_SEND_HAVE, place);
        }
    }
}

/* PROTOCOL 6.3: "A node that announces a record MUST send it on request." */
static void on_graft(struct run *run)
{
    struct assay_seen *seen =
        assay_seen_find(&run->broadcast->seen, &run->event->id);

    if (!run->event->is_held) {
        return;
    }
    if (seen != NULL) {
        seen->knowing |= run->bit;
    }
    act(run, ASSAY_BROADCAST_SEND_RECORD, run->place);
}

/* --- Records on their way in */

/* Whether one more record may be asked of a neighbour now. One that was asked
 * for many and has sent none is blamed. */
static bool may_ask(struct run *run, size_t place)
{
    struct neighbour *neighbour = &run->broadcast->neighbours[place];
    uint64_t now_ms = run->event->now_ms;

    if (now_ms - neighbour->asked_ms >= ASSAY_ASK_MS) {
        if (neighbour->asked_count >= ASSAY_UNANSWERED_MAX &&
            !neighbour->has_sent) {
            act(run, ASSAY_BROADCAST_BLAME, place);
        }
        neighbour->asked_ms = now_ms;
        neighbour->asked_count = 0;
        neighbour->has_sent = false;
    }
    if (neighbour->asked_count == ASSAY_ASKS_MAX) {
        return false;
    }
    neighbour->asked_count++;
    return true;
}

static void ask(struct run *run, size_t place)
{
    if (may_ask(run, place)) {
        act(run, ASSAY_BROADCAST_SEND_GRAFT, place);
    }
}

/* Everybody who announces a record is asked for it, until a copy has come: so
 * nobody can keep it away by a promise. */
static void on_have(struct run *run)
{
    struct assay_seen_table *table = &run->broadcast->seen;
    struct assay_seen *seen = run->event->is_held
                                  ? assay_seen_find(table, &run->event->id)
                                  : assay_seen_add(table, &run->event->id);

    if (seen == NULL) {
        return;
    }
    seen->knowing |= run->bit;
    if (!run->event->is_held && seen->state == ASSAY_SEEN_MISSING &&
        (seen->giving & run->bit) == 0) {
        ask(run, run->place);
    }
}

/* Counts what a neighbour sends again and again. */
static void note_repeat(struct run *run)
{
    struct neighbour *neighbour = &run->broadcast->neighbours[run->place];

    if (++neighbour->repeat_count == ASSAY_REPEATS_MAX) {
        neighbour->repeat_count = 0;
        act(run, ASSAY_BROADCAST_BLAME, run->place);
    }
}

/* Of each neighbour one copy of a record is looked at. One that comes while
 * another is being checked does not count: it is asked for again if the other
 * is refused. */
static void on_gossip(struct run *run)
{
    struct neighbour *neighbour = &run->broadcast->neighbours[run->place];
    struct assay_seen *seen =
        assay_seen_add(&run->broadcast->seen, &run->event->id);

    if ((seen->giving & run->bit) != 0) {
        note_repeat(run);
        return;
    }
    neighbour->repeat_count = 0;
    neighbour->has_sent = true;
    seen->knowing |= run->bit;
    if (seen->state == ASSAY_SEEN_CHECKING) {
        return;
    }
    seen->giving |= run->bit;
    if (seen->state == ASSAY_SEEN_MISSING && !run->event->is_held) {
        /* PROTOCOL 6.3: "A node MUST NOT push or announce a record before it
         * has checked the record and found it valid." */
        seen->state = ASSAY_SEEN_CHECKING;
        act(run, ASSAY_BROADCAST_CHECK, run->place);
    }
}

/* An id does not cover the signature, so another copy of a bad record may be
 * good. */
static void on_refused(struct run *run)
{
    struct assay_seen *seen =
        assay_seen_find(&run->broadcast->seen, &run->event->id);

    if (seen == NULL || seen->state != ASSAY_SEEN_CHECKING) {
        return;
    }
    seen->state = ASSAY_SEEN_MISSING;
    for (size_t place = 0; place < ASSAY_ACTIVE_MAX; place++) {
        if ((seen->knowing & ~seen->giving & bit_of(place)) != 0) {
            ask(run, place);
        }
    }
}

/* --- All events */

static bool is_from_neighbour(enum assay_broadcast_event_type type)
{
    return type == ASSAY_BROADCAST_DOWN || type == ASSAY_BROADCAST_GOSSIP ||
           type == ASSAY_BROADCAST_HAVE || type == ASSAY_BROADCAST_GRAFT;
}

static void run_event(struct run *run)
{
    switch (run->event->type) {
    case ASSAY_BROADCAST_UP:
        on_up(run);
        break;
    case ASSAY_BROADCAST_DOWN:
        on_down(run);
        break;
    case ASSAY_BROADCAST_PUBLISH:
        on_good(run);
        break;
    case ASSAY_BROADCAST_ANNOUNCE:
        on_announce(run);
        break;
    case ASSAY_BROADCAST_GOSSIP:
        on_gossip(run);
        break;
    case ASSAY_BROADCAST_CHECKED:
        if (run->event->is_good) {
            on_good(run);
        } else {
            on_refused(run);
        }
        break;
    case ASSAY_BROADCAST_HAVE:
        on_have(run);
        break;
    case ASSAY_BROADCAST_GRAFT:
        on_graft(run);
        break;
    case ASSAY_BROADCAST_TICK:
        on_tick(run);
        break;
    }
}

void assay_broadcast_step(struct assay_broadcast *broadcast,
                          const struct assay_broadcast_event *event,
                          struct assay_broadcast_actions *actions_out)
{
    struct run run = {.broadcast = broadcast,
                      .event = event,
                      .out = actions_out,
                      .place = find_neighbour(broadcast, event->peer)};

    actions_out->count = 0;
    if (run.place != NO_PLACE) {
        run.bit = bit_of(run.place);
    } else if (is_from_neighbour(event->type)) {
        return;
    }
    run_event(&run);
}

size_t assay_broadcast_take(struct assay_broadcast *broadcast, uint32_t peer,
                            uint64_t now_ms,
                            struct assay_id ids_out[ASSAY_HAVE_MAX])
{
    size_t place = find_neighbour(broadcast, peer);
    size_t count = 0;

    if (place == NO_PLACE) {
        return 0;
    }
    uint64_t *told = &broadcast->neighbours[place].told_count;
    if (broadcast->news_count - *told > ASSAY_NEWS_MAX) {
        *told = broadcast->news_count - ASSAY_NEWS_MAX;
    }
    while (*told < broadcast->news_count && count < ASSAY_HAVE_MAX) {
        ids_out[count++] = broadcast->news[(*told)++ % ASSAY_NEWS_MAX];
    }
    if (*told < broadcast->news_count) {
        broadcast->deadline_ms = now_ms;
    }
    return count;
}

uint64_t assay_broadcast_deadline_ms(const struct assay_broadcast *broadcast)
{
    return broadcast->deadline_ms;
}

void assay_broadcast_count(const struct assay_broadcast *broadcast,
                           struct assay_broadcast_counts *counts_out)
{
    size_t peers = 0;

    for (uint64_t left = broadcast->up; left != 0; left &= left - 1) {
        peers++;
    }
    *counts_out = (struct assay_broadcast_counts){
        .peers = peers,
        .seen = assay_seen_count(&broadcast->seen, ASSAY_SEEN_PASSED),
        .missing = assay_seen_count(&broadcast->seen, ASSAY_SEEN_MISSING),
    };
}

enum assay_err assay_broadcast_new(const struct assay_broadcast_config *config,
                                   struct assay_broadcast **out)
{
    size_t seen_max =
        config->seen_max == 0 ? ASSAY_SEEN_DEFAULT : config->seen_max;

    if (seen_max < ASSAY_SEEN_MIN || seen_max > ASSAY_SEEN_MAX) {
        return ASSAY_E_LIMIT;
    }
    struct assay_broadcast *broadcast = calloc(1, sizeof(*broadcast));
    if (broadcast == NULL) {
        return ASSAY_E_NOMEM;
    }
    enum assay_err err =
        assay_seen_init(&broadcast->seen, seen_max, config->seed);
    if (err != ASSAY_OK) {
        free(broadcast);
        return err;
    }
    broadcast->deadline_ms = UINT64_MAX;
    *out = broadcast;
    return ASSAY_OK;
}

void assay_broadcast_free(struct assay_broadcast *broadcast)
{
    if (broadcast != NULL) {
        assay_seen_clear(&broadcast->seen);
        free(broadcast);
    }
}
