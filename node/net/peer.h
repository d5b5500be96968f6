/* SPDX-License-Identifier: Apache-2.0 */
/*
 * peer.h - one connection: a wire, the channel over it and the session in
 * that.
 *
 *   HANDSHAKE -> OPEN -> CLOSING -> DRAINING -> gone
 *        |         |         |          |
 *        +---------+---------+----------+--> gone, where the socket fails
 *
 * The socket is read only while there is room for what comes, and the session
 * is asked for more only when the socket has taken the last of it. So a
 * connection takes 270 KB here, and what session.h says. One timer serves the
 * handshake, the session's deadline and the end.
 */
#ifndef ASSAY_NODE_NET_PEER_H
#define ASSAY_NODE_NET_PEER_H

#include "failure.h"
#include "protocol/channel/channel.h"
#include "protocol/session/session.h"
#include "wire.h"

/* What is read at once and what is written at once: two frames each. */
#define NODE_PEER_BUFFER ((size_t)2 * ASSAY_CHANNEL_FRAME_MAX)

/* The last word shall reach a peer that reads; one that does not is cut. */
#define NODE_PEER_LINGER_MS 2000

/* The longest reason for an end, as text. */
#define NODE_PEER_WHY_MAX STORE_PEER_TEXT_SIZE

enum node_peer_state {
    NODE_PEER_HANDSHAKE,
    NODE_PEER_OPEN,
    NODE_PEER_CLOSING, /* The session is over; its last words are written. */
    NODE_PEER_DRAINING /* Until the other side closes. */
};

struct node_peer; /* Opaque. */

/*
 * What a peer asks and tells its owner. A peer works only when the owner wakes
 * it, and stops as soon as its session has said something. So the owner can act
 * on that before anything else happens.
 */
struct node_peer_hooks {
    /* The ledger as it is now, lent until view_end. NULL: it cannot be read,
     * and the connection ends. */
    const struct assay_sync_view *(*view_begin)(void *context);
    void (*view_end)(void *context);

    /* The peer has something to do: wake it soon, but not from here. */
    void (*soon)(void *context);

    /* The peer has proven its key. Fill in what the session begins with; keys,
     * side and hash are there. To refuse the peer, close it before it is woken
     * again. */
    void (*opened)(void *context, struct assay_session_config *config);

    /* A greeting, a ping or a comparison of frontiers took so long. */
    void (*compared)(void *context, uint64_t spent_us);

    /* The connection is over; called once. why is one line, which may hold
     * anything that the peer sent. is_fault: the other side is to blame. */
    void (*over)(void *context, const char *why, bool is_fault);

    /* The socket is closed. The peer is freed when this returns. */
    void (*gone)(void *context);
};

struct node_peer_config {
    uv_loop_t *loop;
    struct node_wire *wire; /* Taken on success. */
    bool is_dialled;
    const struct assay_noise_keypair *own; /* Borrowed while it lives. */
    const struct assay_key *expected;      /* Copied; NULL: anybody. */
    uint64_t handshake_ms;
    uint8_t *space; /* ASSAY_SESSION_BUFFER bytes, borrowed while it lives; one
                       does for all peers of a thread. */
    const bool *is_paused; /* While true, no records are read. Borrowed. */
    const struct node_peer_hooks *hooks; /* Borrowed while it lives. */
    void *context;                       /* For the hooks. */
};

/* Takes over a connection; the first wake begins to speak. ASSAY_E_NOMEM,
 * ASSAY_E_IO. */
ASSAY_MUST_CHECK
enum assay_err node_peer_new(const struct node_peer_config *config,
                             struct node_peer **peer_out);

/* Reads, and writes what the session has to say, until the session has said
 * something to the owner. Call it after soon. */
void node_peer_wake(struct node_peer *peer);

/* What the session said to the owner when the peer was last woken. */
const struct assay_session_events *
node_peer_events(const struct node_peer *peer);

/* Reads nothing from the peer before a time, at which it wakes by itself. */
void node_peer_rest(struct node_peer *peer, uint64_t until_ms);

/* Ends the session with a code and text, and then the connection. */
void node_peer_close(struct node_peer *peer, enum assay_close_code code,
                     const char *text);

/* Cuts the connection without a word. */
void node_peer_cut(struct node_peer *peer, const char *why);

/* Tells the session what became of a record. What else comes of that, such as
 * ids that the peer turns out to lack, is in events_out; its end is told by
 * over, too. */
void node_peer_judge(struct node_peer *peer,
                     const struct assay_session_judgement *judgement,
                     struct assay_session_events *events_out);

/* Counts misbehaviour that others have seen. */
void node_peer_blame(struct node_peer *peer,
                     enum assay_session_offence offence);

/* Its session, to give it something to do or to say: the owner is told to wake
 * the peer. NULL before opened and after over, and where peer is NULL. */
struct assay_session *node_peer_session(struct node_peer *peer);

/* What its session has done, also after over; zeros before opened, and where
 * peer is NULL. */
void node_peer_stats(const struct node_peer *peer,
                     struct assay_session_stats *stats_out);

const struct node_endpoint *node_peer_at(const struct node_peer *peer);
const struct node_net_origin *node_peer_origin(const struct node_peer *peer);
uint64_t node_peer_since_ms(const struct node_peer *peer);

/* When its last message came. */
uint64_t node_peer_heard_ms(const struct node_peer *peer);

/* Why it is over, from when over is called. */
enum store_peer_reason node_peer_reason(const struct node_peer *peer);

/* The key that it has proven; NULL before. */
const struct assay_key *node_peer_key(const struct node_peer *peer);

/* The key that has answered in place of the dialled one; or NULL. */
const struct assay_key *node_peer_wrong_key(const struct node_peer *peer);

#endif
