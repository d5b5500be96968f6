/* SPDX-License-Identifier: Apache-2.0 */
/*
 * policy.h - whose records a node keeps and passes on.
 *
 * It follows trusted teams, the operator's own teams with their partners and
 * allies, and those in the configuration; with accept = vouched also teams that
 * these vouch for, and with accept = open all teams. It also keeps records that
 * followed teams refer to, and their corrections (policy_named.h). It drops all
 * others.
 *
 * The writer judges records on the worker pool, with its own copy of the teams.
 * The copy is renewed while the writer is idle.
 */
#ifndef ASSAY_NODE_POLICY_POLICY_H
#define ASSAY_NODE_POLICY_POLICY_H

#include <uv.h>

#include "../config/config.h"
#include "store/arrivals/writer.h"
#include "store/teams/known_nodes.h"

/* Teams whose records are counted. The oldest count is forgotten first. */
#define NODE_POLICY_TEAMS_MAX 65536

/* Teams that peers are told to send no more of today. Records of further teams
 * over their quota are dropped one by one. */
#define NODE_POLICY_OVER_QUOTA_MAX 256

struct node_policy; /* Opaque. */

/* changed is called on the loop when the followed teams change.
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_policy_new(uv_loop_t *loop, struct store_ledger *ledger,
                               void (*changed)(void *context), void *context,
                               struct node_policy **policy_out);

/* Applies the configuration. Call refresh afterwards. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_policy_configure(struct node_policy *policy,
                                     const struct node_config *config);

/* Finds the followed teams again, on the pool. Call it after records about
 * teams have arrived or the list of trusted teams has changed. */
void node_policy_refresh(struct node_policy *policy);

/* The same at once, before the loop runs. ASSAY_E_NOMEM and the errors of the
 * ledger. */
ASSAY_MUST_CHECK
enum assay_err node_policy_refresh_now(struct node_policy *policy);

/* If the policy is open, all teams are followed except those over today's
 * quota; else only the teams in node_policy_teams. Both lists are valid until
 * changed is called. */
bool node_policy_is_open(const struct node_policy *policy);
const struct store_teams *
node_policy_over_quota(const struct node_policy *policy);
const struct store_teams *node_policy_teams(const struct node_policy *policy);

/* Hands over the nodes that the ledger's desks work with, once after each
 * refresh. */
bool node_policy_take_nodes(struct node_policy *policy,
                            struct store_known_nodes *nodes_out);

/* Whether to ask peers for a missing record: a followed team that has quota
 * left names it. */
bool node_policy_asks_for(const struct node_policy *policy,
                          struct store_view *view, const struct assay_id *id);

/* Keeps the records of a team that will be fetched with its corrections. False
 * if the team has no quota left for them today. */
bool node_policy_expect(struct node_policy *policy,
                        const struct assay_id *team);

/* Whether a quota for such records was used up today. */
bool node_policy_has_spent(const struct node_policy *policy);

/* The same policy for the writer, which must stop before it is freed. */
struct store_writer_policy node_policy_for_writer(struct node_policy *policy);

/* Exchanges news with the writer. Call it before each batch, while the writer
 * is idle. */
void node_policy_rest(struct node_policy *policy, uint64_t now_s);

/* The loop closes its handles and frees it afterwards. Accepts NULL. */
void node_policy_free(struct node_policy *policy);

#endif
