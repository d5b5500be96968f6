/* SPDX-License-Identifier: Apache-2.0 */
/*
 * admit.h - admitting a member, and changing the terms of a role. Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_ADMIT_H
#define ASSAY_STORE_ACTS_ADMIT_H

#include "../log.h"
#include "protocol/rules/holding.h"
#include "team_nodes.h"

struct store_admission {
    struct assay_key key;
    enum assay_role role;
    uint32_t signoffs;
    struct assay_bytes name; /* None: as in the grant that it replaces. */
    bool is_name_public;
    bool is_for_device; /* It adds a grant, and replaces none. */
};

/*
 * Signs a grant, whose id is the outcome's. The act must be the root's. A new
 * role replaces the old one, but the archivist's is added. Each grant that is
 * replaced gets a successor. Those that allow more end after their last
 * records, and their nodes stay in the desk.
 */
void store_act_admit(struct store_act *act, const struct store_nodes_seen *seen,
                     const struct store_admission *admission);

/* The same as a step of another planner. Returns whether a grant has ended. */
bool store_act_give_terms(struct store_act *act,
                          const struct store_admission *admission);

/* For the member: signs the byline of their earlier terms again, unless their
 * grant has had one, or it is taken down or hidden. */
void store_act_keep_byline(struct store_act *act);

/* Makes all of a log good. */
void store_ending_keep_all(struct assay_grant *ending,
                           const struct store_log *log);

/* Signs a revocation or rotation, whose last good records it completes
 * (../desk/last_good.h). */
struct assay_id store_act_put_ending(struct store_act *act,
                                     enum assay_kind kind,
                                     struct assay_grant *ending,
                                     struct assay_bytes note);

/* Comes just before the revocation of one grant. If its member goes on with
 * other terms, the nodes that it has added in good records stay in the desk. */
void store_act_keep_nodes(struct store_act *act,
                          const struct assay_grant *ending);

/* Whether stricter terms have ended a grant, and its member goes on. Any other
 * ending may have been a theft's. */
bool store_admission_ended_by_terms(struct store_view *view,
                                    const struct assay_authority *old);

/* Whether the root has signed a desk record in a member's place, when it
 * changed their terms. Such a node has to leave the desk with that member. */
bool store_admission_carried_for(struct store_view *view,
                                 const struct assay_desk_node *node,
                                 struct assay_key *member_out);

/* Whether a node is carried for a membership that has ended since. */
bool store_admission_is_left_behind(struct store_view *view,
                                    const struct assay_desk_node *node);

#endif
