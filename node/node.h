/* SPDX-License-Identifier: Apache-2.0 */
/*
 * node.h - a node: owns the loop, the ledger and all that runs on it.
 *
 *   starting -- everything is open --> running -- SIGTERM --> stopping --> gone
 *
 * The loop ends when the last handle is closed. After a pause (pause.h), a new
 * node starts.
 */
#ifndef ASSAY_NODE_NODE_H
#define ASSAY_NODE_NODE_H

#include "jobs/runner.h"
#include "net/listener.h"
#include "operator/control.h"
#include "operator/http.h"
#include "options.h"
#include "pause.h"
#include "peers/peers.h"
#include "room.h"
#include "store/ledger.h"
#include "system/confinement.h"

enum node_signal { NODE_SIGNAL_TERM, NODE_SIGNAL_INT, NODE_SIGNAL_HUP };

#define NODE_SIGNAL_COUNT 3

struct node {
    uv_loop_t loop;
    bool is_stopping;
    enum node_exit exit;
    const struct node_options *options;           /* Borrowed. */
    struct node_pause *pause;                     /* Borrowed. */
    const struct system_confinement *confinement; /* Borrowed. */
    struct node_config config;
    struct node_log log;
    char *dir; /* The ledger's folder. */
    int lock_fd;
    struct store_ledger *ledger;
    struct store_node_key *key;
    char id[ASSAY_ID_TEXT_MAX]; /* The key as text. */
    uint64_t started_ms;
    struct node_clock_watch clock;
    uv_signal_t signals[NODE_SIGNAL_COUNT];
    struct node_job_shared job_shared;
    struct node_runner *jobs;
    struct node_listeners *listeners;
    struct node_peers *peers;
    struct node_control *control;
    struct node_http *metrics; /* NULL: none. */
    struct node_room room;
    char control_path[NODE_PATH_MAX];
};

/* Runs a node until it is told to end; a reload replaces the configuration. */
enum node_exit node_run(const struct node_options *options,
                        struct node_config *config);

/* Begins to stop. May be called more than once. */
void node_stop(struct node *node);

#endif
