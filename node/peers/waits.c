/* SPDX-License-Identifier: Apache-2.0 */
#include "waits.h"

#include "../process/clock.h"
#include "in_step.h"

#include <stdio.h>
#include <stdlib.h>

enum wait_state { FREE, WAITING, ENDED };

struct wait {
    enum wait_state state;
    bool is_optional; /* The node was absent, and may stay so. */
    bool has_failed;  /* Another sync for this client has. */
    bool has_reached; /* Another node of this client's was not absent. */
    uint64_t limit_ms;
    uint64_t answer_ms; /* Until when the node may answer; or UINT64_MAX. */
    uint64_t sent;      /* What had gone out when that time was set. */
    uint32_t link; /* The link's number at the beginning, and its sums then. */
    struct assay_session_stats before;
    struct node_sync_result result;
};

struct node_waits {
    const struct node_given *given;
    const struct assay_key *own;
    struct node_links *links;
    struct node_neighbours *neighbours;
    uint64_t wait_ms;
    struct wait list[NODE_WAITS_MAX];
};

static struct wait *find_free(struct node_waits *waits)
{
    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        if (waits->list[i].state == FREE) {
            return &waits->list[i];
        }
    }
    return NULL;
}

static bool is_for(const struct wait *wait, const struct assay_key *node)
{
    return wait->state == WAITING &&
           assay_key_equal(&wait->result.progress.node, node);
}

static bool is_awaited(const struct node_waits *waits,
                       const struct assay_key *node)
{
    size_t index = 0;

    while (index < NODE_WAITS_MAX && !is_for(&waits->list[index], node)) {
        index++;
    }
    return index < NODE_WAITS_MAX;
}

/* --- How a wait ends */

/* Whether the client waits for other nodes, too. They note how it has gone. */
static bool tell_others(struct node_waits *waits, const struct wait *ended)
{
    bool is_waiting = false;

    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        struct wait *wait = &waits->list[i];

        if (wait->state == WAITING &&
            wait->result.client == ended->result.client) {
            wait->has_failed |= ended->has_failed;
            wait->has_reached |= ended->has_reached;
            is_waiting = true;
        }
    }
    return is_waiting;
}

/* What the client's sync amounts to so far. */
static void sum_up(struct node_waits *waits, struct wait *wait)
{
    struct node_sync_result *result = &wait->result;

    result->is_left_out = wait->is_optional && result->is_absent;
    wait->has_reached |= !result->is_left_out;
    wait->has_failed |= !result->is_left_out && result->why != NULL;
    result->are_all_synced = wait->has_reached && !wait->has_failed;
    result->is_last = !tell_others(waits, wait);
    if (result->is_left_out) {
        result->is_unreached = false;
        result->refused = NULL;
        result->why = wait->has_reached
                          ? NULL
                          : "no peer could be reached. See: assay peers";
    }
}

static void end(struct node_waits *waits, struct wait *wait,
                const struct node_link *link, const char *why)
{
    struct node_sync_result *result = &wait->result;
    struct assay_control_progress *progress = &result->progress;
    struct assay_session_stats stats = {0};

    if (link != NULL) {
        node_peer_stats(link->peer, &stats);
    }
    if (link != NULL && link->number == wait->link) {
        stats.records_accepted -= wait->before.records_accepted;
        stats.records_out -= wait->before.records_out;
    }
    progress->records_in = stats.records_accepted;
    progress->records_out = stats.records_out;
    progress->bytes_in = stats.bytes_in;
    progress->bytes_out = stats.bytes_out;
    progress->shares_no_team = link != NULL && link->shares_no_team;
    if (link != NULL && why == NULL) {
        const struct node_unfollowed unfollowed =
            node_link_unfollowed(waits->given, link);

        progress->has_unfollowed = unfollowed.count > 0;
        progress->unfollowed = unfollowed.first;
        why = unfollowed.is_its_desk
                  ? "a node of your desk doesn't take the desk's records"
                  : NULL;
    }
    progress->is_synced = why == NULL;
    wait->state = ENDED;
    result->why = why;
    result->refused =
        link != NULL && link->reason == STORE_PEER_REFUSED ? waits->own : NULL;
    sum_up(waits, wait);
}

bool node_waits_take(struct node_waits *waits,
                     struct node_sync_result *result_out)
{
    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        if (waits->list[i].state == ENDED) {
            waits->list[i].state = FREE;
            *result_out = waits->list[i].result;
            return true;
        }
    }
    return false;
}

void node_waits_stop(struct node_waits *waits)
{
    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        if (waits->list[i].state == WAITING) {
            end(waits, &waits->list[i], NULL, "the node is stopping");
        }
    }
}

/* A sync with a node is over. Unless somebody waits for another one, its links
 * are not needed for that any more. */
static void leave(struct node_waits *waits, const struct assay_key *node)
{
    struct node_link *link = NULL;

    while (!is_awaited(waits, node) &&
           (link = node_links_after(waits->links, link)) != NULL) {
        if (link->sync_ms == UINT64_MAX && assay_key_equal(link->node, node)) {
            link->sync_ms = link->purpose == NODE_FOR_SYNC
                                ? node_clock_ms() + NODE_LEAVE_MS
                                : 0;
        }
    }
}

void node_waits_synced(struct node_waits *waits, const struct node_link *link,
                       const char *why)
{
    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        if (is_for(&waits->list[i], link->node)) {
            end(waits, &waits->list[i], link, why);
        }
    }
    leave(waits, link->node);
}

void node_waits_forget(struct node_waits *waits, uint64_t client)
{
    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        struct wait *wait = &waits->list[i];

        if (wait->state != FREE && wait->result.client == client) {
            wait->state = FREE;
            leave(waits, &wait->result.progress.node);
        }
    }
}

/* --- How a wait begins */

/* A peer that is taking in much may be silent, and is not frozen. */
static uint64_t sent_by(const struct assay_session_stats *stats)
{
    return stats->records_out + stats->blob_bytes_out;
}

/* Somebody waits for a sync over a link: it is compared, and does not rest. */
static void want(struct node_link *link)
{
    struct assay_session *session = node_peer_session(link->peer);

    link->sync_ms = UINT64_MAX;
    if (link->peer != NULL) {
        node_peer_rest(link->peer, 0);
    }
    if (session != NULL && link->state >= NODE_LINK_OPEN) {
        assay_session_sync(session); /* Before, the greeting begins one. */
    }
}

void node_waits_meet(struct node_waits *waits, struct node_link *link)
{
    if (is_awaited(waits, link->node)) {
        want(link);
    }
}

void node_waits_over(struct node_waits *waits, const struct node_link *link,
                     enum node_link_state before)
{
    struct node_link *other = node_links_to(waits->links, link->node);

    if (other != NULL) {
        node_waits_meet(waits, other); /* There was one link too many. */
        return;
    }
    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        struct node_sync_result *result = &waits->list[i].result;

        if (is_for(&waits->list[i], link->node)) {
            result->is_absent =
                before < NODE_LINK_OPEN || link->reason == STORE_PEER_REFUSED;
            result->is_unreached = before == NODE_LINK_DIALLING;
            result->reason = link->reason;
        }
    }
    node_waits_synced(waits, link, link->why);
}

/* Waits for a node that is connected or being dialled. */
static enum assay_err wait_for(struct node_waits *waits, uint64_t client,
                               const struct assay_key *node, bool is_optional)
{
    struct wait *wait = find_free(waits);
    struct node_link *link = node_links_to(waits->links, node);

    if (wait == NULL) {
        return ASSAY_E_BUSY;
    }
    *wait = (struct wait){
        .state = WAITING,
        .is_optional = is_optional,
        .answer_ms =
            node_clock_ms() + (is_optional ? NODE_ABSENT_MS : NODE_SILENT_MS),
        .limit_ms = node_clock_ms() + waits->wait_ms,
        .result = {.client = client, .progress = {.node = *node}}};
    if (link != NULL) { /* Else the dial has failed, and an event comes. */
        wait->link = link->number;
        node_peer_stats(link->peer, &wait->before);
        wait->sent = sent_by(&wait->before);
        want(link);
    }
    return ASSAY_OK;
}

static enum assay_err dial_and_wait(struct node_waits *waits, uint64_t client,
                                    const struct node_address *address,
                                    bool is_optional)
{
    if (find_free(waits) == NULL) {
        return ASSAY_E_BUSY;
    }
    if (node_links_to(waits->links, &address->node) == NULL &&
        !node_links_dial(waits->links, address, NODE_FOR_SYNC)) {
        return ASSAY_E_NOMEM;
    }
    return wait_for(waits, client, &address->node, is_optional);
}

static bool waits_for(const struct node_waits *waits, uint64_t client,
                      const struct assay_key *node)
{
    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        if (is_for(&waits->list[i], node) &&
            waits->list[i].result.client == client) {
            return true;
        }
    }
    return false;
}

/* Those for which there is no room keep their own pace. */
static bool wait_for_absent(struct node_waits *waits, uint64_t client)
{
    struct node_address address;
    bool is_waiting = false;

    node_neighbours_redial(waits->neighbours);
    for (size_t i = 0; node_neighbours_kept_at(waits->neighbours, i, &address);
         i++) {
        is_waiting |= !waits_for(waits, client, &address.node) &&
                      dial_and_wait(waits, client, &address, true) == ASSAY_OK;
    }
    return is_waiting;
}

static enum assay_err wait_for_all(struct node_waits *waits, uint64_t client)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;
    const struct node_link *link = NULL;

    while ((link = node_links_after(waits->links, link)) != NULL) {
        if (node_peer_session(link->peer) == NULL) {
            continue;
        }
        err = wait_for(waits, client, link->node, false);
        if (err != ASSAY_OK) {
            node_waits_forget(waits, client);
            return err;
        }
    }
    return wait_for_absent(waits, client) ? ASSAY_OK : err;
}

enum assay_err node_waits_begin(struct node_waits *waits, uint64_t client,
                                const struct node_address *address)
{
    return address == NULL ? wait_for_all(waits, client)
                           : dial_and_wait(waits, client, address, false);
}

/* --- Time */

/* Whether a link is there for a sync that is over. */
static bool is_leaving(const struct node_link *link)
{
    return link->purpose == NODE_FOR_SYNC && link->sync_ms != UINT64_MAX &&
           link->state != NODE_LINK_OVER;
}

/* Whether it still brings records that others name. */
static bool is_fetching(const struct node_link *link)
{
    struct assay_session_stats stats;

    node_peer_stats(link->peer, &stats);
    return stats.fetch_count > 0 || stats.request_count > 0;
}

/* Until when the peer may still be fetching from this node; 0: it is done. */
static uint64_t serving_until_ms(const struct node_link *link, uint64_t now_ms)
{
    struct assay_session_stats stats;

    node_peer_stats(link->peer, &stats);
    uint64_t until_ms =
        (stats.job_count > 0 ? now_ms : stats.busy_ms) + NODE_QUIET_MS;
    return stats.records_out > 0 && now_ms < until_ms && now_ms < link->sync_ms
               ? until_ms
               : 0;
}

/* The attempt to connect goes on, and has limits of its own. So does a
 * connection whose peer is frozen. */
static void end_if_silent(struct node_waits *waits, struct wait *wait)
{
    const struct assay_key *node = &wait->result.progress.node;
    const struct node_link *link = node_links_to(waits->links, node);
    const bool is_open = link != NULL && link->state >= NODE_LINK_OPEN;
    struct assay_session_stats stats;

    node_peer_stats(is_open ? link->peer : NULL, &stats);
    const bool is_silent = is_open && link->number == wait->link &&
                           stats.bytes_in == wait->before.bytes_in;

    wait->answer_ms = UINT64_MAX;
    if (is_silent && sent_by(&stats) > wait->sent) {
        wait->sent = sent_by(&stats);
        wait->answer_ms = node_clock_ms() + NODE_SILENT_MS;
    } else if (is_silent || (!is_open && wait->is_optional)) {
        wait->result.is_absent = true;
        end(waits, wait, NULL, "the node has not answered");
        leave(waits, node);
    }
}

/* Returns when it is due again. */
static uint64_t end_if_late(struct node_waits *waits, struct wait *wait,
                            uint64_t now_ms)
{
    if (wait->state == WAITING && now_ms >= wait->answer_ms) {
        end_if_silent(waits, wait);
    }
    if (wait->state == WAITING && now_ms >= wait->limit_ms) {
        /* The sync goes on, and its connection stays. */
        end(waits, wait,
            node_links_to(waits->links, &wait->result.progress.node),
            "the sync is still running");
    }
    if (wait->state != WAITING) {
        return wait->state == ENDED ? now_ms : UINT64_MAX;
    }
    return wait->answer_ms < wait->limit_ms ? wait->answer_ms : wait->limit_ms;
}

uint64_t node_waits_work(struct node_waits *waits, bool is_idle,
                         bool is_correcting)
{
    uint64_t now_ms = node_clock_ms();
    uint64_t due_ms = UINT64_MAX;
    struct node_link *link = NULL;

    for (size_t i = 0; i < NODE_WAITS_MAX; i++) {
        const uint64_t late_ms = end_if_late(waits, &waits->list[i], now_ms);

        due_ms = late_ms < due_ms ? late_ms : due_ms;
    }
    while ((link = node_links_after(waits->links, link)) != NULL) {
        if (!is_leaving(link)) {
            continue;
        }
        uint64_t until_ms = serving_until_ms(link, now_ms);
        const bool is_needed =
            now_ms < link->sync_ms && (is_correcting || is_fetching(link));

        if (until_ms != 0) {
            due_ms = until_ms < due_ms ? until_ms : due_ms;
        } else if (is_idle && !is_needed) {
            node_link_close(link, ASSAY_CLOSE_DONE, "in step");
        } else if (now_ms < link->sync_ms && link->sync_ms < due_ms) {
            due_ms = link->sync_ms;
        }
    }
    return due_ms;
}

/* --- Its life */

enum assay_err node_waits_new(const struct node_given *given,
                              struct node_links *links,
                              struct node_neighbours *neighbours,
                              struct node_waits **waits_out)
{
    struct node_waits *waits = calloc(1, sizeof(*waits));

    if (waits == NULL) {
        return ASSAY_E_NOMEM;
    }
    waits->given = given;
    waits->own = &given->key->pair.key;
    waits->links = links;
    waits->neighbours = neighbours;
    waits->wait_ms =
        given->sync_wait_ms == 0 ? NODE_WAIT_MS : given->sync_wait_ms;
    *waits_out = waits;
    return ASSAY_OK;
}

void node_waits_free(struct node_waits *waits)
{
    free(waits);
}

void node_sync_why(const struct node_sync_result *result,
                   char out[NODE_SYNC_WHY_MAX])
{
    const char *why =
        result->why != NULL ? result->why : "not all peers are in step";
    char id[ASSAY_ID_TEXT_MAX];

    if (result->refused != NULL) {
        assay_id_format(ASSAY_ID_NODE, result->refused->bytes, id);
        (void)snprintf(out, NODE_SYNC_WHY_MAX,
                       "%s. Then sync again. Send them this command: \"assay "
                       "peer add %s\"",
                       why, id);
    } else if (result->is_unreached &&
               (result->reason == STORE_PEER_UNREACHABLE ||
                result->reason == STORE_PEER_NAME_NOT_FOUND)) {
        (void)snprintf(
            out, NODE_SYNC_WHY_MAX,
            "%s. Check the host and port, and that assayd runs there", why);
    } else {
        (void)snprintf(out, NODE_SYNC_WHY_MAX, "%s", why);
    }
}
