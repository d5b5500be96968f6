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

/* Asks another peer for records that one did not have. */
void node_missing_ask_next(struct node_links *links,
                           const struct node_link *link,
                           const struct assay_id *ids, size_t count);

struct node_missing {
    const struct node_given *given;
    struct node_links *links;
    const struct node_policy *policy;
    uint64_t step_ms;  /* When a pass goes on; 0: none is under way. */
    uint64_t doubt_ms; /* Until when; UINT64_MAX: from the next comparison. */
};

/* All that is given outlives it. */
void node_missing_init(struct node_missing *missing,
                       const struct node_given *given, struct node_links *links,
                       const struct node_policy *policy);

/* What happens on a link: its session begins, for which false means that there
 * is no memory; a comparison has ended; it is over. */
bool node_missing_meet(struct node_link *link);
void node_missing_synced(struct node_missing *missing, struct node_link *link);
void node_missing_part(struct node_link *link);

/* Has the next comparison followed by a whole pass over the missing bodies. */
void node_missing_doubt(struct node_missing *missing);

/* Asks the peer that brought a record for the records that it names. */
void node_missing_fetch_named(struct node_missing *missing,
                              struct node_link *link,
                              const struct assay_record *record);

/* Asks a peer that had some of the missing bodies for the next ones. */
void node_missing_fetch_more(const struct node_missing *missing,
                             uint64_t link_number);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_missing_work(struct node_missing *missing);

/* Whether no pass over the missing bodies is under way. */
bool node_missing_is_idle(const struct node_missing *missing);

#endif
