/* SPDX-License-Identifier: Apache-2.0 */
#include "neighbours.h"

#include "../process/clock.h"
#include "protocol/check.h"
#include "protocol/gossip/membership.h"

#include <stdlib.h>

/* A mirror is of no use until it has its first node again. */
#define MIRROR_RETRY_MS 3000

/* Refused connections are logged once in this time. */
#define REFUSED_EVERY_MS 1000

struct node_neighbours {
    const struct node_given *given;
    struct node_links *links;
    struct assay_membership *membership;
    struct assay_membership_actions actions;
    struct node_kept kept;
    struct node_known known;
    struct node_refusals refusals;
    bool is_stopping;
    uint64_t accepted;
    uint64_t turned_away;
    uint64_t refused_count; /* Of these, not yet logged. */
    uint64_t refused_told_ms;
};

/* --- The operator's lists */

static bool is_listed(struct node_neighbours *neighbours,
                      const struct assay_key *node)
{
    const struct node_config *config = neighbours->given->config;

    return node_list_has_key(&config->allow, node) ||
           node_config_has_mirror(config, node) ||
           node_kept_find(&neighbours->kept, node) != NULL ||
           node_known_has(&neighbours->known, node);
}

static bool is_open_to(const struct node_config *config,
                       const struct node_link *link)
{
    return config->allow_all &&
           (link->address.way == NODE_BY_TCP || config->is_open_at_room != 0);
}

/* Notes whether a link's node is listed, and refuses one that may not connect.
 * One with our own key may: the session tells it so. */
static void check(struct node_neighbours *neighbours, struct node_link *link)
{
    link->is_listed = is_listed(neighbours, link->node);
    if (link->purpose == NODE_FROM_OUTSIDE && !link->is_listed &&
        !is_open_to(neighbours->given->config, link) &&
        !assay_key_equal(link->node, &neighbours->given->key->pair.key)) {
        const struct node_refused refused = {*link->node, link->address.at,
                                             node_clock_wall_s()};

        node_refusals_add(&neighbours->refusals, &refused);
        node_link_close(link, ASSAY_CLOSE_REFUSED, "not allowed to connect");
    }
}

const struct node_refused *
node_neighbours_refused_at(struct node_neighbours *neighbours, size_t index)
{
    for (size_t i = 0; i < neighbours->refusals.count; i++) {
        const struct node_refused *refused = &neighbours->refusals.list[i];

        if (!is_listed(neighbours, &refused->node) && index-- == 0) {
            return refused;
        }
    }
    return NULL;
}

/* --- What membership asks for */

/* An address as membership has it. A host such as [fe80::1%eth0] is of no use
 * to others and left out, and so is a room, which messages cannot name; they
 * are found again when the node is dialled. */
static void to_peer(const struct node_address *address,
                    struct assay_peer *peer_out)
{
    struct assay_bytes host = assay_bytes_of(address->at.host);

    if (address->way != NODE_BY_TCP || !assay_peer_host_is_ok(host)) {
        host = ASSAY_BYTES_NONE;
    }
    ASSAY_CHECK(assay_peer_set(&address->node, host, address->at.port,
                               peer_out) == ASSAY_OK);
}

static void dial(struct node_neighbours *neighbours,
                 const struct assay_peer *peer)
{
    struct node_address address = {.node = peer->key, .at.port = peer->port};
    const struct node_kept_peer *kept =
        node_kept_find(&neighbours->kept, &peer->key);

    memcpy(address.at.host, peer->host, peer->host_len);
    if (kept != NULL && (peer->host_len == 0 ||
                         node_endpoint_equal(&kept->address.at, &address.at))) {
        address = kept->address;
    }
    /* If it fails here, membership gives up the dial after ASSAY_DIAL_MS. */
    (void)node_links_dial(neighbours->links, &address, NODE_FOR_MEMBERS);
}

static void send_message(const struct node_neighbours *neighbours,
                         struct node_link *link,
                         const struct assay_peers_message *message)
{
    const struct node_given *given = neighbours->given;
    uint8_t space[ASSAY_PEERS_MESSAGE_MAX];
    struct assay_peers_message told = *message;
    struct assay_cbor_writer writer;

    /* Membership knows our port for IPv4 only. */
    for (size_t i = 0; i < told.peer_count; i++) {
        if (assay_key_equal(&told.peers[i].key, &given->key->pair.key) &&
            strchr(node_peer_at(link->peer)->host, ':') != NULL) {
            told.peers[i].port = given->port_v6;
        }
    }
    assay_cbor_writer_init(&writer, space, sizeof(space));
    assay_peers_write(&writer, &told);
    (void)node_link_send(link, &writer); /* A slow peer misses it. */
}

static const struct {
    enum assay_close_code code;
    const char *text;
} reasons[] = {
    [ASSAY_MEMBERSHIP_SURPLUS] = {ASSAY_CLOSE_FULL, "enough neighbours"},
    [ASSAY_MEMBERSHIP_DUPLICATE] = {ASSAY_CLOSE_DUPLICATE, ""},
    [ASSAY_MEMBERSHIP_SELF] = {ASSAY_CLOSE_SELF, ""},
    [ASSAY_MEMBERSHIP_PARTED] = {ASSAY_CLOSE_DONE, "removed"},
    [ASSAY_MEMBERSHIP_TIMEOUT] = {ASSAY_CLOSE_TIMEOUT, "no answer"},
    [ASSAY_MEMBERSHIP_MISBEHAVED] = {ASSAY_CLOSE_MISBEHAVED, "membership"},
};

static void act(struct node_neighbours *neighbours,
                const struct assay_membership_action *action)
{
    struct node_link *link =
        node_links_by_number(neighbours->links, action->peer);

    if (action->type == ASSAY_MEMBERSHIP_DIAL) {
        dial(neighbours, &action->address);
    } else if (link == NULL) {
        return;
    } else if (action->type == ASSAY_MEMBERSHIP_SEND) {
        send_message(neighbours, link, action->message);
    } else if (action->type == ASSAY_MEMBERSHIP_CLOSE) {
        if (!neighbours->is_stopping) { /* Else node_links_stop does. */
            node_link_close(link, reasons[action->reason].code,
                            reasons[action->reason].text);
        }
    } else {
        node_link_set_neighbour(link, action->type == ASSAY_MEMBERSHIP_UP);
    }
}

static void step(struct node_neighbours *neighbours,
                 struct assay_membership_event *event)
{
    const struct assay_membership_actions *actions = &neighbours->actions;

    if (neighbours->given->is_alone) {
        return;
    }
    event->now_ms = node_clock_ms();
    assay_membership_step(neighbours->membership, event, &neighbours->actions);
    for (size_t i = 0; i < actions->count; i++) {
        act(neighbours, &actions->items[i]);
    }
}

/* An event that is about an address alone. */
static void step_address(struct node_neighbours *neighbours,
                         enum assay_membership_event_type type,
                         const struct node_address *address)
{
    struct assay_peer peer;
    struct assay_membership_event event = {.type = type, .address = &peer};

    to_peer(address, &peer);
    step(neighbours, &event);
}

/* --- What happens on links */

void node_neighbours_meet(struct node_neighbours *neighbours,
                          struct node_link *link)
{
    check(neighbours, link);
}

void node_neighbours_open(struct node_neighbours *neighbours,
                          const struct node_link *link)
{
    struct assay_peer address;
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_CONNECTED,
                                           .peer = link->number,
                                           .is_dialled = link->purpose ==
                                                         NODE_FOR_MEMBERS,
                                           .address = &address};

    if (link->purpose != NODE_FOR_SYNC) {
        to_peer(&link->address, &address);
        step(neighbours, &event);
    }
}

void node_neighbours_over(struct node_neighbours *neighbours,
                          const struct node_link *link,
                          enum node_link_state before)
{
    struct assay_membership_event lost = {.type = ASSAY_MEMBERSHIP_LOST,
                                          .peer = link->number};

    if (before >= NODE_LINK_OPEN) {
        step(neighbours, &lost); /* It skips links that it never knew. */
    } else if (link->purpose == NODE_FOR_MEMBERS) {
        step_address(neighbours, ASSAY_MEMBERSHIP_DIAL_FAILED, &link->address);
    }
}

void node_neighbours_message(struct node_neighbours *neighbours,
                             struct node_link *link, struct assay_bytes bytes)
{
    struct assay_message message;
    struct assay_peers_message peers;
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_MESSAGE,
                                           .peer = link->number,
                                           .message = &peers};

    if (assay_message_open(bytes, &message) != ASSAY_OK ||
        assay_peers_read(&message, &peers, NULL) != ASSAY_OK) {
        node_link_close(link, ASSAY_CLOSE_MALFORMED, "membership message");
    } else if (link->purpose != NODE_FOR_SYNC &&
               link->state != NODE_LINK_OVER) {
        step(neighbours, &event);
    }
}

/* --- The operator's peers */

static void forget(struct node_neighbours *neighbours,
                   struct node_kept_peer *kept)
{
    struct node_address address = kept->address;

    node_kept_remove(&neighbours->kept, kept);
    step_address(neighbours, ASSAY_MEMBERSHIP_REMOVE_STATIC, &address);
}

/* Whether one more peer can be kept, if need be in place of an ally. */
static bool find_room(struct node_neighbours *neighbours)
{
    if (neighbours->kept.count + neighbours->given->config->active_view <
        NODE_KEPT_MAX) {
        return true;
    }
    struct node_kept_peer *ally =
        node_kept_last_ally(&neighbours->kept, &neighbours->known);

    if (ally != NULL) {
        forget(neighbours, ally);
    }
    return ally != NULL;
}

enum assay_err node_neighbours_add(struct node_neighbours *neighbours,
                                   const struct node_address *address)
{
    const struct node_given *given = neighbours->given;
    struct node_kept_peer *old =
        node_kept_find(&neighbours->kept, &address->node);
    struct node_link *link = node_links_to(neighbours->links, &address->node);

    if (assay_key_equal(&address->node, &given->key->pair.key)) {
        return ASSAY_E_PEER;
    }
    if (old != NULL && !old->is_learnt &&
        node_address_equal(&old->address, address)) {
        return ASSAY_E_EXISTS;
    }
    if (old != NULL) {
        forget(neighbours, old); /* The node has moved. */
    }
    if (!find_room(neighbours)) {
        return ASSAY_E_LIMIT;
    }
    neighbours->kept.list[neighbours->kept.count++] =
        (struct node_kept_peer){.address = *address};
    if (link != NULL) {
        link->is_listed = true;
    }
    step_address(neighbours, ASSAY_MEMBERSHIP_ADD_STATIC, address);
    return ASSAY_OK;
}

enum assay_err node_neighbours_remove(struct node_neighbours *neighbours,
                                      const struct assay_key *node)
{
    struct node_address address = {.node = *node};
    struct node_kept_peer *kept = node_kept_find(&neighbours->kept, node);
    struct node_link *link = node_links_to(neighbours->links, node);
    bool is_known = kept != NULL || link != NULL;

    if (kept != NULL) {
        node_kept_remove(&neighbours->kept, kept);
    }
    /* Membership may know the address of a node that is away. */
    step_address(neighbours, ASSAY_MEMBERSHIP_PART, &address);
    while ((link = node_links_to(neighbours->links, node)) != NULL) {
        node_link_close(link, ASSAY_CLOSE_DONE, "removed");
    }
    return is_known ? ASSAY_OK : ASSAY_E_NOT_FOUND;
}

static bool is_in(const struct node_list *peers,
                  const struct node_address *address)
{
    size_t index = 0;

    while (index < peers->count &&
           !node_address_equal(&peers->addresses[index], address)) {
        index++;
    }
    return index < peers->count;
}

/* A peer of the configuration. */
static void keep(struct node_neighbours *neighbours,
                 const struct node_address *address)
{
    enum assay_err err = node_neighbours_add(neighbours, address);
    struct node_log_line line;
    char text[NODE_ADDRESS_TEXT_MAX];

    if (err == ASSAY_OK || err == ASSAY_E_EXISTS) {
        node_kept_find(&neighbours->kept, &address->node)->is_configured = true;
        return;
    }
    node_address_format(address, text);
    node_log_begin(&line, neighbours->given->log, NODE_LOG_WARN,
                   "peer-not-kept");
    node_log_text(&line, "peer", text);
    node_log_text(&line, "reason",
                  err == ASSAY_E_PEER ? "it has this node's own key"
                                      : "too many peers");
    node_log_end(&line);
}

static bool learnt_address(const struct node_neighbours *neighbours,
                           const struct assay_key *node, size_t turn,
                           struct node_address *address_out)
{
    return node_known_address(&neighbours->known, node, turn,
                              neighbours->given->config->allows_private != 0,
                              address_out);
}

static void keep_learnt(struct node_neighbours *neighbours,
                        const struct assay_key *node)
{
    struct node_kept_peer *kept = node_kept_find(&neighbours->kept, node);
    const size_t turn = kept != NULL ? kept->turn : 0;
    struct node_address address;

    if (!learnt_address(neighbours, node, turn, &address) ||
        (kept != NULL &&
         (!kept->is_learnt || node_address_equal(&kept->address, &address)))) {
        return;
    }
    if ((kept != NULL ||
         node_kept_wants(&neighbours->kept, &neighbours->known, node)) &&
        node_neighbours_add(neighbours, &address) == ASSAY_OK) {
        kept = node_kept_find(&neighbours->kept, node);
        kept->is_learnt = true;
        kept->turn = turn;
        kept = node_kept_surplus(&neighbours->kept, &neighbours->known);
        if (kept != NULL) {
            forget(neighbours, kept);
        }
    }
}

static void keep_all_learnt(struct node_neighbours *neighbours)
{
    const struct store_known_nodes *nodes = &neighbours->known.nodes;

    for (int of_allies = 0; of_allies <= 1; of_allies++) {
        for (size_t i = 0; i < nodes->count; i++) {
            if (nodes->list[i].is_only_ally == of_allies) {
                keep_learnt(neighbours, &nodes->list[i].key);
            }
        }
    }
}

void node_neighbours_configure(struct node_neighbours *neighbours)
{
    const struct node_config *config = neighbours->given->config;
    const struct node_list *peers =
        node_config_is_mirror(config) ? &config->mirror_of : &config->peers;
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_TICK};
    struct node_link *link = NULL;

    for (size_t i = neighbours->kept.count; i > 0; i--) {
        struct node_kept_peer *kept = &neighbours->kept.list[i - 1];

        if (kept->is_configured && !is_in(peers, &kept->address)) {
            forget(neighbours, kept);
        }
    }
    for (size_t i = 0; i < peers->count; i++) {
        keep(neighbours, &peers->addresses[i]);
    }
    keep_all_learnt(neighbours);
    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        struct assay_session *session = node_peer_session(link->peer);

        if (session != NULL) {
            assay_session_pace(session, node_clock_ms(),
                               neighbours->given->config->captures_rate);
            check(neighbours, link);
        }
    }
    step(neighbours, &event); /* The first one begins to look for others. */
}

const struct node_address *
node_neighbours_kept_at(const struct node_neighbours *neighbours, size_t index)
{
    return index < neighbours->kept.count
               ? &neighbours->kept.list[index].address
               : NULL;
}

bool node_neighbours_is_kept(const struct node_neighbours *neighbours,
                             const struct assay_key *node)
{
    const struct node_address *kept = NULL;
    size_t index = 0;

    do {
        kept = node_neighbours_kept_at(neighbours, index++);
    } while (kept != NULL && !assay_key_equal(&kept->node, node));
    return kept != NULL;
}

const struct node_address *
node_neighbours_listed_at(const struct node_neighbours *neighbours,
                          size_t index)
{
    for (size_t i = 0; i < neighbours->kept.count; i++) {
        if (!neighbours->kept.list[i].is_learnt && index-- == 0) {
            return &neighbours->kept.list[i].address;
        }
    }
    return NULL;
}

const struct assay_key *
node_neighbours_named_at(const struct node_neighbours *neighbours, size_t index)
{
    const struct node_config *config = neighbours->given->config;
    const struct store_known_nodes *known = &neighbours->known.nodes;

    if (index < neighbours->kept.count) {
        return &neighbours->kept.list[index].address.node;
    }
    index -= neighbours->kept.count;
    if (index < known->count) {
        return &known->list[index].key;
    }
    index -= known->count;
    if (index < config->mirrors.count) {
        return &config->mirrors.keys[index];
    }
    index -= config->mirrors.count;
    return index < config->allow.count ? &config->allow.keys[index] : NULL;
}

/* --- The nodes that the ledger's desks work with */

/* Disconnects from the nodes that are no longer listed. */
static void drop_unknown(struct node_neighbours *neighbours)
{
    struct node_link *link = NULL;

    for (size_t i = neighbours->kept.count; i > 0; i--) {
        const struct node_kept_peer *kept = &neighbours->kept.list[i - 1];
        const struct assay_key node = kept->address.node;

        if (kept->is_learnt && !node_known_has(&neighbours->known, &node)) {
            ASSAY_CHECK(node_neighbours_remove(neighbours, &node) == ASSAY_OK);
        }
    }
    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        if (node_peer_session(link->peer) != NULL) {
            check(neighbours, link);
        }
    }
}

void node_neighbours_learn(struct node_neighbours *neighbours,
                           struct store_known_nodes nodes)
{
    if (node_known_replace(&neighbours->known, nodes, node_clock_ms()) &&
        !neighbours->given->is_alone && !neighbours->is_stopping) {
        keep_all_learnt(neighbours);
    }
}

/* Adding a peer again ends membership's rest. */
static void dial_next(struct node_neighbours *neighbours,
                      struct node_kept_peer *kept)
{
    struct node_address next;

    if (kept->is_learnt &&
        learnt_address(neighbours, &kept->address.node, ++kept->turn, &next) &&
        !node_address_equal(&kept->address, &next)) {
        step_address(neighbours, ASSAY_MEMBERSHIP_REMOVE_STATIC,
                     &kept->address);
        kept->address = next;
    }
    step_address(neighbours, ASSAY_MEMBERSHIP_ADD_STATIC, &kept->address);
}

/* Returns when it is due again. */
static uint64_t retry(struct node_neighbours *neighbours,
                      struct node_kept_peer *kept, uint64_t now_ms)
{
    const struct node_link *link =
        node_links_to(neighbours->links, &kept->address.node);

    if (link != NULL && link->state == NODE_LINK_NEIGHBOUR) {
        kept->retry_ms = 0;
        return UINT64_MAX;
    }
    if (kept->retry_ms == 0) {
        kept->away_ms = now_ms;
    } else if (now_ms < kept->retry_ms) {
        return kept->retry_ms;
    } else if (link == NULL) {
        dial_next(neighbours, kept);
    }
    kept->retry_ms =
        now_ms + (kept->is_learnt ? node_known_rest_ms(kept->away_ms, now_ms)
                                  : MIRROR_RETRY_MS);
    return kept->retry_ms;
}

static uint64_t earlier(uint64_t a_ms, uint64_t b_ms)
{
    return a_ms < b_ms ? a_ms : b_ms;
}

uint64_t node_neighbours_work(struct node_neighbours *neighbours)
{
    const struct assay_membership *membership = neighbours->membership;
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_TICK};
    const uint64_t now_ms = node_clock_ms();
    uint64_t due_ms = UINT64_MAX;

    if (neighbours->given->is_alone || neighbours->is_stopping) {
        return UINT64_MAX;
    }
    if (node_known_expire(&neighbours->known, now_ms)) {
        drop_unknown(neighbours);
    }
    for (size_t i = 0; i < neighbours->kept.count; i++) {
        struct node_kept_peer *kept = &neighbours->kept.list[i];

        if (kept->is_learnt ||
            (kept->is_configured &&
             node_config_is_mirror(neighbours->given->config))) {
            due_ms = earlier(due_ms, retry(neighbours, kept, now_ms));
        }
    }
    if (now_ms >= assay_membership_deadline_ms(membership)) {
        step(neighbours, &event);
    }
    return earlier(earlier(due_ms, node_known_due_ms(&neighbours->known)),
                   assay_membership_deadline_ms(membership));
}

/* --- Connections from outside */

/* Which link is closed first to make room: one without a proven key, then the
 * one that has been idle for longest. UINT64_MAX: this one stays. */
static uint64_t rank_of(const struct node_link *link)
{
    struct assay_session_stats stats;

    if (link->state >= NODE_LINK_NEIGHBOUR ||
        link->purpose != NODE_FROM_OUTSIDE || link->is_listed) {
        return UINT64_MAX;
    }
    node_peer_stats(link->peer, &stats);
    return stats.busy_ms; /* 0 during the handshake. */
}

/* Without this, a few hundred silent strangers could lock everybody out. */
static bool make_room(const struct node_neighbours *neighbours)
{
    struct node_link *first = NULL;
    struct node_link *link = NULL;
    uint64_t least = UINT64_MAX - 1;

    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        if (rank_of(link) <= least) { /* Of equal ones the oldest, the last. */
            first = link;
            least = rank_of(link);
        }
    }
    if (first != NULL) {
        node_peer_cut(first->peer, "closed to make room for a new peer");
    }
    return first != NULL;
}

/* The limit that one more connection from an address would break; NULL. */
static const char *limit_of(const struct node_neighbours *neighbours,
                            const struct node_net_origin *origin)
{
    const struct node_config *config = neighbours->given->config;
    const struct node_link *link = NULL;
    uint64_t all = 0;
    uint64_t same = 0;

    if (neighbours->is_stopping) {
        return "stopping";
    }
    while ((link = node_links_after(neighbours->links, link)) != NULL) {
        all += link->peer != NULL;
        same +=
            link->peer != NULL && link->purpose == NODE_FROM_OUTSIDE &&
            memcmp(node_peer_origin(link->peer), origin, sizeof(*origin)) == 0;
    }
    if (same >= config->connections_per_address) {
        return "connections-per-address"; /* No other one is closed for it. */
    }
    return all < config->connections_max || make_room(neighbours)
               ? NULL
               : "connections";
}

/* One line a second, however many are refused. */
static void log_refused(struct node_neighbours *neighbours,
                        const struct node_endpoint *at, const char *limit)
{
    uint64_t now_ms = node_clock_ms();
    struct node_log_line line;
    char text[NODE_ENDPOINT_TEXT_MAX];

    neighbours->refused_count++;
    if (neighbours->refused_told_ms != 0 &&
        now_ms - neighbours->refused_told_ms < REFUSED_EVERY_MS) {
        return;
    }
    node_endpoint_format(at, text);
    node_log_begin(&line, neighbours->given->log, NODE_LOG_WARN,
                   "connection-refused");
    node_log_text(&line, "at", text);
    node_log_text(&line, "limit", limit);
    node_log_number(&line, "count", neighbours->refused_count);
    node_log_end(&line);
    neighbours->refused_count = 0;
    neighbours->refused_told_ms = now_ms;
}

bool node_neighbours_has_room(struct node_neighbours *neighbours,
                              const struct node_endpoint *at,
                              const struct node_net_origin *origin)
{
    const char *limit = limit_of(neighbours, origin);

    if (limit != NULL) {
        neighbours->turned_away++;
        log_refused(neighbours, at, limit);
    }
    return limit == NULL;
}

void node_neighbours_accept(struct node_neighbours *neighbours,
                            struct node_wire *wire)
{
    neighbours->accepted++;
    node_links_accept(neighbours->links, wire);
}

/* --- Its life */

enum assay_err node_neighbours_new(const struct node_given *given,
                                   struct node_links *links,
                                   struct node_neighbours **neighbours_out)
{
    uint64_t active_view = given->config->active_view;
    struct assay_membership_config config = {
        .active_target = active_view < ASSAY_ACTIVE_TARGET
                             ? active_view
                             : ASSAY_ACTIVE_TARGET,
        .active_max = active_view};
    struct node_neighbours *neighbours = calloc(1, sizeof(*neighbours));
    enum assay_err err = assay_peer_set(&given->key->pair.key, ASSAY_BYTES_NONE,
                                        given->port_v4, &config.self);

    node_random(config.seed, sizeof(config.seed));
    if (neighbours == NULL) {
        return ASSAY_E_NOMEM;
    }
    if (err == ASSAY_OK) {
        err = assay_membership_new(&config, &neighbours->membership);
    }
    if (err != ASSAY_OK) {
        free(neighbours);
        return err;
    }
    neighbours->given = given;
    neighbours->links = links;
    *neighbours_out = neighbours;
    return ASSAY_OK;
}

void node_neighbours_free(struct node_neighbours *neighbours)
{
    if (neighbours != NULL) {
        assay_membership_free(neighbours->membership);
        node_known_clear(&neighbours->known);
        free(neighbours);
    }
}

void node_neighbours_count(const struct node_neighbours *neighbours,
                           struct node_neighbours_counts *counts_out)
{
    struct assay_membership_counts counts;

    assay_membership_count(neighbours->membership, &counts);
    *counts_out =
        (struct node_neighbours_counts){.in_reserve = counts.passive,
                                        .accepted = neighbours->accepted,
                                        .turned_away = neighbours->turned_away};
}

void node_neighbours_stop(struct node_neighbours *neighbours)
{
    struct assay_membership_event event = {.type = ASSAY_MEMBERSHIP_LEAVE};

    neighbours->is_stopping = true;
    step(neighbours, &event);
}
