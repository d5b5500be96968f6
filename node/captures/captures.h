/* SPDX-License-Identifier: Apache-2.0 */
/*
 * captures.h - finds captures whose bytes are missing here, and fetches the
 * bytes from peers.
 *
 * A look (captures_look.h) walks over the records of captures: over all at the
 * start and every few minutes, and over new ones as they come. It waits while
 * enough bytes are wanted. Peers are asked one after the other, and busy ones
 * again later. What a peer sends is written and hashed on the pool. The next
 * peer, or the next run of the program, goes on from there.
 *
 *   look -> wanted -> opened -> asked of a peer -> all there -> kept
 *                       |             |    lacked, gone: the next peer
 *                       +-- no peer --+--> dropped, until a look finds it again
 *
 * When the bytes do not match their hash, the peer that sent them all is to
 * blame. If several sent a part each, the last one is asked for all.
 *
 * Large video and sound never take all of anything: of the list of what is
 * wanted, of a peer's requests, or of the quota. So pages get past them.
 *
 * Half of the quota is reserved for the files of the node's own desks, if it
 * has any. They may use the other half, too. If other teams' files have more
 * than a half already, nothing is deleted, and the quota is exceeded instead.
 *
 * Nothing happens but in node_captures_work, which the owner calls before the
 * loop sleeps.
 */
#ifndef ASSAY_NODE_CAPTURES_CAPTURES_H
#define ASSAY_NODE_CAPTURES_CAPTURES_H

#include <uv.h>

#include "../config/config.h"
#include "../process/log.h"
#include "protocol/messages/blob.h"
#include "store/ledger.h"

/* Captures that are wanted at a time. A look goes on while there is room for
 * all that one record may cite. */
#define NODE_CAPTURES_WANTED_MAX 128

/* Video and sound above this size are large. So many of them are wanted, and so
 * many fetched, at a time. */
#define NODE_CAPTURES_LARGE_SIZE ((uint64_t)8 << 20)
#define NODE_CAPTURES_LARGE_WANTED_MAX 32
#define NODE_CAPTURES_LARGE_OPEN_MAX 2

/* How often all peers are asked for one before it waits for another look. Each
 * pause is twice as long as the last; together they take two minutes. */
#define NODE_CAPTURES_TRIES_MAX 8

/* All captures are looked at again after this, */
#define NODE_CAPTURES_LOOK_MS ((uint64_t)10 * 60 * 1000)

/* and after this when a new peer connects. */
#define NODE_CAPTURES_PEER_MS ((uint64_t)60 * 1000)

struct node_captures; /* Opaque. */

struct node_captures_hooks {
    void *context;
    struct assay_key node; /* This one. */
    bool is_once; /* The node lives for one sync: ask each peer once, and wait
                     for busy ones. */

    /* The smallest number of an open peer beyond after; 0: there is none. */
    uint32_t (*next_peer)(void *context, uint32_t after);

    /* As the functions of session.h. ask: ASSAY_E_NOT_FOUND also where the peer
     * is gone. */
    enum assay_err (*ask)(void *context, uint32_t peer,
                          const uint8_t sha256[ASSAY_HASH_SIZE],
                          uint64_t offset);
    void (*cancel)(void *context, uint32_t peer,
                   const uint8_t sha256[ASSAY_HASH_SIZE]);
    void (*taken)(void *context, uint32_t peer, size_t len);

    /* The key of an open peer. */
    const struct assay_key *(*key)(void *context, uint32_t peer);

    /* A peer sent bytes that do not match their hash. */
    void (*blame)(void *context, uint32_t peer);

    /* Whether one more line about a peer may be logged. */
    bool (*may_log)(void *context);

    /* The teams that the node follows; NULL, also as a hook: all. */
    const struct store_teams *(*followed)(void *context);
};

struct node_captures_counts {
    size_t wanted;
    uint64_t fetched; /* Captures that came and are kept. */
    uint64_t failed;  /* Those that did not match their hash. */
    uint64_t used;    /* Of the quota. */
};

/* All that is given outlives it. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_captures_new(uv_loop_t *loop, struct store_ledger *ledger,
                                 const struct node_log *log,
                                 const struct node_captures_hooks *hooks,
                                 struct node_captures **captures_out);

/* Takes over the configuration, and looks at all captures. */
void node_captures_configure(struct node_captures *captures,
                             const struct node_config *config);

/* There are new records. */
void node_captures_news(struct node_captures *captures);

/* The body of the capture with this LSN has come after its envelope. */
void node_captures_late(struct node_captures *captures, uint64_t lsn);

/* A peer can be asked; it no longer can. */
void node_captures_peer_open(struct node_captures *captures);
void node_captures_peer_gone(struct node_captures *captures, uint32_t peer);

/* What its session says. */
void node_captures_blob(struct node_captures *captures, uint32_t peer,
                        const struct assay_blob *blob);
void node_captures_lacked(struct node_captures *captures, uint32_t peer,
                          const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Does what can be done now, and tells when more will be due; UINT64_MAX:
 * when something happens. */
uint64_t node_captures_work(struct node_captures *captures);

/* Whether nothing is left to look at or to fetch. */
bool node_captures_are_idle(const struct node_captures *captures);

void node_captures_count(const struct node_captures *captures,
                         struct node_captures_counts *counts_out);

/* Begins nothing more. Free it when it has stopped: when nothing is under way
 * on the pool. What has come so far stays for the next time. */
void node_captures_stop(struct node_captures *captures);
bool node_captures_have_stopped(const struct node_captures *captures);

/* Accepts NULL. */
void node_captures_free(struct node_captures *captures);

#endif
