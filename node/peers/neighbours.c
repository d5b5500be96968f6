/* SPDX-License-Identifier: Apache-2.0 */
#include "neighbours_internal.h"

#include "../process/clock.h"
#include "protocol/check.h"

#include <stdlib.h>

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

/* Membership knows no rooms. If it has no host, the address is one of ours. */
static void dial(struct node_neighbours *neighbours,
                 const struct assay_membership_action *action)
{
    const struct assay_peer *peer = &action->address;
    struct node_address address = {.node = peer->key, .at.port = peer->port};
    const struct node_kept_peer *kept =
        node_kept_find(&neighbours->kept, &peer->key);

    memcpy(address.at.host, peer->host, peer->host_len);
    if (kept != NULL && (peer->host_len == 0 ||
                         node_endpoint_equal(&kept->address.at, &address.at))) {
        address = kept->address;
    } else if (peer->host_len == 0 &&
               !node_known_address(
                   &neighbours->known, &peer->key, action->turn,
                   neighbours->given->config->allows_private != 0, &address)) {
        return;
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

static void close_for(struct node_link *link,
                      enum assay_membership_reason reason)
{
    node_link_close(link, reasons[reason].code, reasons[reason].text);
}

/* A node that we work with and have no room for still gets its first exchange,
 * which may bring it the roster (PROTOCOL 6.5). */
static void close_link(struct node_link *link,
                       enum assay_membership_reason reason)
{
    if (reason == ASSAY_MEMBERSHIP_SURPLUS && link->is_listed &&
        !link->is_compared) {
        link->is_surplus = true;
    } else {
        close_for(link, reason);
    }
}

static void act(struct node_neighbours *neighbours,
                const struct assay_membership_action *action)
{
    struct node_link *link =
        node_links_by_number(neighbours->links, action->peer);

    if (action->type == ASSAY_MEMBERSHIP_DIAL) {
        dial(neighbours, action);
    } else if (link == NULL) {
        return;
    } else if (action->type == ASSAY_MEMBERSHIP_SEND) {
        send_message(neighbours, link, action->message);
    } else if (action->type == ASSAY_MEMBERSHIP_CLOSE) {
        if (!neighbours->is_stopping) { /* Else node_links_stop does. */
            close_link(link, action->reason);
        }
    } else {
        node_link_set_neighbour(link, action->type == ASSAY_MEMBERSHIP_UP);
    }
}

void node_neighbours_step(struct node_neighbours *neighbours,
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

void node_neighbours_step_address(struct node_neighbours *neighbours,
                                  enum assay_membership_event_type type,
                                  const struct node_address *address)
{
    struct assay_peer peer;
    struct assay_membership_event event = {.type = type, .address = &peer};

    to_peer(address, &peer);
    node_neighbours_step(neighbours, &event);
}

/* --- What happens on links */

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
        event.is_partner =
            node_known_is_partner(&neighbours->known, link->node) ||
            store_known_nodes_is_own(neighbours->given->ledger, link->node);
        node_neighbours_step(neighbours, &event);
    }
}

void node_neighbours_synced(struct node_link *link)
{
    if (link->is_surplus) {
        close_for(link, ASSAY_MEMBERSHIP_SURPLUS);
    }
}

void node_neighbours_over(struct node_neighbours *neighbours,
                          const struct node_link *link,
                          enum node_link_state before)
{
    struct assay_membership_event lost = {.type = ASSAY_MEMBERSHIP_LOST,
                                          .peer = link->number};

    if (before >= NODE_LINK_OPEN) {
        node_neighbours_step(neighbours,
                             &lost); /* It skips links that it never knew. */
    } else if (link->purpose == NODE_FOR_MEMBERS) {
        node_neighbours_step_address(neighbours, ASSAY_MEMBERSHIP_DIAL_FAILED,
                                     &link->address);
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
        node_neighbours_step(neighbours, &event);
    }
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

bool node_neighbours_is_only_ally(const struct node_neighbours *neighbours,
                                  const struct assay_key *node)
{
    return node_known_is_only_ally(&neighbours->known, node);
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
    node_neighbours_step(neighbours, &event);
}
