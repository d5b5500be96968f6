/* SPDX-License-Identifier: Apache-2.0 */
/*
 * records.h - the way of a record from a peer into the ledger and on to the
 * neighbours. Neighbours also hear of what other programs write.
 */
#ifndef ASSAY_NODE_PEERS_RECORDS_H
#define ASSAY_NODE_PEERS_RECORDS_H

#include "../ingest/ingest.h"
#include "links.h"
#include "store/teams/known_nodes.h"

struct node_records; /* Opaque. */

struct node_records_counts {
    struct node_ingest_counts ingest;
    bool follows_all;
    size_t teams; /* That are followed. */
};

/* What has happened since it was last taken. */
struct node_records_news {
    bool has_grown;        /* The ledger has new records. */
    bool has_named;        /* Some of them were fetched by name. */
    bool has_schedules;    /* A schedule may have been set. */
    uint64_t capture_lsn;  /* The oldest capture whose body came late; or 0. */
    enum assay_err failed; /* The ledger is damaged; else ASSAY_OK. */
    bool has_nodes;
    struct store_known_nodes nodes; /* The taker frees them. */
};

/* All that is given outlives it. ASSAY_E_NOMEM, and what the ledger says. */
ASSAY_MUST_CHECK
enum assay_err node_records_new(const struct node_given *given,
                                struct node_links *links,
                                struct node_records **records_out);

/* Follows the teams that the configuration names now. */
void node_records_configure(struct node_records *records);

/* What happens on a link: its session begins; it becomes a neighbour, or no
 * longer is one; its session says something; it is over. */
void node_records_meet(struct node_records *records, struct node_link *link);
void node_records_neighbour(struct node_records *records,
                            struct node_link *link, bool is_neighbour);
void node_records_said(struct node_records *records, struct node_link *link,
                       const struct assay_session_event *said);
void node_records_part(struct node_records *records, struct node_link *link);

/* The teams whose records the node keeps; NULL: all. */
const struct store_teams *
node_records_followed(const struct node_records *records);

/* As node_policy_expect. */
bool node_records_expect(struct node_records *records,
                         const struct assay_id *team);

/* Whether records wait for those before them, or for the next day's quota. */
bool node_records_are_waiting(const struct node_records *records);

/* Whether no pass over the missing bodies is under way. */
bool node_records_are_idle(const struct node_records *records);

struct node_records_news node_records_take_news(struct node_records *records);

/* Does what is due, and tells when more will be; UINT64_MAX: never. */
uint64_t node_records_work(struct node_records *records);

void node_records_count(const struct node_records *records,
                        struct node_records_counts *counts_out);

/* Takes no more, and writes what was taken. Free it when it has stopped. */
void node_records_stop(struct node_records *records);
bool node_records_have_stopped(const struct node_records *records);

/* Accepts NULL, and one that was just made. The loop closes its handles. */
void node_records_free(struct node_records *records);

#endif
