/* SPDX-License-Identifier: Apache-2.0 */
/*
 * turns.h - lets the peers that have much for this node send it one after the
 * other, so that it gets each record once (PROTOCOL 4.11).
 *
 * A session whose peer is far ahead waits before each round. One of them has
 * the turn, and brings a portion. Then it goes to the back of the queue, so all
 * peers share the work.
 *
 * Nobody can hold the others up. If a turn is slow, the next one begins beside
 * it, which costs at most that portion twice. The slowness may be this node's
 * own line, though. So each such case doubles the patience and halves the
 * portion, and each quick turn does the reverse.
 */
#ifndef ASSAY_NODE_PEERS_TURNS_H
#define ASSAY_NODE_PEERS_TURNS_H

#include "links.h"

/* Set the first, and leave zeros in the others. */
struct node_turns {
    struct node_links *links;

    uint32_t holder;    /* The number of the link that has the turn; 0: none. */
    uint64_t began_ms;  /* When it got it. */
    uint64_t looked_ms; /* When it last had done well, */
    uint64_t accepted;  /* and the records that it had brought by then. */
    bool is_shared;     /* Others wait, so it asks for a portion next. */
    uint64_t patience_ms;
    uint64_t portion;
};

/* Gives the turns that are due, and tells when more will be; UINT64_MAX: never.
 */
uint64_t node_turns_work(struct node_turns *turns);

#endif
