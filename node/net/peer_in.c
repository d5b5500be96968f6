/* SPDX-License-Identifier: Apache-2.0 */
/* What a peer sends: from the socket through the channel to the session. */
#include "peer_internal.h"

#include "../process/clock.h"

#include <stdio.h>

/* The peer has proven its key: a session begins. */
static void on_opened(struct node_peer *peer)
{
    struct assay_session_config config = {.is_dialler = peer->is_dialled};

    peer->key = *assay_channel_peer(peer->channel);
    peer->has_key = true;
    config.peer_key = peer->key;
    config.now_ms = node_clock_ms();
    memcpy(config.handshake_hash, assay_channel_hash(peer->channel),
           sizeof(config.handshake_hash));
    peer->hooks->opened(peer->context, &config);
    if (assay_session_new(&config, &peer->session) != ASSAY_OK) {
        node_peer_cut(peer, "out of memory");
        return;
    }
    peer->state = NODE_PEER_OPEN;
    peer->has_told = true; /* The owner may refuse it. */
}

static void on_broken(struct node_peer *peer)
{
    const char *rule = NULL;
    enum assay_err err = assay_channel_error(peer->channel, &rule);
    char why[NODE_PEER_WHY_MAX];

    (void)snprintf(why, sizeof(why), "channel: %s",
                   rule != NULL ? rule : assay_err_phrase(err));
    node_peer_tell_over(peer,
                        peer->state == NODE_PEER_HANDSHAKE
                            ? STORE_PEER_WRONG_NODE
                            : STORE_PEER_LOST,
                        why, err != ASSAY_E_TRUNCATED);
    node_peer_end(peer);
}

/* The peer will say nothing more. */
static void on_end(struct node_peer *peer)
{
    node_peer_tell_over(peer, STORE_PEER_LEFT, "the peer closed the connection",
                        false);
    if (peer->state == NODE_PEER_DRAINING || peer->session == NULL) {
        node_peer_end(peer);
        return;
    }
    assay_session_close(peer->session, ASSAY_CLOSE_DONE, "", &peer->events);
    node_peer_begin_to_close(peer);
}

/* Whether a message could be taken in now. */
static bool may_take(const struct node_peer *peer)
{
    if (peer->state >= NODE_PEER_CLOSING) {
        return true; /* Until the other side closes. */
    }
    return node_clock_ms() >= peer->rest_ms &&
           (peer->state == NODE_PEER_HANDSHAKE ||
            (assay_session_wants_input(peer->session) && !*peer->is_paused));
}

static void take_message(struct node_peer *peer, struct assay_bytes message)
{
    const struct assay_sync_view *view = NULL;
    uint64_t begun_us = 0;

    if (peer->state != NODE_PEER_OPEN) {
        return; /* It is late: nobody listens any more. */
    }
    peer->heard_ms = node_clock_ms();
    view = peer->hooks->view_begin(peer->context);
    if (view == NULL) {
        node_peer_cut(peer, "the ledger cannot be read");
        return;
    }
    begun_us = node_clock_work_us();
    assay_session_receive(peer->session, view, node_clock_ms(), message,
                          &peer->events);
    peer->hooks->view_end(peer->context);
    node_peer_tell_cost(peer, message, begun_us);
    node_peer_tell(peer, &peer->events);
}

/* Moves what was not taken to the front. */
static void compact(struct node_peer *peer)
{
    peer->in_len -= peer->in_pos;
    memmove(peer->in, peer->in + peer->in_pos, peer->in_len);
    peer->in_pos = 0;
}

void node_peer_take_input(struct node_peer *peer)
{
    bool goes_on = true;

    while (goes_on && !peer->is_cut && !peer->has_told &&
           peer->in_pos < peer->in_len && may_take(peer)) {
        struct assay_bytes input = {peer->in + peer->in_pos,
                                    peer->in_len - peer->in_pos};
        struct assay_bytes message = ASSAY_BYTES_NONE;
        size_t len_before = input.len;
        enum assay_channel_event event =
            assay_channel_feed(peer->channel, &input, peer->space, &message);

        peer->in_pos += len_before - input.len;
        switch (event) {
        case ASSAY_CHANNEL_IDLE:
            goes_on = false;
            break;
        case ASSAY_CHANNEL_REPLY:
            node_peer_pull_handshake(peer);
            break;
        case ASSAY_CHANNEL_OPENED:
            node_peer_pull_handshake(peer);
            on_opened(peer);
            break;
        case ASSAY_CHANNEL_MESSAGE:
            take_message(peer, message);
            break;
        case ASSAY_CHANNEL_END:
            on_end(peer);
            goes_on = false;
            break;
        case ASSAY_CHANNEL_BROKEN:
            on_broken(peer);
            break;
        }
    }
    if (!peer->has_told) {
        compact(peer); /* Once for all that lies there. */
    }
}

uv_buf_t node_peer_room(void *context)
{
    struct node_peer *peer = context;

    return uv_buf_init((char *)peer->in + peer->in_len,
                       (unsigned)(sizeof(peer->in) - peer->in_len));
}

void node_peer_on_read(void *context, ssize_t len)
{
    struct node_peer *peer = context;

    if (len >= 0) {
        peer->in_len += (size_t)len;
    } else {
        peer->read_end = (int)len; /* What came before is taken first. */
    }
    if (len < 0 || peer->in_len == sizeof(peer->in)) {
        peer->is_reading = false;
        (void)peer->wire->kind->set_reading(peer->wire, false);
    }
    peer->hooks->soon(peer->context);
}

/* All that came was taken, and nothing more will come. */
static void on_read_end(struct node_peer *peer)
{
    if (peer->state == NODE_PEER_HANDSHAKE || peer->state == NODE_PEER_OPEN) {
        bool is_clean =
            peer->read_end == UV_EOF && assay_channel_eof(peer->channel);

        node_peer_tell_over(peer, is_clean ? STORE_PEER_LEFT : STORE_PEER_LOST,
                            is_clean ? "the peer closed the connection"
                                     : uv_strerror(peer->read_end),
                            false);
    }
    node_peer_end(peer);
}

void node_peer_steer(struct node_peer *peer)
{
    bool may_go_on = may_take(peer);
    bool wants = may_go_on && peer->in_len < sizeof(peer->in);

    if (peer->read_end != 0) {
        if (may_go_on) {
            on_read_end(peer);
        }
        return;
    }
    if (peer->is_cut || wants == peer->is_reading) {
        return;
    }
    peer->is_reading = wants;
    if (peer->wire->kind->set_reading(peer->wire, wants) != 0) {
        node_peer_cut(peer, "the socket cannot be read");
    }
}
