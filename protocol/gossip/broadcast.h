/* SPDX-License-Identifier: Apache-2.0 */
/*
 * broadcast.h - how a new record reaches every node, as a pure machine.
 *
 * A node sends a new record to each neighbour that is not known to have it, as
 * soon as the record was found good. So the record takes the fastest way to
 * everybody, and most nodes get some copies more than they need. Records that a
 * comparison of ledgers brought are announced by their ids instead, and a
 * neighbour asks for those that it lacks (graft).
 *
 * Records are not kept here: the machine speaks of ids, the caller gets the
 * bytes when it sends. Nothing is allocated after _new; what a peer can make
 * this remember is bounded (gossip_limits.h). A peer is the caller's number of
 * a connection.
 */
#ifndef ASSAY_PROTOCOL_GOSSIP_BROADCAST_H
#define ASSAY_PROTOCOL_GOSSIP_BROADCAST_H

#include "../messages/gossip.h"
#include "../random.h"

struct assay_broadcast;

struct assay_broadcast_config {
    size_t seen_max; /* Ids remembered; 0 for ASSAY_SEEN_DEFAULT. */
    uint8_t seed[ASSAY_RANDOM_SEED_SIZE];
};

enum assay_broadcast_event_type {
    ASSAY_BROADCAST_UP,       /* peer is a neighbour (membership's UP). */
    ASSAY_BROADCAST_DOWN,     /* It no longer is. */
    ASSAY_BROADCAST_PUBLISH,  /* id was written here: send it. */
    ASSAY_BROADCAST_ANNOUNCE, /* id came by other ways, and others may have it
                                 already: announce it only. */
    ASSAY_BROADCAST_GOSSIP,   /* peer sent the record id, unasked or grafted. */
    ASSAY_BROADCAST_CHECKED,  /* The answer to CHECK: pass id on, or ask others
                                 for their copies. */
    ASSAY_BROADCAST_HAVE,     /* peer announced id: one event an id. */
    ASSAY_BROADCAST_GRAFT,    /* peer asks for id. */
    ASSAY_BROADCAST_TICK      /* assay_broadcast_deadline_ms() has come. */
};

struct assay_broadcast_event {
    enum assay_broadcast_event_type type;
    uint64_t now_ms; /* Monotonic; never less than in the last event. */
    uint32_t peer;
    struct assay_id id;
    bool is_held; /* Of GOSSIP, HAVE and GRAFT: the ledger holds id. */
    bool is_good; /* Of CHECKED: valid, accepted, and can be got by its id. */
};

enum assay_broadcast_action_type {
    ASSAY_BROADCAST_SEND_RECORD, /* gossip: peer, id. */
    ASSAY_BROADCAST_SEND_HAVE,   /* Something to announce to peer: call
                                    assay_broadcast_take when it can be sent. */
    ASSAY_BROADCAST_SEND_GRAFT,  /* peer, id. */
    ASSAY_BROADCAST_CHECK, /* The record that peer sent is new: check it, keep
                              it, and answer with CHECKED. Without this action
                              a GOSSIP event's record may be dropped. */
    ASSAY_BROADCAST_BLAME  /* peer announces records that it does not give, or
                              sends the same ones again and again. */
};

struct assay_broadcast_action {
    enum assay_broadcast_action_type type;
    uint32_t peer;
    struct assay_id id;
};

/* A step gives no more: at most two actions for each neighbour. */
#define ASSAY_BROADCAST_ACTIONS_MAX (3 * ASSAY_ACTIVE_MAX)

/* The caller's room for actions. */
struct assay_broadcast_actions {
    size_t count;
    struct assay_broadcast_action items[ASSAY_BROADCAST_ACTIONS_MAX];
};

struct assay_broadcast_counts {
    size_t peers;
    size_t seen;    /* Ids remembered of records that were passed on. */
    size_t missing; /* The same of records that were announced or refused, and
                       not passed on. */
};

/* ASSAY_E_LIMIT for a size out of its bounds, ASSAY_E_NOMEM. The caller frees
 * *out. */
ASSAY_MUST_CHECK
enum assay_err assay_broadcast_new(const struct assay_broadcast_config *config,
                                   struct assay_broadcast **out);
void assay_broadcast_free(struct assay_broadcast *broadcast);

/*
 * Takes in one event and overwrites actions_out with what to do, in order. It
 * cannot fail; events of a peer that is not UP, and an UP beyond
 * ASSAY_ACTIVE_MAX peers, do nothing.
 */
void assay_broadcast_step(struct assay_broadcast *broadcast,
                          const struct assay_broadcast_event *event,
                          struct assay_broadcast_actions *actions_out);

/*
 * Takes up to ASSAY_HAVE_MAX ids that are to be announced to peer, oldest
 * first, and returns how many. If more are left, the next tick gives another
 * SEND_HAVE. Of a peer's ids the last ASSAY_NEWS_MAX wait to be taken.
 */
size_t assay_broadcast_take(struct assay_broadcast *broadcast, uint32_t peer,
                            uint64_t now_ms,
                            struct assay_id ids_out[ASSAY_HAVE_MAX]);

/* When the next TICK is due; UINT64_MAX when none is. */
uint64_t assay_broadcast_deadline_ms(const struct assay_broadcast *broadcast);

void assay_broadcast_count(const struct assay_broadcast *broadcast,
                           struct assay_broadcast_counts *counts_out);

#endif
