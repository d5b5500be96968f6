/* SPDX-License-Identifier: Apache-2.0 */
#include "states.h"

#include "../process/clock.h"
#include "in_step.h"
#include "store/teams/suppliers.h"
#include "system/files.h"
#include "workflow/conditions.h"

#include <stdio.h>
#include <stdlib.h>

/* The file is written at once, but in the long run no more often than this. */
#define WRITE_MS 250
#define WRITES_AHEAD_MS 4000

/* A node can become listed while it is connected. */
#define LOOK_MS 5000

/* How far the file may be behind on when a connected node was heard. */
#define HEARD_S 60

/* A peer keeps one connection for each key. If one peer closes the only one
 * that we have dialled as a duplicate so often, with no longer pause, another
 * node has our key. If that peer connects to us in between, we have only
 * dialled each other at once. */
#define DISPLACED_WHY "peer: duplicate"
#define DISPLACED_MIN 3
#define DISPLACED_PAUSE_S 900

struct node_states {
    const struct node_given *given;
    const struct node_links *links;
    const struct node_neighbours *neighbours;
    struct store_peer_states all;
    int lock_fd;
    bool has_changed;
    uint64_t write_ms; /* Not before. */
    uint64_t look_ms;
    uint64_t written_s;
    uint64_t displaced_s; /* When it last happened; 0: long ago. */
    unsigned displaced[STORE_PEER_STATES_MAX]; /* For each entry of the list. */
    struct store_peer_state list[STORE_PEER_STATES_MAX];
};

static bool is_wanted(const struct node_states *states,
                      const struct node_link *link)
{
    return link->node != NULL &&
           (link->is_listed || link->purpose == NODE_FOR_SYNC ||
            node_neighbours_is_known(states->neighbours, link->node));
}

/* When the list is full, the node that was not heard for longest goes. */
static struct store_peer_state *entry_of(struct node_states *states,
                                         const struct assay_key *node)
{
    struct store_peer_state *entry = states->list;

    for (size_t i = 0; i < states->all.count; i++) {
        if (assay_key_equal(&states->list[i].node, node)) {
            return &states->list[i];
        }
        if (states->list[i].heard_s < entry->heard_s) {
            entry = &states->list[i];
        }
    }
    if (states->all.count < STORE_PEER_STATES_MAX) {
        entry = &states->list[states->all.count++];
    }
    *entry = (struct store_peer_state){.node = *node};
    states->displaced[entry - states->list] = 0;
    return entry;
}

static void note_dialled(struct node_states *states,
                         struct store_peer_state *entry)
{
    const bool is_dialled =
        node_neighbours_is_dialled(states->neighbours, &entry->node);

    states->has_changed |= entry->is_dialled != is_dialled;
    entry->is_dialled = is_dialled;
}

static void note_open(struct node_states *states, const struct node_link *link)
{
    struct store_peer_state *entry = entry_of(states, link->node);
    const uint64_t heard_s = node_link_heard_s(link);
    const bool takes_nothing =
        link->shares_no_team ||
        (link->is_compared && node_link_unfollowed(states->given, link).is_all);

    if (link->purpose == NODE_FROM_OUTSIDE) {
        states->displaced[entry - states->list] = 0;
    }
    states->has_changed |= entry->reason != STORE_PEER_CONNECTED ||
                           entry->takes_nothing != takes_nothing ||
                           heard_s >= states->written_s + HEARD_S;
    *entry = (struct store_peer_state){.node = *link->node,
                                       .reason = STORE_PEER_CONNECTED,
                                       .heard_s = heard_s,
                                       .is_dialled = entry->is_dialled,
                                       .takes_nothing = takes_nothing};
    note_dialled(states, entry);
}

static void note_displaced(struct node_states *states,
                           const struct store_peer_state *entry)
{
    char id[ASSAY_ID_TEXT_MAX];
    char detail[ASSAY_ID_TEXT_MAX + 48];

    states->displaced_s = node_clock_wall_s();
    if (++states->displaced[entry - states->list] >= DISPLACED_MIN) {
        assay_id_format(ASSAY_ID_NODE, entry->node.bytes, id);
        (void)snprintf(detail, sizeof(detail),
                       "It is connected to the peer %s.", id);
        workflow_condition_set(states->given->ledger, WORKFLOW_NODE_CLONED,
                               detail, states->displaced_s);
    }
}

static void forget_displaced(struct node_states *states)
{
    if (states->displaced_s != 0 &&
        node_clock_wall_s() - states->displaced_s > DISPLACED_PAUSE_S) {
        states->displaced_s = 0;
        memset(states->displaced, 0, sizeof(states->displaced));
        workflow_condition_set(states->given->ledger, WORKFLOW_NODE_CLONED,
                               NULL, 0);
    }
}

static bool is_named(const struct node_states *states,
                     const struct assay_key *node)
{
    const struct assay_key *named = NULL;
    size_t index = 0;

    do {
        named = node_neighbours_named_at(states->neighbours, index++);
    } while (named != NULL && !assay_key_equal(named, node));
    return named != NULL;
}

/* Nobody needs to hear that a node must upgrade once it has been removed. */
static void forget_outdated(struct node_states *states)
{
    for (size_t i = 0; i < states->all.count; i++) {
        struct store_peer_state *entry = &states->list[i];

        if (entry->reason == STORE_PEER_OUTDATED &&
            !is_named(states, &entry->node)) {
            *entry = (struct store_peer_state){.node = entry->node,
                                               .heard_s = entry->heard_s};
            states->has_changed = true;
        }
    }
}

/* A node at a port may only be away. A room is meant to be there at all times,
 * and whoever runs a command wants to know now. */
static bool is_gone(const struct node_states *states,
                    const struct node_link *link, enum node_link_state before)
{
    return link->reason == STORE_PEER_REFUSED ||
           link->reason == STORE_PEER_WRONG_NODE ||
           (before < NODE_LINK_OPEN && link->purpose != NODE_FROM_OUTSIDE &&
            (states->given->is_alone || link->address.way != NODE_BY_TCP));
}

static void note_over(struct node_states *states, const struct node_link *link,
                      enum node_link_state before)
{
    struct store_peer_state *entry = entry_of(states, link->node);

    note_dialled(states, entry);
    if (is_gone(states, link, before)) {
        store_suppliers_note(states->given->ledger, node_clock_wall_s(),
                             link->node, nullptr);
    }
    if (link->purpose != NODE_FROM_OUTSIDE &&
        strcmp(link->why, DISPLACED_WHY) == 0) {
        note_displaced(states, entry);
    }
    if (before < NODE_LINK_OPEN && entry->reason == link->reason &&
        strcmp(entry->text, link->why) == 0) {
        return;
    }
    if (before >= NODE_LINK_OPEN) {
        entry->heard_s = node_link_heard_s(link);
    }
    entry->reason = link->reason;
    (void)snprintf(entry->text, sizeof(entry->text), "%s", link->why);
    states->has_changed = true;
}

static bool is_open(const struct node_link *link)
{
    return link != NULL && link->state >= NODE_LINK_OPEN &&
           link->state != NODE_LINK_OVER;
}

void node_states_note(struct node_states *states, const struct node_link *link,
                      enum node_link_state before)
{
    if (link->node == NULL) {
        return;
    }
    const struct node_link *best = node_links_to(states->links, link->node);

    if (is_open(best)) {
        if (is_wanted(states, best)) {
            note_open(states, best);
        }
    } else if (link->state == NODE_LINK_OVER &&
               (is_wanted(states, link) ||
                node_states_get(states, link->node).reason ==
                    STORE_PEER_CONNECTED)) {
        note_over(states, link, before);
    }
}

/* A node that lives for one sync must not look like one that stays. */
static void write_file(struct node_states *states)
{
    const uint64_t now_ms = node_clock_ms();

    states->written_s = node_clock_wall_s();
    states->has_changed =
        !states->given->is_alone &&
        store_peer_states_write(states->given->ledger, &states->all,
                                &states->lock_fd) != ASSAY_OK;
    if (states->has_changed) {
        states->write_ms = now_ms + LOOK_MS;
    } else if (states->write_ms + WRITES_AHEAD_MS < now_ms) {
        states->write_ms = now_ms - WRITES_AHEAD_MS;
    } else {
        states->write_ms += WRITE_MS;
    }
}

uint64_t node_states_work(struct node_states *states)
{
    const uint64_t now_ms = node_clock_ms();
    const struct node_link *link = NULL;

    forget_outdated(states);
    if (now_ms >= states->look_ms) {
        states->look_ms = now_ms + LOOK_MS;
        for (size_t i = 0; i < states->all.count; i++) {
            note_dialled(states, &states->list[i]);
        }
        forget_displaced(states);
        while ((link = node_links_after(states->links, link)) != NULL) {
            if (is_open(link)) {
                node_states_note(states, link, link->state);
            }
        }
    }
    if (states->has_changed && now_ms >= states->write_ms) {
        write_file(states);
    }
    if (states->has_changed) {
        return states->write_ms;
    }
    return node_links_after(states->links, NULL) != NULL ? states->look_ms
                                                         : UINT64_MAX;
}

const struct store_peer_states *
node_states_all(const struct node_states *states)
{
    return &states->all;
}

struct store_peer_state node_states_get(const struct node_states *states,
                                        const struct assay_key *node)
{
    return store_peer_states_get(&states->all, node);
}

enum assay_err node_states_new(const struct node_given *given,
                               const struct node_links *links,
                               const struct node_neighbours *neighbours,
                               struct node_states **states_out)
{
    struct node_states *states = calloc(1, sizeof(*states));
    struct store_peer_states stored;

    if (states == NULL ||
        store_peer_states_read(given->ledger, &stored) != ASSAY_OK) {
        free(states);
        return ASSAY_E_NOMEM;
    }
    for (size_t i = 0; i < stored.count; i++) {
        states->list[i] = (struct store_peer_state){
            .node = stored.list[i].node, .heard_s = stored.list[i].heard_s};
    }
    states->all = (struct store_peer_states){
        .is_running = true, .list = states->list, .count = stored.count};
    store_peer_states_clear(&stored);
    states->given = given;
    states->links = links;
    states->neighbours = neighbours;
    states->lock_fd = -1;
    write_file(states);
    *states_out = states;
    return ASSAY_OK;
}

void node_states_free(struct node_states *states)
{
    if (states == NULL) {
        return;
    }
    if (states->has_changed) {
        write_file(states);
    }
    system_files_close(states->lock_fd);
    free(states);
}
