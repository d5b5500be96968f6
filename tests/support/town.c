/* SPDX-License-Identifier: Apache-2.0 */
#include "town.h"

#include "protocol/check.h"

#include <stdio.h>
#include <stdlib.h>

#define EVENTS_MAX 65536

static const char *const names[TOWN_SIZE] = {"ann", "ben", "cat", "dan", "eve"};

static struct assay_id id_of(uint8_t record)
{
    struct assay_id id;

    memset(id.hash, record, sizeof(id.hash));
    return id;
}

/* A record's number is every byte of its id. */
static uint8_t record_of(const struct assay_id *id)
{
    return id->hash[0];
}

static void add(struct town *town, enum townee to, uint64_t in_ms,
                const struct assay_broadcast_event *event, bool is_bad)
{
    ASSAY_CHECK(town->event_count < EVENTS_MAX);
    town->events[town->event_count++] = (struct town_event){
        .at_ms = town->now_ms + in_ms,
        .to = to,
        .event = *event,
        .is_bad = is_bad,
    };
}

/* What a node says reaches a neighbour after the link's delay. */
static void say(struct town *town, enum townee from, enum townee to,
                struct assay_broadcast_event event, bool is_bad)
{
    event.peer = (uint32_t)from;
    if (town->delay_ms[from][to] != 0) {
        add(town, to, town->delay_ms[from][to], &event, is_bad);
    }
}

static void send_record(struct town *town, enum townee from,
                        const struct assay_broadcast_action *action)
{
    enum townee to = (enum townee)action->peer;

    story_add(&town->story, town->now_ms, "%s -> %s: record %u", names[from],
              names[to], record_of(&action->id));
    ASSAY_CHECK(town->is_stored[from][record_of(&action->id)]);
    say(town, from, to,
        (struct assay_broadcast_event){.type = ASSAY_BROADCAST_GOSSIP,
                                       .id = action->id},
        false);
}

static void send_have(struct town *town, enum townee from, enum townee to)
{
    struct assay_id ids[ASSAY_HAVE_MAX];
    size_t count = assay_broadcast_take(town->machines[from], (uint32_t)to,
                                        town->now_ms, ids);
    char text[64] = "";
    size_t len = 0;

    for (size_t i = 0; i < count; i++) {
        if (len < sizeof(text) - 5) {
            len += (size_t)snprintf(text + len, sizeof(text) - len, " %u",
                                    record_of(&ids[i]));
        }
        say(town, from, to,
            (struct assay_broadcast_event){.type = ASSAY_BROADCAST_HAVE,
                                           .id = ids[i]},
            false);
    }
    if (count > 0) {
        story_add(&town->story, town->now_ms, "%s -> %s: I have%s", names[from],
                  names[to], text);
    }
}

static void send_graft(struct town *town, enum townee from,
                       const struct assay_broadcast_action *action)
{
    enum townee to = (enum townee)action->peer;

    story_add(&town->story, town->now_ms, "%s -> %s: give me %u", names[from],
              names[to], record_of(&action->id));
    say(town, from, to,
        (struct assay_broadcast_event){.type = ASSAY_BROADCAST_GRAFT,
                                       .id = action->id},
        false);
}

static void act(struct town *town, enum townee node,
                const struct assay_broadcast_action *action, bool is_bad)
{
    switch (action->type) {
    case ASSAY_BROADCAST_SEND_RECORD:
        send_record(town, node, action);
        break;
    case ASSAY_BROADCAST_SEND_HAVE:
        send_have(town, node, (enum townee)action->peer);
        break;
    case ASSAY_BROADCAST_SEND_GRAFT:
        send_graft(town, node, action);
        break;
    case ASSAY_BROADCAST_CHECK:
        add(town, node, TOWN_CHECK_MS,
            &(struct assay_broadcast_event){.type = ASSAY_BROADCAST_CHECKED,
                                            .id = action->id,
                                            .is_good = !is_bad},
            is_bad);
        break;
    case ASSAY_BROADCAST_BLAME:
        story_add(&town->story, town->now_ms, "%s blames %s", names[node],
                  names[action->peer]);
        break;
    }
}

static void step(struct town *town, enum townee node,
                 const struct assay_broadcast_event *from, bool is_bad)
{
    struct assay_broadcast_event event = *from;

    if (town->is_liar[node]) {
        return;
    }
    event.now_ms = town->now_ms;
    event.is_held = town->is_stored[node][record_of(&event.id)];
    if (event.type == ASSAY_BROADCAST_CHECKED) {
        story_add(&town->story, town->now_ms, "%s %s record %u", names[node],
                  event.is_good ? "stores" : "refuses", record_of(&event.id));
        town->is_stored[node][record_of(&event.id)] |= event.is_good;
    }
    assay_broadcast_step(town->machines[node], &event, &town->actions);
    for (size_t i = 0; i < town->actions.count; i++) {
        act(town, node, &town->actions.items[i], is_bad);
    }
}

void town_meet(struct town *town, enum townee one, enum townee other,
               uint64_t delay_ms)
{
    struct assay_broadcast_event event = {.type = ASSAY_BROADCAST_UP};

    ASSAY_CHECK(delay_ms > 0);
    town->delay_ms[one][other] = delay_ms;
    town->delay_ms[other][one] = delay_ms;
    event.peer = (uint32_t)other;
    step(town, one, &event, false);
    event.peer = (uint32_t)one;
    step(town, other, &event, false);
}

void town_part(struct town *town, enum townee one, enum townee other)
{
    struct assay_broadcast_event event = {.type = ASSAY_BROADCAST_DOWN};

    town->delay_ms[one][other] = 0;
    town->delay_ms[other][one] = 0;
    event.peer = (uint32_t)other;
    step(town, one, &event, false);
    event.peer = (uint32_t)one;
    step(town, other, &event, false);
}

void town_write(struct town *town, enum townee node, uint8_t record)
{
    story_add(&town->story, town->now_ms, "%s writes record %u", names[node],
              record);
    town->is_stored[node][record] = true;
    step(town, node,
         &(struct assay_broadcast_event){.type = ASSAY_BROADCAST_PUBLISH,
                                         .id = id_of(record)},
         false);
}

void town_compare(struct town *town, enum townee node, uint8_t record)
{
    story_add(&town->story, town->now_ms, "%s gets record %u by comparison",
              names[node], record);
    town->is_stored[node][record] = true;
    step(town, node,
         &(struct assay_broadcast_event){.type = ASSAY_BROADCAST_ANNOUNCE,
                                         .id = id_of(record)},
         false);
}

void town_push(struct town *town, enum townee liar, enum townee to,
               uint8_t record, bool is_bad)
{
    const struct assay_id id = id_of(record);

    story_add(&town->story, town->now_ms, "%s -> %s: record %u%s", names[liar],
              names[to], record, is_bad ? ", bad" : "");
    say(town, liar, to,
        (struct assay_broadcast_event){.type = ASSAY_BROADCAST_GOSSIP,
                                       .id = id},
        is_bad);
}

void town_announce(struct town *town, enum townee liar, enum townee to,
                   uint8_t record)
{
    story_add(&town->story, town->now_ms, "%s -> %s: I have %u", names[liar],
              names[to], record);
    say(town, liar, to,
        (struct assay_broadcast_event){.type = ASSAY_BROADCAST_HAVE,
                                       .id = id_of(record)},
        false);
}

/* The time at which something happens next: the event at *event_out, or, where
 * that is SIZE_MAX, a tick of *ticking_out. */
static uint64_t next_ms(const struct town *town, size_t *event_out,
                        enum townee *ticking_out)
{
    uint64_t at_ms = UINT64_MAX;

    *event_out = SIZE_MAX;
    for (size_t i = 0; i < town->event_count; i++) {
        if (town->events[i].at_ms < at_ms) {
            at_ms = town->events[i].at_ms;
            *event_out = i;
        }
    }
    for (int node = 0; node < TOWN_SIZE; node++) {
        uint64_t due_ms = assay_broadcast_deadline_ms(town->machines[node]);

        if (!town->is_liar[node] && due_ms < at_ms) {
            at_ms = due_ms;
            *event_out = SIZE_MAX;
            *ticking_out = (enum townee)node;
        }
    }
    return at_ms;
}

static void take_event(struct town *town, size_t index)
{
    struct town_event event = town->events[index];

    town->event_count--;
    memmove(&town->events[index], &town->events[index + 1],
            (town->event_count - index) * sizeof(event));
    step(town, event.to, &event.event, event.is_bad);
}

void town_run(struct town *town, uint64_t ms)
{
    uint64_t end_ms = town->now_ms + ms;
    enum townee ticking = ANN;
    size_t event;

    for (;;) {
        uint64_t at_ms = next_ms(town, &event, &ticking);

        if (at_ms > end_ms) {
            break;
        }
        town->now_ms = at_ms > town->now_ms ? at_ms : town->now_ms;
        if (event != SIZE_MAX) {
            take_event(town, event);
        } else {
            step(town, ticking,
                 &(struct assay_broadcast_event){.type = ASSAY_BROADCAST_TICK},
                 false);
        }
    }
    town->now_ms = end_ms;
}

struct town *town_new(void)
{
    struct town *town = calloc(1, sizeof(*town));

    ASSAY_CHECK(town != NULL);
    town->events = calloc(EVENTS_MAX, sizeof(*town->events));
    ASSAY_CHECK(town->events != NULL);
    town->now_ms = 1000;
    for (int node = 0; node < TOWN_SIZE; node++) {
        struct assay_broadcast_config config = {.seed = {(uint8_t)node}};
        enum assay_err err =
            assay_broadcast_new(&config, &town->machines[node]);

        ASSAY_CHECK(err == ASSAY_OK);
    }
    return town;
}

void town_free(struct town *town)
{
    if (town == NULL) {
        return;
    }
    for (int node = 0; node < TOWN_SIZE; node++) {
        assay_broadcast_free(town->machines[node]);
    }
    story_clear(&town->story);
    free(town->events);
    free(town);
}
