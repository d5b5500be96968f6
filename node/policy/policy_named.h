/* SPDX-License-Identifier: Apache-2.0 */
/*
 * policy_named.h - records of other teams that are kept because a record of a
 * followed team names them, and what they build on.
 *
 * The team that names them has a quota a day, so that nobody can make a node
 * fetch everything. What such records name in turn is not fetched. One team's
 * log takes at most nine tenths of what the others have left of that quota, so
 * that other teams' records don't wait behind an archive.
 *
 * What a named record builds on arrives later. So this remembers for which team
 * its log and its grant are fetched.
 *
 * The corrections of such records are fetched, too (PROTOCOL 5.7), with all
 * that their team has signed before. That team has a quota of its own for them.
 */
#ifndef ASSAY_NODE_POLICY_POLICY_NAMED_H
#define ASSAY_NODE_POLICY_POLICY_NAMED_H

#include "policy_sets.h"
#include "protocol/record/record.h"
#include "store/teams/follows.h"

/* Records that name the same one and are looked at. */
#define NODE_NAMERS_MAX 64

/* Teams that have used up their quota and were not told yet. */
#define NODE_SPENT_MAX 32

/* The teams whose records are a reason. */
struct node_reasons {
    bool is_open; /* All. */
    const struct store_teams *teams;
};

struct node_named; /* Opaque. */

/* ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_named_new(struct node_named **named_out);
void node_named_free(struct node_named *named);

/* What is kept a day on behalf of a team. */
struct node_named_quota {
    uint64_t records;
    /* A record counts only by its share of the largest size. The disk's worst
     * case is the same, and an ordinary archive fits. */
    bool goes_by_size;
};

void node_named_set_quota(struct node_named *named,
                          struct node_named_quota quota);

/* A new day: all quotas are whole again. */
void node_named_begin_day(struct node_named *named);

/* Whether to keep a record that was asked for: a record of a team with quota
 * left names it, or names something that builds on it. team is the record's,
 * or zeros while its grant is missing. */
bool node_named_is_wanted(struct node_named *named,
                          const struct node_reasons *reasons,
                          struct store_view *view,
                          const struct assay_record *record,
                          const struct assay_id *team);

/* From now on and for the rest of the day, any record of a team that is asked
 * for is wanted, on that team's own quota. */
void node_named_expect(struct node_named *named, const struct assay_id *team);
bool node_named_is_expected(struct node_named *named,
                            const struct assay_id *team);

/* The record that was wanted last is stored: takes it off the team's quota. */
void node_named_charge(struct node_named *named,
                       const struct assay_record *record);

/* Undo takes back the charges since the last keep: the batch has failed. */
void node_named_keep(struct node_named *named);
void node_named_undo(struct node_named *named);

/* The next team that has used up its quota, or record that names a log which
 * has had its share; false: no more. */
bool node_named_next_spent(struct node_named *named, struct assay_id *team_out);

/* Whether to ask for a record that is not held: a record names it, and
 * neither that record nor its team is in spent. */
bool node_named_has_reason(const struct node_reasons *reasons,
                           struct node_id_set *spent, struct store_view *view,
                           const struct assay_id *id);

#endif
