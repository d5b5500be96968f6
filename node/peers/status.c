/* SPDX-License-Identifier: Apache-2.0 */
/* What is shown of a node's peers and records. */
#include "peers_internal.h"

#include "../process/clock.h"
#include "in_step.h"

void node_peers_status(const struct node_peers *peers,
                       struct assay_control_status *status)
{
    struct node_neighbours_counts neighbours;
    struct node_records_counts records;
    const struct node_link *link = NULL;

    node_neighbours_count(peers->neighbours, &neighbours);
    node_records_count(peers->records, &records);
    while ((link = node_links_after(peers->links, link)) != NULL) {
        status->connections +=
            link->state != NODE_LINK_OVER && link->state != NODE_LINK_DIALLING;
        status->active += link->state == NODE_LINK_NEIGHBOUR;
    }
    status->node = peers->with.given.key->pair.key;
    status->passive = neighbours.in_reserve;
    status->queued = records.ingest.queued;
    status->waiting = records.ingest.waiting;
    status->added = records.ingest.added;
    status->refused = records.ingest.refused;
    status->is_blocked = records.ingest.is_blocked;
    status->follows_all = records.follows_all;
    status->teams = records.teams;
}

void node_peers_measure(const struct node_peers *peers,
                        struct node_metrics_values *values)
{
    struct assay_control_status status = {.connections = 0};
    struct node_neighbours_counts neighbours;
    struct node_records_counts records;
    struct node_captures_counts captures;
    struct assay_session_stats sums;

    node_peers_status(peers, &status);
    node_neighbours_count(peers->neighbours, &neighbours);
    node_records_count(peers->records, &records);
    node_captures_count(peers->captures, &captures);
    node_links_stats(peers->links, &sums);
    values->captures_wanted = captures.wanted;
    values->captures_fetched = captures.fetched;
    values->captures_failed = captures.failed;
    values->captures_bytes = captures.used;
    values->connections = status.connections;
    values->neighbours = status.active;
    values->in_reserve = status.passive;
    values->desks_lacking = node_delivery_count_lacking(&peers->delivery);
    values->teams = status.teams;
    values->queued = status.queued;
    values->waiting = status.waiting;
    values->is_blocked = status.is_blocked;
    values->added = status.added;
    values->refused = status.refused;
    values->batches = records.ingest.batches;
    values->last_batch_us = records.ingest.last_write_us;
    values->accepted = neighbours.accepted;
    values->turned_away = neighbours.turned_away;
    values->bytes_in = sums.bytes_in;
    values->bytes_out = sums.bytes_out;
    values->records_out = sums.records_out;
    values->blob_bytes_in = sums.blob_bytes_in;
    values->blob_bytes_out = sums.blob_bytes_out;
}

static void show_link(struct node_peers *peers, const struct node_link *link,
                      struct assay_control_peer *peer)
{
    static const enum assay_control_peer_state states[] = {
        [NODE_LINK_HANDSHAKE] = ASSAY_CONTROL_PEER_DIALLING,
        [NODE_LINK_GREETING] = ASSAY_CONTROL_PEER_OPEN,
        [NODE_LINK_OPEN] = ASSAY_CONTROL_PEER_OPEN,
        [NODE_LINK_NEIGHBOUR] = ASSAY_CONTROL_PEER_ACTIVE};
    const struct assay_key *key = link->node;
    const bool is_stale = node_link_is_stale(link, peers->last_lsn);
    struct assay_session_stats stats;

    node_peer_stats(link->peer, &stats);
    if (link->purpose == NODE_FROM_OUTSIDE) {
        node_endpoint_format(&link->address.at, peers->text);
    } else {
        node_address_format_place(&link->address, peers->text);
    }
    *peer = (struct assay_control_peer){
        .state = states[link->state],
        .has_key = key != NULL,
        .at = assay_bytes_of(peers->text),
        .is_dialled = link->purpose != NODE_FROM_OUTSIDE,
        .is_static =
            key != NULL && node_neighbours_is_kept(peers->neighbours, key),
        .is_synced = link->is_in_step && !is_stale,
        .is_comparing =
            is_stale || (link->state >= NODE_LINK_OPEN && !link->is_compared),
        .connected_s =
            (node_clock_ms() - node_peer_since_ms(link->peer)) / 1000,
        .records_in = stats.records_accepted,
        .records_out = stats.records_out,
        .bytes_in = stats.bytes_in,
        .bytes_out = stats.bytes_out,
        .score = stats.score,
        .agent = assay_bytes_of(link->agent),
        .shares_no_team = link->shares_no_team};
    if (peer->is_synced &&
        (node_records_are_waiting(peers->records) ||
         node_corrections_are_awaited(peers->corrections, link))) {
        peer->is_synced = false;
        peer->reason = assay_bytes_of(ASSAY_CONTROL_RECORDS_WAIT);
    }
    if (link->state >= NODE_LINK_OPEN) {
        peer->heard_s = node_link_heard_s(link);
    }
    if (link->is_compared) {
        const struct node_unfollowed unfollowed =
            node_link_unfollowed(&peers->with.given, link);

        peer->has_unfollowed = unfollowed.is_all || unfollowed.is_its_desk;
        peer->is_synced &= !unfollowed.is_its_desk;
        peer->unfollowed = unfollowed.first;
    }
    if (key != NULL) {
        peer->node = *key;
    }
}

/* The index-th listed peer without a connection. */
static bool show_away(struct node_peers *peers, size_t index,
                      struct assay_control_peer *peer)
{
    struct node_address kept;

    for (size_t i = 0; node_neighbours_kept_at(peers->neighbours, i, &kept);
         i++) {
        const struct node_link *link = node_links_to(peers->links, &kept.node);
        bool is_away = link == NULL || link->state == NODE_LINK_DIALLING;

        if (!is_away || index-- > 0) {
            continue;
        }
        node_address_format_place(&kept, peers->text);
        peers->state = node_states_get(peers->states, &kept.node);
        *peer = (struct assay_control_peer){
            .state = link == NULL ? ASSAY_CONTROL_PEER_AWAY
                                  : ASSAY_CONTROL_PEER_DIALLING,
            .has_key = true,
            .node = kept.node,
            .at = assay_bytes_of(peers->text),
            .is_dialled = true,
            .is_static = true,
            .heard_s = peers->state.heard_s,
            .reason =
                assay_bytes_of(store_peer_reason_word(peers->state.reason)),
            .why = peers->state.text[0] == '\0'
                       ? ASSAY_BYTES_NONE
                       : assay_bytes_of(peers->state.text)};
        return true;
    }
    return false;
}

bool node_peers_at(struct node_peers *peers, size_t index,
                   struct assay_control_peer *peer_out)
{
    const struct node_link *link = NULL;

    if (index == 0) {
        peers->last_lsn =
            node_links_compare_stale(&peers->with.given, peers->links);
    }
    while ((link = node_links_after(peers->links, link)) != NULL) {
        if (link->state == NODE_LINK_OVER ||
            link->state == NODE_LINK_DIALLING || index-- > 0) {
            continue;
        }
        show_link(peers, link, peer_out);
        return true;
    }
    return show_away(peers, index, peer_out);
}

bool node_peers_refused_at(struct node_peers *peers, size_t index,
                           struct assay_control_peer *peer_out)
{
    const struct node_refused *refused =
        node_neighbours_refused_at(peers->neighbours, index);

    if (refused == NULL) {
        return false;
    }
    *peer_out =
        (struct assay_control_peer){.state = ASSAY_CONTROL_PEER_REFUSED,
                                    .has_key = true,
                                    .node = refused->node,
                                    .at = assay_bytes_of(refused->at.host),
                                    .heard_s = refused->time_s};
    return true;
}
