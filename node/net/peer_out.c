/* SPDX-License-Identifier: Apache-2.0 */
/* What a peer gets: from the session through the channel to the socket. */
#include "peer_internal.h"

#include "../process/clock.h"

/* What the handshake has to say. */
void node_peer_pull_handshake(struct node_peer *peer)
{
    if (peer->out_len + ASSAY_CHANNEL_HANDSHAKE_MAX <= sizeof(peer->out) &&
        !peer->is_writing) {
        peer->out_len +=
            assay_channel_pull(peer->channel, peer->out + peer->out_len);
    }
}

void node_peer_on_written(void *context, int status)
{
    struct node_peer *peer = context;

    peer->is_writing = false;
    peer->out_len = 0;
    if (peer->is_cut) {
        return;
    }
    if (status != 0) {
        node_peer_tell_over(peer, STORE_PEER_LOST, uv_strerror(status), false);
        node_peer_end(peer);
        return;
    }
    peer->hooks->soon(peer->context);
}

/* Seals the session's messages while there is room for one more. */
static void fill_out(struct node_peer *peer)
{
    const struct assay_sync_view *view = NULL;

    if (peer->session == NULL ||
        !assay_session_has_output(peer->session, node_clock_ms())) {
        return;
    }
    view = peer->hooks->view_begin(peer->context);
    if (view == NULL) {
        node_peer_cut(peer, "the ledger cannot be read");
        return;
    }
    while (!peer->has_told &&
           sizeof(peer->out) - peer->out_len >= ASSAY_CHANNEL_FRAME_MAX) {
        uint64_t begun_us = node_clock_work_us();
        struct assay_bytes message = assay_session_produce(
            peer->session, view, node_clock_ms(), peer->space, &peer->events);

        node_peer_tell_cost(peer, message, begun_us);
        if (message.len > 0 &&
            assay_channel_seal(peer->channel, message,
                               peer->out + peer->out_len) == ASSAY_OK) {
            peer->out_len += message.len + ASSAY_CHANNEL_OVERHEAD;
        }
        node_peer_tell(peer, &peer->events);
        if (message.len == 0) {
            break;
        }
    }
    peer->hooks->view_end(peer->context);
}

/* Behind the session's last message comes the channel's last word. */
static void fill_end(struct node_peer *peer)
{
    bool has_room = sizeof(peer->out) - peer->out_len >= ASSAY_CHANNEL_OVERHEAD;

    if (peer->state != NODE_PEER_CLOSING || peer->has_ended || !has_room ||
        (peer->session != NULL && !assay_session_is_over(peer->session))) {
        return;
    }
    peer->has_ended = true;
    if (assay_channel_state(peer->channel) == ASSAY_CHANNEL_HANDSHAKE) {
        return;
    }
    if (assay_channel_seal_end(peer->channel, peer->out + peer->out_len) ==
        ASSAY_OK) {
        peer->out_len += ASSAY_CHANNEL_OVERHEAD;
    }
}

/* Everything is written: no more will be. */
static void begin_to_drain(struct node_peer *peer)
{
    peer->state = NODE_PEER_DRAINING;
    if (peer->wire->kind->shutdown(peer->wire) != 0) {
        node_peer_end(peer);
    }
}

void node_peer_flush(struct node_peer *peer)
{
    if (peer->is_cut || peer->is_writing || peer->state == NODE_PEER_DRAINING) {
        return;
    }
    node_peer_pull_handshake(peer);
    fill_out(peer);
    if (peer->is_cut) {
        return;
    }
    fill_end(peer);
    if (peer->out_len > 0) {
        uv_buf_t buffer =
            uv_buf_init((char *)peer->out, (unsigned)peer->out_len);

        peer->is_writing = true;
        if (peer->wire->kind->write(peer->wire, buffer) != 0) {
            peer->is_writing = false;
            node_peer_cut(peer, "the socket cannot be written");
        }
    } else if (peer->has_ended) {
        begin_to_drain(peer);
    }
}
