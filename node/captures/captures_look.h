/* SPDX-License-Identifier: Apache-2.0 */
/*
 * captures_look.h - one step of a walk over the records of captures, which
 * finds those whose bytes are missing. It runs on the worker pool.
 */
#ifndef ASSAY_NODE_CAPTURES_CAPTURES_LOOK_H
#define ASSAY_NODE_CAPTURES_CAPTURES_LOOK_H

#include "protocol/key.h"
#include "protocol/limits.h"
#include "store/teams/follows.h"

/* Records that a step looks at, and captures that it finds, at most: as many as
 * one record can cite. */
#define NODE_LOOK_RECORDS 512
#define NODE_LOOK_FOUND_MAX ASSAY_LIST_MAX

struct node_look_found {
    uint8_t sha256[ASSAY_HASH_SIZE];
    struct assay_id team;
    uint64_t size; /* As its record says. */
    uint64_t held; /* From an earlier fetch. */
    bool is_media;
};

/* A record that cites a capture may come before or after it, so the walk goes
 * over both. A desk record may make all earlier captures wanted. */
enum node_look_list {
    NODE_LOOK_DESKS,
    NODE_LOOK_CAPTURES,
    NODE_LOOK_CLAIMS,
    NODE_LOOK_SOURCES,
    NODE_LOOK_LIST_COUNT
};

struct node_look {
    uint64_t after_lsn[NODE_LOOK_LIST_COUNT]; /* In and out. */
    bool cited_only; /* With their parts, and all of this node's desks. */
    bool follows_all;
    struct store_teams followed; /* Otherwise these. */
    struct assay_key node;       /* This one. */
    uint64_t size_max;           /* Longer ones are not wanted. */
    uint64_t media_max;          /* The same for video and sound. */

    struct node_look_found found[NODE_LOOK_FOUND_MAX]; /* Out. */
    size_t found_count;
    bool has_overflowed;
    bool is_done; /* All lists are at their ends. */
    enum assay_err err;
};

/* Goes on after after_lsn, until found may be full, enough records were looked
 * at, or all is done. */
void node_look_step(struct store_ledger *ledger, struct node_look *look);

/* The desks for whose files a node reserves room: the ledger's own teams, and
 * the trusted teams that name the node as a desk node. Errors are those of
 * store_own_teams. */
ASSAY_MUST_CHECK
enum assay_err node_look_find_desks(struct store_ledger *ledger,
                                    const struct assay_key *node,
                                    struct store_teams *desks_out);

#endif
