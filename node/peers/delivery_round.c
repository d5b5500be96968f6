/* SPDX-License-Identifier: Apache-2.0 */
#include "delivery_round.h"

#include "../process/clock.h"
#include "store/delivery/needs.h"

#include <stdlib.h>

/* A peer that gets a record mostly has stored it by then. */
#define PAUSE_MIN_MS 250

/* The probe that waits for its answer. */
struct node_probe {
    struct store_needs needs;
    struct {
        struct assay_id id;
        uint32_t bits; /* Of its needs. */
    } tracked[ASSAY_WANT_MAX];
    size_t count;
};

static const struct store_recipient *
find_recipient(const struct node_delivery_desk *desk,
               const struct assay_key *node, size_t *cursor)
{
    while (*cursor < desk->recipients.count) {
        const struct store_recipient *recipient =
            &desk->recipients.list[(*cursor)++];

        if (store_recipient_has_node(recipient, node)) {
            return recipient;
        }
    }
    return NULL;
}

/* One node can host several desks, each with further nodes. */
static void find_open_at(const struct node_delivery_desk *desk,
                         const struct assay_key *node,
                         bool is_open_out[STORE_TRACKED_MAX])
{
    const struct store_recipient *recipient = NULL;
    size_t cursor = 0;

    memset(is_open_out, false, STORE_TRACKED_MAX);
    while ((recipient = find_recipient(desk, node, &cursor)) != NULL) {
        (void)node_delivery_find_open(desk, recipient, is_open_out);
    }
}

/* Goes on from the round's place in one desk; false when the probe is full. A
 * record that doesn't fit into an empty probe is left out. */
static bool fill(struct node_probe *probe, struct node_link *link,
                 struct store_view *view, const struct node_delivery_desk *desk)
{
    bool is_open[STORE_TRACKED_MAX];

    find_open_at(desk, link->node, is_open);
    for (size_t *at = &link->round.index; *at < desk->answers.count; ++*at) {
        const struct assay_id *id = &desk->answers.tracked[*at].id;

        if (!is_open[*at]) {
            continue;
        }
        const uint32_t bits = probe->count < ASSAY_WANT_MAX
                                  ? store_needs_add(view, id, &probe->needs)
                                  : 0;

        if (bits != 0) {
            probe->tracked[probe->count].id = *id;
            probe->tracked[probe->count++].bits = bits;
        } else if (probe->count > 0) {
            return false;
        }
    }
    return true;
}

/* False at the end of the round. */
static bool send_probe(struct node_link *link, struct store_view *view,
                       const struct node_delivery_desk *desks, size_t count)
{
    struct node_probe *probe = calloc(1, sizeof(*probe));

    while (probe != NULL && link->round.desk < count &&
           fill(probe, link, view, &desks[link->round.desk])) {
        link->round.desk++;
        link->round.index = 0;
    }
    struct assay_session *session = probe != NULL && probe->count > 0
                                        ? node_peer_session(link->peer)
                                        : NULL;

    if (session == NULL ||
        assay_session_probe(session, probe->needs.ids, probe->needs.count) !=
            ASSAY_OK) {
        free(probe);
        return false;
    }
    node_link_log(link, NODE_LOG_DEBUG, "peer-asked", NULL);
    link->round.probe = probe;
    link->round.has_asked = true;
    return true;
}

static void end_round(struct node_link *link, uint64_t now_ms)
{
    uint64_t pause_ms = now_ms - link->round.began_ms;

    pause_ms = pause_ms > PAUSE_MIN_MS ? pause_ms : PAUSE_MIN_MS;
    pause_ms = pause_ms < NODE_DELIVERY_PAUSE_MAX_MS
                   ? pause_ms
                   : NODE_DELIVERY_PAUSE_MAX_MS;
    link->round.due_ms = link->round.has_asked ? now_ms + pause_ms : UINT64_MAX;
    link->round.has_asked = false;
    link->round.desk = 0;
    link->round.index = 0;
}

uint64_t node_delivery_find_open(const struct node_delivery_desk *desk,
                                 const struct store_recipient *recipient,
                                 bool is_open_out[STORE_TRACKED_MAX])
{
    const uint64_t now_s = node_clock_wall_s();
    uint8_t answers[STORE_TRACKED_MAX];
    uint64_t newest_s = 0;

    store_recipient_answers(recipient, &desk->answers, answers);
    for (size_t i = 0; i < desk->answers.count; i++) {
        const struct store_tracked *tracked = &desk->answers.tracked[i];

        if (answers[i] != STORE_ANSWER_HAS &&
            store_tracked_is_asked(tracked, now_s)) {
            is_open_out[i] = true;
            newest_s = tracked->since_s;
        }
    }
    return newest_s;
}

void node_round_restart(struct node_link *link, uint64_t at_ms)
{
    link->round.began_ms = node_clock_ms();
    link->round.due_ms = at_ms;
    link->round.desk = 0;
    link->round.index = 0;
}

uint64_t node_round_work(struct node_link *link, struct store_view *view,
                         const struct node_delivery_desk *desks, size_t count)
{
    const uint64_t now_ms = node_clock_ms();

    if (link->round.probe == NULL && now_ms >= link->round.due_ms &&
        !send_probe(link, view, desks, count)) {
        end_round(link, now_ms);
    }
    return link->round.probe != NULL ? UINT64_MAX : link->round.due_ms;
}

void node_round_take(struct node_link *link, struct assay_session_probed probed,
                     struct node_delivery_desk *desks, size_t count)
{
    const struct node_probe *probe = link->round.probe;

    for (size_t i = 0; probe != NULL && i < probe->count; i++) {
        const uint32_t missing =
            ~probed.held | (probe->needs.with_body & ~probed.with_body);
        const enum store_answer answer = (missing & probe->tracked[i].bits) == 0
                                             ? STORE_ANSWER_HAS
                                             : STORE_ANSWER_LACKS;

        for (size_t desk = 0; desk < count; desk++) {
            store_answers_set(&desks[desk].answers, link->node,
                              &probe->tracked[i].id, answer);
        }
    }
    node_round_end(link);
}

void node_round_end(struct node_link *link)
{
    free(link->round.probe);
    link->round.probe = NULL;
}
