/* SPDX-License-Identifier: Apache-2.0 */
/*
 * peer_internal.h - what the parts of a peer share. From the top: its life
 * (peer.c), what comes in (peer_in.c), what goes out (peer_out.c), and what the
 * owner is told (peer_tell.c). Each calls those below it only.
 */
#ifndef ASSAY_NODE_NET_PEER_INTERNAL_H
#define ASSAY_NODE_NET_PEER_INTERNAL_H

#include "peer.h"

struct node_peer {
    const struct node_peer_hooks *hooks;
    void *context;
    const bool *is_paused;
    struct node_wire *wire; /* NULL when it is closed. */
    uv_timer_t timer;
    enum node_peer_state state;
    bool is_dialled;
    bool is_reading;
    int read_end; /* libuv's number for why nothing more comes; else 0. */
    bool is_writing;
    bool is_cut;    /* To be closed; nothing is called but soon and gone. */
    bool is_over;   /* over was called. */
    bool has_ended; /* Our last word was sealed. */
    bool has_told;  /* There is news for the owner since the last wake. */
    size_t open_handles;
    enum store_peer_reason reason;
    uint64_t since_ms;
    uint64_t heard_ms;
    uint64_t limit_ms; /* When the handshake, or the end, must be done. */
    uint64_t rest_ms;  /* It is not read before. */
    uint64_t armed_ms; /* What the timer is set to. */
    struct node_endpoint at;
    struct node_net_origin origin;
    const struct assay_key *own; /* This node's key; borrowed. */
    struct assay_key key;
    bool has_key;
    struct assay_channel *channel;
    struct assay_session *session;
    size_t in_pos; /* What lies before was taken. */
    size_t in_len;
    size_t out_len;
    uint8_t *space; /* For a message, in or out; borrowed. */
    struct assay_session_events events;
    /* Last and not cleared, so that they take no memory until they are used. */
    uint8_t in[NODE_PEER_BUFFER];
    uint8_t out[NODE_PEER_BUFFER];
};

/* --- peer_in.c */

/* Takes what was received until the owner is told something, or there is no
 * room for what it leads to. */
void node_peer_take_input(struct node_peer *peer);

/* Reads the socket exactly while there is room for what comes. */
void node_peer_steer(struct node_peer *peer);

/* Hooks of the wire. */
uv_buf_t node_peer_room(void *context);
void node_peer_on_read(void *context, ssize_t len);

/* --- peer_out.c */

/* A hook of the wire. */
void node_peer_on_written(void *context, int status);

/* What the handshake has to say. */
void node_peer_pull_handshake(struct node_peer *peer);

/* Writes what there is to say, unless the last is still being written. */
void node_peer_flush(struct node_peer *peer);

/* --- peer_tell.c */

/* Closes the socket at the next wake. */
void node_peer_end(struct node_peer *peer);

/* Tells the owner, once, that this peer is over. */
void node_peer_tell_over(struct node_peer *peer, enum store_peer_reason reason,
                         const char *why, bool is_fault);

/* The session has ended: what is left is written, within a while. */
void node_peer_begin_to_close(struct node_peer *peer);

/* Looks at what came of a call of the session: its end is told. */
void node_peer_tell(struct node_peer *peer,
                    const struct assay_session_events *events);

/* Tells the owner what a call of the session took that began at begun_us, if
 * its message is one of those that frontiers are read for. */
void node_peer_tell_cost(struct node_peer *peer, struct assay_bytes message,
                         uint64_t begun_us);

#endif
