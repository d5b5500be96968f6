/* SPDX-License-Identifier: Apache-2.0 */
/*
 * missing.h - asks peers for records that are named here and not held, and for
 * bodies that are missing.
 */
#ifndef ASSAY_NODE_PEERS_MISSING_H
#define ASSAY_NODE_PEERS_MISSING_H

#include "../policy/policy.h"
#include "links.h"

/* Whether the ledger has no record with this id, or no body for it that it has
 * not erased. */
bool node_is_missing(struct store_ledger *ledger, const struct assay_id *id);

/* Where the last requests to one peer ended. Begins as zeros. */
struct node_missing_place {
    struct assay_id named; /* The last id that the peer was asked for. */
    uint64_t bodiless;     /* The LSN of the last body. */
    unsigned passes_due;   /* Over the missing bodies, to catch up. */
    bool has_asked;        /* For a body, in the pass that is under way. */
    bool found_none;       /* The last whole pass had nothing to ask for. */
};

/* Asks a peer that is in step for the next records that are named here. */
void node_missing_fetch_named(const struct node_given *given,
                              const struct node_policy *policy,
                              struct node_link *link,
                              struct node_missing_place *place);

/* Asks for the next bodies. False if the peer is too slow to be asked for any.
 */
bool node_missing_fetch_bodies(const struct node_given *given,
                               struct node_link *link,
                               struct node_missing_place *place);

/* Asks another peer for records that one did not have. */
void node_missing_ask_next(struct node_links *links,
                           const struct node_link *link,
                           const struct assay_id *ids, size_t count);

#endif
