/* SPDX-License-Identifier: Apache-2.0 */
/*
 * peers_internal.h - the parts of node_peers, for their owner (peers.c), for
 * what is shown of them (status.c), and for captured bytes (captured.c).
 */
#ifndef ASSAY_NODE_PEERS_PEERS_INTERNAL_H
#define ASSAY_NODE_PEERS_PEERS_INTERNAL_H

#include "../captures/captures.h"
#include "corrections.h"
#include "delivery.h"
#include "desks.h"
#include "leaving.h"
#include "mirrors.h"
#include "neighbours.h"
#include "peers.h"
#include "receipts.h"
#include "records.h"
#include "recovery.h"
#include "schedules.h"
#include "states.h"
#include "turns.h"

struct node_peers {
    struct node_peers_config with;
    uv_prepare_t before_sleep;
    uv_timer_t timer;
    uint64_t due_ms; /* What the timer is set to. */
    struct node_costs costs;
    struct node_links *links;
    struct node_neighbours *neighbours;
    struct node_records *records;
    struct node_waits *waits;
    struct node_states *states;
    struct node_captures *captures;
    struct node_desks *desks;
    struct node_mirrors *mirrors;
    struct node_receipts *receipts;
    struct node_catch_up catch_up;
    struct node_recovery *recovery;
    struct node_schedules schedules;
    struct node_corrections *corrections;
    struct node_turns turns;
    struct node_leaving leaving;
    struct node_delivery delivery;
    uint64_t last_lsn; /* Of the ledger, when the peers were listed. */
    bool is_stopping;
    void (*done)(void *context);
    char text[NODE_PLACE_TEXT_MAX]; /* Both are lent by node_peers_at. */
    struct store_peer_state state;
};

/* ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_captured_new(struct node_peers *peers);

#endif
