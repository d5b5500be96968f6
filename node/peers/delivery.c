/* SPDX-License-Identifier: Apache-2.0 */
#include "delivery.h"

#include "../process/clock.h"
#include "delivery_round.h"
#include "store/delivery/report.h"
#include "store/teams/own_teams_cache.h"
#include "system/array.h"

/* The ledger is read and the memos are written no more often than this. */
#define LOOK_MS 250

/* By then, gossip has mostly brought a record to all allies that are on. */
#define DIAL_AFTER_S 5

/* Syncs at a time, which leaves room for the operator's. */
#define DIALS_MAX 4

/* An ally that was dialled. */
struct node_delivery_rest {
    struct assay_key node;
    uint64_t dialled_s; /* When that last ended; UINT64_MAX: it goes on. */
    size_t turn;        /* Which of its addresses is next. */
};

static uint64_t earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static bool is_open(const struct node_link *link)
{
    return link->state == NODE_LINK_OPEN || link->state == NODE_LINK_NEIGHBOUR;
}

static void restart_rounds(struct node_delivery *delivery, uint64_t at_ms)
{
    struct node_link *link = NULL;

    while ((link = node_links_after(delivery->links, link)) != NULL) {
        node_round_restart(link, at_ms);
    }
}

/* --- What the ledger says */

static void clear_desk(struct node_delivery *delivery,
                       struct node_delivery_desk *desk)
{
    if (desk->answers.has_changed) {
        store_answers_save(delivery->given->ledger, &desk->answers);
    }
    store_answers_clear(&desk->answers);
    free(desk->recipients.list);
}

static bool has_desk(const struct node_delivery *delivery,
                     const struct assay_id *team)
{
    for (size_t i = 0; i < delivery->desk_count; i++) {
        if (assay_id_equal(&delivery->desks[i].answers.team, team)) {
            return true;
        }
    }
    return false;
}

/* Returns whether a desk has come. */
static bool follow_own_teams(struct node_delivery *delivery,
                             struct store_view *view)
{
    struct store_ledger *ledger = delivery->given->ledger;
    struct store_teams own = {NULL, 0};
    bool has_new = false;

    if (store_own_teams_cached(ledger, view, &own) != ASSAY_OK) {
        return false;
    }
    for (size_t i = delivery->desk_count; i-- > 0;) {
        if (!store_teams_have(&own, &delivery->desks[i].answers.team)) {
            clear_desk(delivery, &delivery->desks[i]);
            delivery->desks[i] = delivery->desks[--delivery->desk_count];
        }
    }
    for (size_t i = 0; i < own.count; i++) {
        struct node_delivery_desk desk = {.recipients = {NULL, 0}};

        if (has_desk(delivery, &own.ids[i])) {
            continue;
        }
        if (store_answers_load(ledger, view, &own.ids[i], node_clock_wall_s(),
                               &desk.answers) != ASSAY_OK ||
            SYSTEM_ARRAY_PUSH(delivery->desks, delivery->desk_count, &desk) !=
                ASSAY_OK) {
            store_answers_clear(&desk.answers);
        }
        has_new = true;
    }
    store_teams_clear(&own);
    return has_new;
}

/* After a failure, the next news brings another look. */
static void look(struct node_delivery *delivery, struct store_view *view)
{
    bool has_new = follow_own_teams(delivery, view);

    for (size_t i = 0; i < delivery->desk_count; i++) {
        if (store_answers_update(&delivery->desks[i].answers, view,
                                 node_clock_wall_s(), &has_new) != ASSAY_OK) {
            break;
        }
    }
    if (has_new) {
        delivery->has_recipients = false;
        restart_rounds(delivery, node_clock_ms() + LOOK_MS);
    }
    delivery->has_looked = true;
}

static bool is_asking(const struct node_delivery_desk *desk)
{
    const struct store_answers *answers = &desk->answers;

    return answers->count > 0 &&
           store_tracked_is_asked(&answers->tracked[answers->count - 1],
                                  node_clock_wall_s());
}

/* A new recipient may be connected already. */
static void find_recipients(struct node_delivery *delivery,
                            struct store_view *view)
{
    struct node_link *link = NULL;

    for (size_t i = 0; i < delivery->desk_count; i++) {
        struct node_delivery_desk *desk = &delivery->desks[i];
        struct store_recipients found = {NULL, 0};

        if (!is_asking(desk) ||
            store_recipients_find(
                delivery->given->ledger, view, &desk->answers.team,
                node_states_all(delivery->states), &found) == ASSAY_OK) {
            free(desk->recipients.list);
            desk->recipients = found;
        }
    }
    while ((link = node_links_after(delivery->links, link)) != NULL) {
        if (link->round.due_ms == UINT64_MAX) {
            node_round_restart(link, 0);
        }
    }
    delivery->has_recipients = true;
}

/* --- Nodes that are not connected */

/* This node may not ask, which says nothing about the desk's other nodes. */
static bool is_barred(enum store_peer_reason reason)
{
    return reason == STORE_PEER_REFUSED || reason == STORE_PEER_PRIVATE_ADDRESS;
}

static void note_away(struct node_delivery_desk *desk,
                      const struct assay_key *node)
{
    for (size_t i = 0; i < desk->answers.count; i++) {
        store_answers_set(&desk->answers, node, &desk->answers.tracked[i].id,
                          STORE_ANSWER_UNREACHED);
    }
}

/* NULL without memory. */
static struct node_delivery_rest *rest_of(struct node_delivery *delivery,
                                          const struct assay_key *node)
{
    const struct node_delivery_rest made = {.node = *node};

    for (size_t i = 0; i < delivery->rest_count; i++) {
        if (assay_key_equal(&delivery->rests[i].node, node)) {
            return &delivery->rests[i];
        }
    }
    return SYSTEM_ARRAY_PUSH(delivery->rests, delivery->rest_count, &made) ==
                   ASSAY_OK
               ? &delivery->rests[delivery->rest_count - 1]
               : NULL;
}

/* The pause is half of the age that the newest open record had at the last
 * dial. */
static uint64_t next_dial_s(const struct node_delivery_rest *rest,
                            uint64_t newest_s)
{
    if (rest->dialled_s < newest_s) {
        return newest_s + DIAL_AFTER_S;
    }
    return rest->dialled_s + DIAL_AFTER_S +
           earlier((rest->dialled_s - newest_s) / 2,
                   NODE_DELIVERY_PAUSE_MAX_MS / 1000);
}

/* Returns when to look again. An ally without an address stays unknown. */
static uint64_t dial_if_due(struct node_delivery *delivery,
                            const struct assay_key *node, uint64_t newest_s)
{
    const uint64_t now_s = node_clock_wall_s();
    struct node_delivery_rest *rest = rest_of(delivery, node);
    struct node_address address;

    if (rest == NULL || rest->dialled_s == UINT64_MAX ||
        !node_neighbours_address(delivery->neighbours, node, rest->turn,
                                 &address)) {
        return UINT64_MAX;
    }
    const uint64_t due_s = next_dial_s(rest, newest_s);

    if (now_s < due_s) {
        return node_clock_ms() + (due_s - now_s) * 1000;
    }
    if (delivery->dial_count == DIALS_MAX) {
        return UINT64_MAX;
    }
    if (node_waits_begin(delivery->waits, NODE_DELIVERY_CLIENT, &address) !=
        ASSAY_OK) {
        return node_clock_ms() + (uint64_t)DIAL_AFTER_S * 1000;
    }
    rest->dialled_s = UINT64_MAX;
    delivery->dial_count++;
    return UINT64_MAX;
}

/* Whether a node would be connected if it were on and could be reached. An ally
 * may only have had no room for another neighbour. */
static bool is_away(const struct node_delivery *delivery,
                    const struct assay_key *node)
{
    const struct store_peer_state state =
        node_states_get(delivery->states, node);

    return !node_neighbours_is_only_ally(delivery->neighbours, node) &&
           !is_barred(state.reason) &&
           (state.reason != STORE_PEER_NEVER_TRIED || state.heard_s != 0);
}

/* Returns when to look again. */
static uint64_t reach(struct node_delivery *delivery,
                      struct node_delivery_desk *desk,
                      const struct store_recipient *recipient)
{
    bool is_open_record[STORE_TRACKED_MAX];
    const uint64_t newest_s =
        node_delivery_find_open(desk, recipient, is_open_record);
    uint64_t due_ms = UINT64_MAX;

    for (size_t i = 0; newest_s != 0 && i < recipient->node_count; i++) {
        const struct assay_key *node = &recipient->nodes[i];
        const struct node_link *link = node_links_to(delivery->links, node);

        if (link != NULL && is_open(link)) {
            continue;
        }
        if (is_away(delivery, node)) {
            note_away(desk, node);
        } else if (link == NULL) {
            due_ms = earlier(due_ms, dial_if_due(delivery, node, newest_s));
        }
    }
    return due_ms;
}

/* --- One pass */

static uint64_t ask_all(struct node_delivery *delivery, struct store_view *view)
{
    struct node_link *link = NULL;
    uint64_t due_ms = UINT64_MAX;

    while ((link = node_links_after(delivery->links, link)) != NULL) {
        if (is_open(link)) {
            due_ms =
                earlier(due_ms, node_round_work(link, view, delivery->desks,
                                                delivery->desk_count));
        }
    }
    return due_ms;
}

/* A node that lives for one sync dials nobody else. */
static uint64_t reach_all(struct node_delivery *delivery)
{
    uint64_t due_ms = UINT64_MAX;

    for (size_t i = 0; !delivery->given->is_alone && i < delivery->desk_count;
         i++) {
        struct node_delivery_desk *desk = &delivery->desks[i];

        for (size_t at = 0; at < desk->recipients.count; at++) {
            due_ms = earlier(due_ms,
                             reach(delivery, desk, &desk->recipients.list[at]));
        }
    }
    return due_ms;
}

/* Returns when to try again. */
static uint64_t save_all(struct node_delivery *delivery, bool may_save)
{
    uint64_t due_ms = UINT64_MAX;

    for (size_t i = 0; i < delivery->desk_count; i++) {
        struct store_answers *answers = &delivery->desks[i].answers;

        if (answers->has_changed && may_save) {
            store_answers_save(delivery->given->ledger, answers);
        } else if (answers->has_changed) {
            due_ms = delivery->look_ms;
        }
    }
    return due_ms;
}

static uint64_t pass(struct node_delivery *delivery, uint64_t now_ms)
{
    const bool may_look = now_ms >= delivery->look_ms;
    struct store_view *view = NULL;

    if (may_look) {
        delivery->look_ms = now_ms + LOOK_MS;
    }
    if (store_view_begin(delivery->given->ledger, STORE_NOW, &view) !=
        ASSAY_OK) {
        return UINT64_MAX;
    }
    if (may_look && !delivery->has_looked) {
        look(delivery, view);
    }
    if (may_look && !delivery->has_recipients) {
        find_recipients(delivery, view);
    }
    uint64_t due_ms = ask_all(delivery, view);

    store_view_end(view);
    due_ms = earlier(due_ms, reach_all(delivery));
    due_ms = earlier(due_ms, save_all(delivery, may_look));
    return delivery->has_looked && delivery->has_recipients
               ? due_ms
               : earlier(due_ms, delivery->look_ms);
}

void node_delivery_clear(struct node_delivery *delivery)
{
    for (size_t i = 0; i < delivery->desk_count; i++) {
        clear_desk(delivery, &delivery->desks[i]);
    }
    free(delivery->desks);
    free(delivery->rests);
}

void node_delivery_news(struct node_delivery *delivery)
{
    delivery->has_looked = false;
    delivery->due_ms = earlier(delivery->due_ms, delivery->look_ms);
}

void node_delivery_learn(struct node_delivery *delivery)
{
    delivery->has_recipients = false;
    node_delivery_news(delivery);
}

void node_delivery_note(struct node_delivery *delivery, struct node_link *link)
{
    if (link->state == NODE_LINK_OVER) {
        node_round_end(link);
    } else {
        node_round_restart(link, 0);
    }
    /* A trusted team becomes a recipient when its node connects. */
    if (is_open(link) &&
        !node_neighbours_is_only_ally(delivery->neighbours, link->node)) {
        delivery->has_recipients = false;
    }
    delivery->due_ms = 0;
}

/* Only a comparison that has sent records can have changed the answer. */
void node_delivery_compared(struct node_delivery *delivery,
                            struct node_link *link)
{
    struct assay_session_stats stats;

    node_peer_stats(link->peer, &stats);
    if (stats.records_out != link->round.records_out) {
        node_round_restart(link, 0);
        delivery->due_ms = 0;
    }
    link->round.records_out = stats.records_out;
}

void node_delivery_probed(struct node_delivery *delivery,
                          struct node_link *link,
                          struct assay_session_probed probed)
{
    node_round_take(link, probed, delivery->desks, delivery->desk_count);
    delivery->due_ms = 0;
}

void node_delivery_synced(struct node_delivery *delivery,
                          const struct node_sync_result *result)
{
    const struct assay_key *node = &result->progress.node;
    struct node_delivery_rest *rest = rest_of(delivery, node);
    const bool was_away = result->is_absent && !is_barred(result->reason);

    if (rest != NULL) {
        rest->dialled_s = node_clock_wall_s();
        rest->turn += result->is_absent;
    }
    for (size_t i = 0; was_away && i < delivery->desk_count; i++) {
        note_away(&delivery->desks[i], node);
    }
    delivery->dial_count--;
    delivery->due_ms = 0;
}

void node_delivery_hurry(struct node_delivery *delivery)
{
    for (size_t i = 0; i < delivery->rest_count; i++) {
        if (delivery->rests[i].dialled_s != UINT64_MAX) {
            delivery->rests[i].dialled_s = 0;
        }
    }
    restart_rounds(delivery, 0);
    delivery->due_ms = 0;
}

uint64_t node_delivery_work(struct node_delivery *delivery)
{
    const uint64_t now_ms = node_clock_ms();

    if (node_config_is_mirror(delivery->given->config)) {
        return UINT64_MAX;
    }
    if (now_ms >= delivery->due_ms) {
        delivery->due_ms = pass(delivery, now_ms);
    }
    return delivery->due_ms;
}

uint64_t node_delivery_count_lacking(const struct node_delivery *delivery)
{
    struct store_delivery_question question = {
        .ledger = delivery->given->ledger, .now_s = node_clock_wall_s()};
    uint64_t count = 0;

    if (store_view_begin(question.ledger, STORE_NOW, &question.view) !=
        ASSAY_OK) {
        return 0;
    }
    for (size_t i = 0; i < delivery->desk_count; i++) {
        struct store_delivery overdue = {.count = 0};

        question.desk = &delivery->desks[i].answers.team;
        if (is_asking(&delivery->desks[i]) &&
            store_delivery_overdue(&question, &overdue) == ASSAY_OK) {
            count += overdue.lacking_count;
        }
        store_delivery_clear(&overdue);
    }
    store_view_end(question.view);
    return count;
}
