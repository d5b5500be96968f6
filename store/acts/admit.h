/* SPDX-License-Identifier: Apache-2.0 */
/*
 * admit.h - admitting a member, and changing the terms of a role. Not
 * installed.
 */
#ifndef ASSAY_STORE_ACTS_ADMIT_H
#define ASSAY_STORE_ACTS_ADMIT_H

#include "begin.h"
#include "protocol/rules/holding.h"

struct store_admission {
    struct assay_key key;
    enum assay_role role;
    uint32_t signoffs;
    struct assay_bytes name;
    bool is_name_public;
    bool is_for_device; /* It adds a grant, and replaces none. */
    /* A checker's grant replaces any editor's, not only a promotion. */
    bool demotes;
};

/* Whether an admission takes the place of a grant of the same key. */
bool store_admission_replaces(struct store_view *view,
                              const struct store_admission *admission,
                              const struct assay_authority *old);

/* Whether it ends a grant of the same key, which allows more than it does. A
 * promotion leaves the grant that it replaces. */
bool store_admission_ends(struct store_view *view,
                          const struct store_admission *admission,
                          const struct assay_authority *old);

/*
 * Signs a grant, whose id is the outcome's. The act must be the root's. Each
 * grant that it replaces gets a successor. Those that it ends do so after their
 * last records, and their nodes stay in the desk.
 */
void store_act_admit(struct store_act *act,
                     const struct store_admission *admission);

/* Signs a desk record. The address may be none, and may borrow from the view.
 */
void store_act_add_node(struct store_act *act, const struct assay_key *node,
                        struct assay_bytes address);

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
