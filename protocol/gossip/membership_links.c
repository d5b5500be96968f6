/* SPDX-License-Identifier: Apache-2.0 */
#include "membership_internal.h"

#include "../check.h"

struct assay_link *assay_link_of_peer(struct assay_membership *membership,
                                      uint32_t peer)
{
    for (size_t i = 0; i < membership->link_max; i++) {
        struct assay_link *link = &membership->links[i];

        if (link->state > ASSAY_LINK_DIALLING && link->peer == peer) {
            return link;
        }
    }
    return NULL;
}

/* The place of the link with a tag; link_max if there is none. */
static size_t place_of(const struct assay_membership *membership, uint64_t tag)
{
    size_t i = 0;

    while (i < membership->link_max &&
           (membership->links[i].state == ASSAY_LINK_FREE ||
            membership->links[i].tag != tag)) {
        i++;
    }
    return i;
}

struct assay_link *assay_link_of_key(struct assay_membership *membership,
                                     const struct assay_key *key)
{
    size_t place = place_of(membership, assay_membership_tag(membership, key));

    return place == membership->link_max ? NULL : &membership->links[place];
}

bool assay_link_exists(const struct assay_membership *membership, uint64_t tag)
{
    return place_of(membership, tag) != membership->link_max;
}

static void set_state(struct assay_membership *membership,
                      struct assay_link *link, enum assay_link_state state)
{
    ASSAY_CHECK(membership->state_counts[link->state] > 0);
    membership->state_counts[link->state]--;
    membership->state_counts[state]++;
    link->state = (uint8_t)state;
}

/* A place for one more link. If none is free, drops the oldest unsolicited link
 * that hasn't said what it wants, unless the operator named its node. Otherwise
 * a few dozen silent strangers could lock everyone out. */
static struct assay_link *take_place(struct assay_membership_run *run)
{
    struct assay_membership *membership = run->membership;
    struct assay_link *oldest = NULL;

    for (size_t i = 0; i < membership->link_max; i++) {
        struct assay_link *link = &membership->links[i];

        if (link->state == ASSAY_LINK_FREE) {
            return link;
        }
        if (link->state == ASSAY_LINK_OPEN && !link->is_static &&
            (oldest == NULL || link->since_ms < oldest->since_ms)) {
            oldest = link;
        }
    }
    if (oldest != NULL) {
        assay_link_drop(run, oldest);
    }
    return oldest;
}

struct assay_link *assay_link_add(struct assay_membership_run *run,
                                  const struct assay_peer *address,
                                  enum assay_link_state state, uint64_t time_ms)
{
    struct assay_membership *membership = run->membership;
    struct assay_link *link = take_place(run);

    if (link == NULL) {
        return NULL;
    }
    struct assay_peer *room = link->address;

    *room = *address;
    *link = (struct assay_link){
        .address = room,
        .tag = assay_membership_tag(membership, &address->key),
        .walk_ms = run->now_ms,
        .walk_left = ASSAY_WALK_BURST,
        .is_static = assay_static_find(membership, &address->key) != NULL};
    assay_allies_mark(membership, link);
    assay_link_move(run, link, state, time_ms);
    return link;
}

uint64_t assay_link_pools(const struct assay_link *link)
{
    const bool can_be_dialled =
        link->has_roster_address ||
        (link->address->host_len > 0 && link->address->port != 0);

    if (link->is_static) {
        return 0;
    }
    if (link->is_partner) {
        return ASSAY_POOL_PARTNERS;
    }
    if (link->alliances == 0) {
        return ASSAY_POOL_STRANGERS;
    }
    return can_be_dialled ? link->alliances : ASSAY_POOL_CALLERS;
}

struct assay_link *assay_link_random(struct assay_membership *membership,
                                     const struct assay_link *except,
                                     const struct assay_key *except_key)
{
    struct assay_link *chosen = NULL;
    uint64_t except_tag =
        except_key == NULL ? 0 : assay_membership_tag(membership, except_key);
    uint64_t count = 0;

    for (size_t i = 0; i < membership->link_max; i++) {
        struct assay_link *link = &membership->links[i];

        if (link->state != ASSAY_LINK_ACTIVE || link == except ||
            link->tag == except_tag) {
            continue;
        }
        count++;
        if (assay_random_below(&membership->random, count) == 0) {
            chosen = link;
        }
    }
    return chosen;
}

void assay_link_move(struct assay_membership_run *run, struct assay_link *link,
                     enum assay_link_state state, uint64_t time_ms)
{
    ASSAY_CHECK(state != ASSAY_LINK_FREE);
    set_state(run->membership, link, state);
    link->since_ms = run->now_ms;
    link->deadline_ms = time_ms == 0 ? UINT64_MAX : run->now_ms + time_ms;
}

struct assay_membership_action *
assay_membership_act(struct assay_membership_run *run,
                     enum assay_membership_action_type type, uint32_t peer)
{
    struct assay_membership_actions *out = run->out;

    ASSAY_CHECK(out->count < ASSAY_MEMBERSHIP_ACTIONS_MAX);
    struct assay_membership_action *action = &out->items[out->count++];
    action->type = type;
    action->reason = ASSAY_MEMBERSHIP_SURPLUS;
    action->peer = peer;
    action->message = NULL;
    action->turn = 0;
    return action;
}

struct assay_peers_message *
assay_membership_message(struct assay_membership_run *run,
                         enum assay_message_type type)
{
    struct assay_membership_actions *out = run->out;

    ASSAY_CHECK(out->message_count < ASSAY_MEMBERSHIP_MESSAGES_MAX);
    struct assay_peers_message *message = &out->messages[out->message_count++];
    message->type = type;
    message->step = 0;
    message->walk = 0;
    message->number = 0;
    message->peer_count = 0;
    return message;
}

void assay_membership_send(struct assay_membership_run *run, uint32_t peer,
                           const struct assay_peers_message *message)
{
    assay_membership_act(run, ASSAY_MEMBERSHIP_SEND, peer)->message = message;
}

void assay_membership_send_neighbor(struct assay_membership_run *run,
                                    uint32_t peer,
                                    enum assay_neighbor_step step)
{
    struct assay_peers_message *message =
        assay_membership_message(run, ASSAY_MSG_NEIGHBOR);

    message->step = (uint32_t)step;
    message->peer_count = 1;
    message->peers[0] = run->membership->self;
    assay_membership_send(run, peer, message);
}

void assay_link_drop(struct assay_membership_run *run, struct assay_link *link)
{
    if (link->state == ASSAY_LINK_ACTIVE) {
        (void)assay_membership_act(run, ASSAY_MEMBERSHIP_DOWN, link->peer);
    }
    set_state(run->membership, link, ASSAY_LINK_FREE);
}

void assay_link_end(struct assay_membership_run *run, struct assay_link *link,
                    enum assay_membership_reason reason, uint64_t rest_ms)
{
    struct assay_peer address = *link->address;
    bool is_connected = link->state > ASSAY_LINK_DIALLING;
    uint32_t peer = link->peer;

    assay_link_drop(run, link);
    if (is_connected) {
        assay_membership_act(run, ASSAY_MEMBERSHIP_CLOSE, peer)->reason =
            reason;
    }
    if (rest_ms > 0) {
        assay_address_rest(run, &address, rest_ms);
    }
}

void assay_link_disconnect(struct assay_membership_run *run,
                           struct assay_link *link,
                           enum assay_disconnect_reason reason,
                           uint64_t rest_ms)
{
    struct assay_peers_message *message =
        assay_membership_message(run, ASSAY_MSG_DISCONNECT);

    ASSAY_CHECK(link->state > ASSAY_LINK_DIALLING);
    message->step = (uint32_t)reason;
    assay_membership_suggest(run->membership, link, message);
    assay_membership_send(run, link->peer, message);
    assay_link_end(run, link, ASSAY_MEMBERSHIP_SURPLUS, rest_ms);
    assay_allies_full(run, &link->address->key);
}

/* How many neighbours there are in each pool, and how many we dialled. */
struct census {
    size_t pools[ASSAY_POOL_COUNT];
    size_t dialled;
};

static void take_census(const struct assay_membership *membership,
                        struct census *census_out)
{
    *census_out = (struct census){.dialled = 0};
    for (size_t i = 0; i < membership->link_max; i++) {
        const struct assay_link *link = &membership->links[i];

        if (link->state != ASSAY_LINK_ACTIVE) {
            continue;
        }
        const uint64_t pools = assay_link_pools(link);

        census_out->dialled += link->is_dialled;
        for (size_t pool = 0; pool < ASSAY_POOL_COUNT; pool++) {
            census_out->pools[pool] += pools >> pool & 1;
        }
    }
}

static size_t smallest_pool(const struct census *census, uint64_t pools)
{
    size_t least = SIZE_MAX;

    for (size_t pool = 0; pool < ASSAY_POOL_COUNT; pool++) {
        if ((pools >> pool & 1) != 0 && census->pools[pool] < least) {
            least = census->pools[pool];
        }
    }
    return least;
}

/* Who may be put out for a newcomer: one of these pools, and of the largest;
 * and for one that came by itself none of the last few that we chose ourselves.
 */
static struct assay_link *choose_victim(struct assay_membership *membership,
                                        const struct census *census,
                                        const struct assay_link *newcomer,
                                        uint64_t pools)
{
    struct assay_link *chosen = NULL;
    size_t largest = 0;
    uint64_t count = 0;

    for (size_t i = 0; i < membership->link_max; i++) {
        struct assay_link *link = &membership->links[i];

        if (link->state != ASSAY_LINK_ACTIVE ||
            (assay_link_pools(link) & pools) == 0 ||
            (!newcomer->is_dialled && link->is_dialled &&
             census->dialled <= ASSAY_OUTBOUND_KEPT)) {
            continue;
        }
        const size_t size = smallest_pool(census, assay_link_pools(link));

        if (size > largest) {
            largest = size;
            count = 0;
        }
        if (size == largest &&
            assay_random_below(&membership->random, ++count) == 0) {
            chosen = link;
        }
    }
    return chosen;
}

/* An ally that nobody can dial has no other way to the records, so it gets its
 * first neighbour beyond the limit. */
static bool has_room_in_pool(const struct assay_membership *membership,
                             const struct census *census,
                             const struct assay_link *link)
{
    const uint64_t pools = assay_link_pools(link);

    return pools == 0 || pools == ASSAY_POOL_PARTNERS ||
           (pools == ASSAY_POOL_CALLERS && link->is_needed) ||
           smallest_pool(census, pools) < membership->active_max;
}

static bool make_room(struct assay_membership_run *run,
                      const struct assay_link *link)
{
    struct assay_membership *membership = run->membership;
    struct assay_link *victim = NULL;
    struct census census;

    take_census(membership, &census);
    const bool fits = has_room_in_pool(membership, &census, link);

    if (fits && assay_link_count(membership, ASSAY_LINK_ACTIVE) <
                    assay_links_max(membership)) {
        return true;
    }
    if (link->is_needed || link->is_static) {
        victim = choose_victim(membership, &census, link,
                               fits ? UINT64_MAX : assay_link_pools(link));
    }
    if (victim != NULL) {
        assay_link_disconnect(run, victim, ASSAY_DISCONNECT_FULL,
                              ASSAY_REFUSED_MS);
    }
    return victim != NULL;
}

bool assay_link_activate(struct assay_membership_run *run,
                         struct assay_link *link, bool is_asked)
{
    struct assay_membership *membership = run->membership;

    ASSAY_CHECK(link->state == ASSAY_LINK_OPEN ||
                link->state == ASSAY_LINK_ASKED);
    if (!make_room(run, link)) {
        return false;
    }
    assay_allies_joined(run, link);
    assay_link_move(run, link, ASSAY_LINK_ACTIVE, 0);
    assay_passive_remove(membership, &link->address->key);
    assay_address_is_taken(membership, &link->address->key);
    membership->has_joined = true;
    /* First the answer: the other side makes nothing of what broadcast sends
     * until it knows that it has a neighbour. */
    if (is_asked) {
        assay_membership_send_neighbor(run, link->peer, ASSAY_NEIGHBOR_ACCEPT);
    }
    (void)assay_membership_act(run, ASSAY_MEMBERSHIP_UP, link->peer);
    return true;
}

void assay_link_end_youngest(struct assay_membership_run *run,
                             const struct assay_link *except)
{
    struct assay_membership *membership = run->membership;
    struct assay_link *youngest = NULL;

    for (size_t i = 0; i < membership->link_max; i++) {
        struct assay_link *link = &membership->links[i];

        if (link->state == ASSAY_LINK_ACTIVE && link != except &&
            !link->is_static && !link->is_partner &&
            (link->alliances & ~except->alliances) == 0 &&
            (youngest == NULL || link->since_ms > youngest->since_ms)) {
            youngest = link;
        }
    }
    if (youngest != NULL) {
        assay_link_disconnect(run, youngest, ASSAY_DISCONNECT_FULL,
                              ASSAY_REFUSED_MS);
    }
}

bool assay_link_may_walk(struct assay_link *link, uint64_t now_ms)
{
    uint64_t more = (now_ms - link->walk_ms) / ASSAY_WALK_MS;

    if (more > 0) {
        uint64_t left = link->walk_left + more;

        link->walk_left =
            left > ASSAY_WALK_BURST ? ASSAY_WALK_BURST : (uint32_t)left;
        link->walk_ms += more * ASSAY_WALK_MS;
    }
    if (link->walk_left == 0) {
        return false;
    }
    link->walk_left--;
    return true;
}
