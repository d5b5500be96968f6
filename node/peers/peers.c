/* SPDX-License-Identifier: Apache-2.0 */
/*
 * No other file of this folder has a timer for later work: each says when it
 * has something to do next, and this file sets one timer.
 */
#include "peers_internal.h"

#include "../net/web_wire.h"
#include "../process/clock.h"
#include "protocol/check.h"
#include "store/teams/desk_peers.h"
#include "store/write/batch_end.h"

#include <stdlib.h>

/* --- Events */

/* The dialled node has proven its key behind a permanent redirect. After a
 * failure, the next dial gives another chance. */
static void remember_move(const struct node_given *given,
                          const struct node_link *link)
{
    const size_t size = strlen(link->moved_to) + 1;
    struct store_known_node room = {.key = *link->node};
    struct store_desk_peer peer = {.node = *link->node};
    struct store_batch *batch = NULL;
    char from[NODE_PLACE_TEXT_MAX];

    if (size == 1 || size > sizeof(room.address) ||
        store_batch_begin(given->ledger, node_clock_wall_s(), &batch) !=
            ASSAY_OK) {
        return;
    }
    node_address_format_place(&link->address, from);
    memcpy(room.address, link->moved_to, size);
    memcpy(peer.place, link->moved_to, size);
    const enum assay_err err =
        store_known_nodes_move(batch, from, link->node, room);

    (void)!store_batch_end(
        batch, err == ASSAY_OK
                   ? store_desk_peers_move(batch, from, link->node, &peer)
                   : err);
}

/* A link has another state than before. */
static void on_changed(struct node_peers *peers, struct node_link *link,
                       enum node_link_state before)
{
    node_states_note(peers->states, link, before);
    switch (link->state) {
    case NODE_LINK_DIALLING:
    case NODE_LINK_HANDSHAKE:
        break;
    case NODE_LINK_GREETING:
        remember_move(&peers->with.given, link);
        node_leaving_meet(&peers->leaving, link);
        node_neighbours_meet(peers->neighbours, link);
        node_records_meet(peers->records, link);
        node_waits_meet(peers->waits, link);
        break;
    case NODE_LINK_OPEN:
        if (before == NODE_LINK_NEIGHBOUR) {
            node_records_neighbour(peers->records, link, false);
        } else {
            node_neighbours_open(peers->neighbours, link);
            node_captures_peer_open(peers->captures);
            node_desks_note(peers->desks, link);
            node_delivery_note(&peers->delivery, link);
        }
        break;
    case NODE_LINK_NEIGHBOUR:
        node_records_neighbour(peers->records, link, true);
        break;
    case NODE_LINK_OVER:
        node_records_part(peers->records, link);
        node_desks_note(peers->desks, link);
        node_delivery_note(&peers->delivery, link);
        node_captures_peer_gone(peers->captures, link->number);
        node_neighbours_over(peers->neighbours, link, before);
        if (link->node != NULL) {
            node_waits_over(peers->waits, link, before);
        }
        if (link->node != NULL && before == NODE_LINK_GREETING) {
            node_catch_up_unopened(&peers->catch_up, link);
        }
        break;
    }
}

/* A link's session has said something. */
static void on_said(struct node_peers *peers, struct node_link *link,
                    const struct assay_session_event *said)
{
    if (said->type == ASSAY_SESSION_PASS &&
        said->message_type == ASSAY_MSG_DESK) {
        if (!node_receipts_take(peers->receipts, link, said->message) &&
            !node_corrections_take(peers->corrections, link, said->message) &&
            !node_recovery_take(peers->recovery, link, said->message) &&
            !node_mirrors_take(peers->mirrors, link, said->message)) {
            node_desks_message(peers->desks, link, said->message);
        }
        return;
    }
    if (said->type == ASSAY_SESSION_PASS &&
        said->message_type > ASSAY_MSG_GRAFT) {
        node_neighbours_message(peers->neighbours, link, said->message);
        return;
    }
    node_records_said(peers->records, link, said);
    if (said->type == ASSAY_SESSION_SYNCED) {
        node_states_note(peers->states, link, link->state);
        node_catch_up_synced(&peers->catch_up, link);
        if (!node_schedules_synced(&peers->schedules, link, said->is_equal)) {
            node_waits_synced(peers->waits, link,
                              said->is_equal ? NULL
                                             : "the records still differ");
        }
        node_corrections_synced(peers->corrections, link);
        node_delivery_compared(&peers->delivery, link);
        node_leaving_compared(&peers->leaving, link);
        node_neighbours_synced(link);
    } else if (said->type == ASSAY_SESSION_PROBED) {
        node_delivery_probed(&peers->delivery, link, said->probed);
    } else if (said->type == ASSAY_SESSION_BLOB) {
        node_captures_blob(peers->captures, link->number, &said->blob);
    } else if (said->type == ASSAY_SESSION_BLOB_LACKED) {
        node_captures_lacked(peers->captures, link->number, said->blob.sha256);
    }
}

/* Tells the owner. */
static void tell(struct node_peers *peers)
{
    struct node_records_news news = node_records_take_news(peers->records);
    struct node_sync_result result;

    if (news.failed != ASSAY_OK) {
        peers->with.failed(peers->with.context, news.failed);
    }
    if (node_mirrors_take_restart(peers->mirrors)) {
        peers->with.restart(peers->with.context);
    }
    if (news.has_nodes) {
        node_neighbours_learn(peers->neighbours, news.nodes);
        node_leaving_note(&peers->leaving);
        node_delivery_learn(&peers->delivery);
    }
    if (news.has_schedules) {
        node_schedules_note(&peers->schedules);
    }
    if (news.capture_lsn != 0) {
        node_captures_late(peers->captures, news.capture_lsn);
    }
    if (news.has_grown) {
        node_captures_news(peers->captures);
        node_corrections_news(peers->corrections, news.has_named);
        node_delivery_news(&peers->delivery);
        peers->with.news(peers->with.context);
    }
    while (node_waits_take(peers->waits, &result)) {
        if (result.client == NODE_LEAVING_CLIENT) {
            node_leaving_synced(&peers->leaving, &result);
        } else if (result.client == NODE_DELIVERY_CLIENT) {
            node_delivery_synced(&peers->delivery, &result);
        } else {
            peers->with.synced(peers->with.context, &result);
        }
    }
}

static void on_timer(uv_timer_t *timer)
{
    struct node_peers *peers = timer->data;

    peers->due_ms = UINT64_MAX; /* before_sleep does the rest. */
}

/* Does what is due, and sets the one timer to what will be next. */
static void work(struct node_peers *peers)
{
    uint64_t due_ms = node_captures_work(peers->captures);
    const uint64_t desks_ms = node_desks_work(peers->desks);
    const uint64_t records_ms = node_records_work(peers->records);
    const uint64_t corrections_ms = node_corrections_work(peers->corrections);
    const uint64_t leaving_ms =
        peers->is_stopping ? UINT64_MAX : node_leaving_work(&peers->leaving);
    const uint64_t delivery_ms =
        peers->is_stopping ? UINT64_MAX : node_delivery_work(&peers->delivery);
    const bool is_idle = node_captures_are_idle(peers->captures) &&
                         node_records_are_idle(peers->records) &&
                         node_desks_are_idle(peers->desks);
    const bool is_correcting = !node_corrections_are_idle(peers->corrections);
    /* Without its links, a node that stops would seem to have caught up. */
    const uint64_t catch_up_ms =
        peers->is_stopping ? UINT64_MAX : node_catch_up_work(&peers->catch_up);
    const uint64_t recovery_ms = node_recovery_work(peers->recovery);
    const uint64_t schedules_ms = peers->is_stopping
                                      ? UINT64_MAX
                                      : node_schedules_work(&peers->schedules);
    const uint64_t others_ms[] = {
        desks_ms,
        records_ms,
        corrections_ms,
        leaving_ms,
        delivery_ms,
        catch_up_ms,
        recovery_ms,
        schedules_ms,
        node_mirrors_work(peers->mirrors),
        node_receipts_work(peers->receipts),
        node_neighbours_work(peers->neighbours),
        node_turns_work(&peers->turns),
        node_states_work(peers->states),
        node_waits_work(peers->waits, is_idle, is_correcting)};

    for (size_t i = 0; i < sizeof(others_ms) / sizeof(others_ms[0]); i++) {
        due_ms = others_ms[i] < due_ms ? others_ms[i] : due_ms;
    }
    if (due_ms != peers->due_ms) {
        peers->due_ms = due_ms;
        (void)uv_timer_stop(&peers->timer);
        if (due_ms != UINT64_MAX) {
            ASSAY_CHECK(uv_timer_start(&peers->timer, on_timer,
                                       node_clock_until_ms(due_ms), 0) == 0);
        }
    }
    if (peers->with.idle != NULL && !peers->is_stopping && is_idle &&
        !is_correcting && node_links_after(peers->links, NULL) == NULL) {
        peers->with.idle(peers->with.context);
    }
}

/* The one loop. Before the node sleeps, it handles all that has happened, and
 * all that follows from that. */
static void before_sleep(uv_prepare_t *prepare)
{
    struct node_peers *peers = prepare->data;
    struct node_link_event event;

    do {
        tell(peers);
        while (node_links_next_event(peers->links, &event)) {
            if (event.said == NULL) {
                on_changed(peers, event.link, event.before);
            } else {
                on_said(peers, event.link, event.said);
            }
            tell(peers);
        }
        work(peers);
    } while (node_links_have_work(peers->links));
    if (peers->done != NULL && node_links_after(peers->links, NULL) == NULL &&
        node_records_have_stopped(peers->records) &&
        node_desks_have_stopped(peers->desks) &&
        node_mirrors_have_stopped(peers->mirrors) &&
        node_recovery_has_stopped(peers->recovery) &&
        node_receipts_have_stopped(peers->receipts) &&
        node_corrections_have_stopped(peers->corrections) &&
        node_captures_have_stopped(peers->captures)) {
        void (*done)(void *context) = peers->done;

        peers->done = NULL;
        done(peers->with.context); /* It may free this. */
    }
}

/* --- Its life */

static enum assay_err open_catch_up(struct node_peers *peers)
{
    struct node_catch_up *catch_up = &peers->catch_up;

    catch_up->given = &peers->with.given;
    catch_up->links = peers->links;
    catch_up->neighbours = peers->neighbours;
    catch_up->desks = peers->desks;
    peers->recovery =
        node_recovery_new(catch_up, peers->mirrors, peers->captures);
    return peers->recovery == NULL ? ASSAY_E_NOMEM
                                   : node_catch_up_begin(catch_up);
}

static enum assay_err open_all(struct node_peers *peers)
{
    const struct node_given *given = &peers->with.given;
    enum assay_err err = node_links_new(given, &peers->costs, &peers->links);

    if (err == ASSAY_OK) {
        err = node_records_new(given, peers->links, &peers->records);
    }
    if (err == ASSAY_OK) {
        err = node_neighbours_new(given, peers->links, &peers->neighbours);
    }
    if (err == ASSAY_OK) {
        err = node_waits_new(given, peers->links, peers->neighbours,
                             &peers->waits);
    }
    if (err == ASSAY_OK) {
        err = node_states_new(given, peers->links, peers->neighbours,
                              &peers->states);
    }
    if (err == ASSAY_OK) {
        err = node_captured_new(peers);
    }
    if (err == ASSAY_OK) {
        peers->mirrors = node_mirrors_new(given, peers->links, peers->captures);
        peers->receipts = node_receipts_new(given, peers->links);
        peers->corrections =
            node_corrections_new(given, peers->links, peers->records);
        if (peers->mirrors == NULL || peers->receipts == NULL ||
            peers->corrections == NULL) {
            err = ASSAY_E_NOMEM;
        }
    }
    return err == ASSAY_OK ? node_desks_new(given, peers->links,
                                            peers->captures, &peers->desks)
                           : err;
}

enum assay_err node_peers_new(const struct node_peers_config *config,
                              struct node_peers **peers_out)
{
    struct node_peers *peers = calloc(1, sizeof(*peers));
    enum assay_err err = ASSAY_E_NOMEM;

    if (peers == NULL) {
        return ASSAY_E_NOMEM;
    }
    peers->with = *config;
    peers->due_ms = UINT64_MAX;
    ASSAY_CHECK(uv_prepare_init(config->given.loop, &peers->before_sleep) == 0);
    ASSAY_CHECK(uv_timer_init(config->given.loop, &peers->timer) == 0);
    peers->before_sleep.data = peers;
    peers->timer.data = peers;
    err = open_all(peers);
    if (err == ASSAY_OK) {
        err = open_catch_up(peers);
    }
    if (err != ASSAY_OK) {
        node_peers_free(peers);
        return err;
    }
    peers->schedules = (struct node_schedules){.given = &peers->with.given,
                                               .links = peers->links,
                                               .neighbours = peers->neighbours};
    peers->turns.links = peers->links;
    peers->leaving = (struct node_leaving){.given = &peers->with.given,
                                           .waits = peers->waits,
                                           .states = peers->states};
    peers->delivery = (struct node_delivery){.given = &peers->with.given,
                                             .links = peers->links,
                                             .neighbours = peers->neighbours,
                                             .states = peers->states,
                                             .waits = peers->waits};
    node_peers_configure(peers);
    ASSAY_CHECK(uv_prepare_start(&peers->before_sleep, before_sleep) == 0);
    *peers_out = peers;
    return ASSAY_OK;
}

void node_peers_configure(struct node_peers *peers)
{
    node_records_configure(peers->records);
    node_captures_configure(peers->captures, peers->with.given.config);
    node_neighbours_configure(peers->neighbours);
}

bool node_peers_is_starting(const struct node_peers *peers)
{
    return node_mirrors_is_starting(peers->mirrors);
}

bool node_peers_is_behind(const struct node_peers *peers)
{
    return node_mirrors_is_behind(peers->mirrors);
}

bool node_peers_await_catch_up(const struct node_peers *peers)
{
    return node_catch_up_await(&peers->catch_up);
}

void node_peers_accept(struct node_peers *peers, uv_stream_t *server)
{
    uv_tcp_t *tcp = node_net_accept(peers->with.given.loop, server);
    struct node_endpoint at;
    struct node_net_origin origin;

    if (tcp == NULL) {
        return;
    }
    /* It has no peer if the other side has cut it. */
    if (!node_net_peer(tcp, &at, &origin) ||
        !node_neighbours_has_room(peers->neighbours, &at, &origin)) {
        node_net_close(tcp);
        return;
    }
    struct node_wire *wire = node_wire_of_tcp(tcp);

    if (wire != NULL) {
        wire->at = at;
        wire->origin = origin;
        node_neighbours_accept(peers->neighbours, wire);
    }
}

void node_peers_accept_web(struct node_peers *peers, int fd,
                           const struct node_network *from)
{
    struct node_socket socket = {.fd = fd};
    struct node_wire *wire =
        node_web_wire_new(peers->with.given.loop, &socket, false);
    struct sockaddr_in6 address = {.sin6_family = AF_INET6};

    if (wire != NULL) {
        memcpy(&address.sin6_addr, from->bytes, sizeof(address.sin6_addr));
        node_net_endpoint((struct sockaddr *)&address, &wire->at);
        node_net_origin((struct sockaddr *)&address, &wire->origin);
        if (node_neighbours_has_room(peers->neighbours, &wire->at,
                                     &wire->origin)) {
            node_neighbours_accept(peers->neighbours, wire);
        } else {
            node_wire_close(wire);
        }
    }
}

enum assay_err node_peers_add(struct node_peers *peers,
                              const struct node_address *address)
{
    return node_neighbours_add(peers->neighbours, address);
}

const struct node_address *node_peers_kept_at(struct node_peers *peers,
                                              size_t index)
{
    return node_neighbours_listed_at(peers->neighbours, index);
}

enum assay_err node_peers_remove(struct node_peers *peers,
                                 const struct assay_key *node)
{
    return node_neighbours_remove(peers->neighbours, node);
}

enum assay_err node_peers_sync(struct node_peers *peers, uint64_t client,
                               const struct node_address *address)
{
    if (peers->is_stopping) {
        return ASSAY_E_STOPPED;
    }
    if (address == NULL) {
        node_delivery_hurry(&peers->delivery);
    }
    return node_waits_begin(peers->waits, client, address);
}

void node_peers_sync_forget(struct node_peers *peers, uint64_t client)
{
    node_waits_forget(peers->waits, client);
}

void node_peers_stop(struct node_peers *peers, void (*done)(void *context))
{
    ASSAY_CHECK(!peers->is_stopping);
    peers->is_stopping = true;
    peers->done = done;
    node_neighbours_stop(peers->neighbours);
    node_waits_stop(peers->waits);
    node_links_stop(peers->links);
    node_desks_stop(peers->desks);
    node_mirrors_stop(peers->mirrors);
    node_recovery_stop(peers->recovery);
    node_receipts_stop(peers->receipts);
    node_corrections_stop(peers->corrections);
    node_captures_stop(peers->captures);
    node_records_stop(peers->records);
}

static void on_closed(uv_handle_t *handle)
{
    struct node_peers *peers = handle->data;

    if (handle == (uv_handle_t *)&peers->before_sleep) {
        uv_close((uv_handle_t *)&peers->timer, on_closed);
    } else {
        free(peers);
    }
}

void node_peers_free(struct node_peers *peers)
{
    if (peers != NULL) {
        node_leaving_clear(&peers->leaving);
        node_delivery_clear(&peers->delivery);
        node_recovery_free(peers->recovery);
        node_desks_free(peers->desks);
        node_mirrors_free(peers->mirrors);
        node_receipts_free(peers->receipts);
        node_corrections_free(peers->corrections);
        node_captures_free(peers->captures);
        node_states_free(peers->states);
        node_waits_free(peers->waits);
        node_neighbours_free(peers->neighbours);
        node_records_free(peers->records);
        node_links_free(peers->links);
        uv_close((uv_handle_t *)&peers->before_sleep, on_closed);
    }
}
