/* SPDX-License-Identifier: Apache-2.0 */
/*
 * peer_state.h - how the ledger's node stands with the nodes that it is meant
 * to be connected with, for those who don't talk to the node.
 *
 * The node writes a small file in the ledger's folder and keeps it locked. The
 * lock ends with the process, so no connection outlives a killed node.
 */
#ifndef ASSAY_STORE_TEAMS_PEER_STATE_H
#define ASSAY_STORE_TEAMS_PEER_STATE_H

#include "../ledger.h"

/* Many times the peers that a node stays connected with. */
#define STORE_PEER_STATES_MAX 512

/* With its final zero. */
#define STORE_PEER_TEXT_SIZE 320

/* The numbers are stored: add new ones at the end. */
enum store_peer_reason {
    STORE_PEER_NEVER_TRIED,
    STORE_PEER_CONNECTED,
    STORE_PEER_NOT_RUNNING, /* This ledger's own node. */
    STORE_PEER_NAME_NOT_FOUND,
    STORE_PEER_UNREACHABLE,
    STORE_PEER_CERTIFICATE,
    STORE_PEER_PROXY, /* The outgoing proxy is away, or has refused. */
    STORE_PEER_PRIVATE_ADDRESS,
    STORE_PEER_REFUSED,      /* It does not allow this node. */
    STORE_PEER_WRONG_NODE,   /* Another key answers at its address. */
    STORE_PEER_NO_WEBSOCKET, /* A web server answers, but no node. */
    STORE_PEER_LEFT,         /* It has closed the connection. */
    STORE_PEER_LOST,         /* The connection broke or fell silent. */
    STORE_PEER_DROPPED,      /* This node has closed the connection. */
    STORE_PEER_OUTDATED,     /* It is refused until it upgrades. */
    STORE_PEER_REASON_COUNT
};

struct store_peer_state {
    struct assay_key node;
    enum store_peer_reason reason;
    /* When it was last heard; 0: never. While it is connected, this is up to
     * two minutes behind. */
    uint64_t heard_s;
    bool takes_nothing; /* When it was last heard, it followed no team of ours.
                         */
    bool is_dialled;    /* It can be this node's server (../acts/servers.h). */
    /* The reason as the log has it, in English. The peer may have chosen it. */
    char text[STORE_PEER_TEXT_SIZE];
};

struct store_peer_states {
    bool is_running; /* The ledger's node. */
    struct store_peer_state *list;
    size_t count;
};

/* A missing or damaged file reads as empty. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_peer_states_read(const struct store_ledger *ledger,
                                      struct store_peer_states *states_out);
void store_peer_states_clear(struct store_peer_states *states);

/* The state of any node, known or not. Its reason is STORE_PEER_NOT_RUNNING
 * unless the ledger's node runs. */
struct store_peer_state
store_peer_states_get(const struct store_peer_states *states,
                      const struct assay_key *node);

/* A word that never changes, such as "name-not-found". */
const char *store_peer_reason_word(enum store_peer_reason reason);

/* Whether a peer that takes records from here is connected, or was heard at a
 * time or later. */
bool store_peers_have_heard(const struct store_peer_states *peers,
                            uint64_t since_s);

/* The log names a close by its code. This gives a C string with plain words
 * for the closes that are nobody's fault, and any other text as it is. */
struct assay_bytes store_peer_text_plain(struct assay_bytes text);

/* For the node: replaces the file. *lock_fd begins as -1, and the node counts
 * as running until it is closed. The errors of system/files.h. */
ASSAY_MUST_CHECK
enum assay_err store_peer_states_write(const struct store_ledger *ledger,
                                       const struct store_peer_states *states,
                                       int *lock_fd);

#endif
